using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>How often a version loses acknowledged writes when the primary fails.</summary>
/// <param name="Version">The version.</param>
/// <param name="Lost">Its losses in the sample; in the whole sweep if only that has any. It has no trials if it was not tested.</param>
internal sealed record VersionLosses(ProtocolVersion Version, Total Lost)
{
    internal double Share => Lost.Estimate.Value;

    /// <summary>Whether the losses are too rare for the sample.</summary>
    internal bool IsBeyondSample { get; private init; }

    /// <summary>The share of all scenarios in which every replica drops out. NaN if that is unknown.</summary>
    internal double AllOutShare { get; private init; } = double.NaN;

    /// <summary>The part of <see cref="Share"/> that comes from those scenarios. NaN if that is unknown.</summary>
    internal double WithAllOut { get; private init; } = double.NaN;

    /// <summary>The other part: at most one replica drops out.</summary>
    internal double WithOneOut { get; private init; } = double.NaN;

    /// <summary>Every version that the report compares, and V1.5 with a lag limit if V1.5 loses writes.</summary>
    internal static List<VersionLosses> In(SweepFindings findings)
    {
        var all = findings.Compared.ConvertAll(version => findings.Versions.Contains(version)
            ? OfSwept(findings, version)
            : OfSample(version, findings.Scores.ByVersion[version].InFailovers));
        var lagLimit = Variant.V15WithLagLimit;
        var isListed = findings.Versions.Exists(version => version.IsBuiltIn && Design.Of(version) == Design.Of(lagLimit));
        if (findings.WithLagLimit is { } result && !isListed)
        {
            all.Insert(all.FindIndex(one => one.Version == ProtocolVersion.V15) + 1, OfSample(lagLimit, result));
        }

        return all;
    }

    private static VersionLosses OfSwept(SweepFindings findings, ProtocolVersion version)
    {
        var isTested = findings.SafetyTest is not null;
        var counted = VersionMeasure.TotalOf(findings, isTested ? Measure.LostInTest : Measure.Lost, version);
        var isBeyondSample = !isTested && findings.Deciding?.BeyondSample.ContainsKey((version, Measure.Lost)) == true;

        // Counts do not tell which replicas dropped out. Only the report's experiments do.
        var sampled = findings.Deciding is null || isBeyondSample ? ExperimentResult.Empty : findings.Sampled[version].InFailovers;
        return sampled.Scenarios == 0 ? new(version, counted) { IsBeyondSample = isBeyondSample } : OfSample(version, sampled);
    }

    private static VersionLosses OfSample(ProtocolVersion version, ExperimentResult result)
    {
        var lost = result.TotalOf(Measure.Lost);
        var withAllOut = result.TotalOf(Measure.AllOut.Lost);
        return new(version, lost)
        {
            AllOutShare = result[Measure.AllOut.Scenarios],
            WithAllOut = withAllOut.Estimate.Value,
            WithOneOut = (double)(lost.Count - withAllOut.Count) / lost.Trials,
        };
    }
}
