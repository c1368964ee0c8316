using System.Text.Json.Serialization.Metadata;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Why;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// Puts the answer's table together: every version, the changes that help V1.5 and V2, and the rows for comparison. It needs no counts.
/// There is no table if this program cannot simulate one of the versions.
/// </summary>
/// <param name="Sweep">It ends where the sweep has got to.</param>
internal sealed record TableStudy(SweepConfig Sweep) : IStudy<DecidingFindings?>
{
    public DecidingFindings? Run(Lab lab)
    {
        var advised = Sweep.AdvisedVersion;
        List<ProtocolVersion> versions = [.. Sweep.Protocols.Union([advised]).OrderBy(ProtocolList.ReadingPlaceOf)];
        if (!versions.TrueForAll(Sweep.CanRepeat))
        {
            return null;
        }

        var source = new DecidingRows(Sweep, lab);
        var isV2 = advised.Base == ProtocolVersion.V2;
        if (isV2 && !versions.Exists(version => version.Origin == ProtocolVersion.V2Recommended))
        {
            versions.Add(RecommendedChanges.MadeBy(advised, Sweep.Protocols));
        }

        List<DecidingRow> RowsOf(ProtocolVersion version)
        {
            if (version.Equals(advised))
            {
                var rows = source.RowsOf(version);
                rows.InsertRange(1, OnSharedLink(source, version));
                return rows;
            }

            return version == ProtocolVersion.V15
                ? [.. source.RowsOf(version), .. isV2 ? Patched(source) : []]
                : [source.Simulate(version, RowRole.AsConfigured)];
        }

        var byVersion = lab.Map(versions, RowsOf);
        var ofAdvised = byVersion[versions.IndexOf(advised)];
        var shared = ofAdvised.Find(row => row.Kind == RowRole.SharedLink);
        var strandsMore = shared is not null && RowRules.IsWorse(shared.Result, ofAdvised[0].Result, Measure.NotRecovered);
        var table = new DecidingFindings(source.Scenarios, [.. byVersion.SelectMany(rows => rows)], advised)
        {
            SharedLink = strandsMore ? source.FindSharedLink(ofAdvised[0]) : null,
            Where = FindWhere(source.Scenarios, ofAdvised[0], lab),
        };
        return DecidingRows.AdviceAmong(ofAdvised) is { } advice ? WithAdvice(table, advice, source) : table;
    }

    /// <summary>Empty unless the version streams on a link of its own.</summary>
    private static List<DecidingRow> OnSharedLink(DecidingRows source, ProtocolVersion version) =>
        source.Scenarios.Config.Specs.StreamsOnOwnLink(version)
            ? [source.Simulate(version, RowRole.SharedLink, RecommendedChanges.StreamOnSharedLink)]
            : [];

    /// <summary>Empty if the sweep lists V1.5 patched itself, or has taken its name.</summary>
    private static List<DecidingRow> Patched(DecidingRows source)
    {
        var sweep = source.Scenarios.Config;
        return PatchedV15.In(sweep) is { } patched && !sweep.Protocols.Contains(patched)
            ? [source.Simulate(patched, RowRole.Reference)]
            : [];
    }

    /// <summary>V1.5 patched gets the same advice, so that V2 gets no credit for what a setting achieves.</summary>
    private static DecidingFindings WithAdvice(DecidingFindings table, DecidingRow advice, DecidingRows source)
    {
        var patched = table.Patched?.Version;
        var isRival = patched is not null && !patched.Equals(advice.Version);
        return table with
        {
            Advice = advice,
            AdviceCosts = AdviceCosts.Find(source, advice, table.ResultOf(advice.Version)!),
            PatchedAsAdvised = isRival ? source.TrySimulate(patched!, advice.Changes) : null,
        };
    }

    private static string? FindWhere(ScenarioSet scenarios, DecidingRow row, Lab lab)
    {
        var worst = Array.Find(RowRules.Harms, harm => RowRules.IsNotable(harm, row.Result[harm]));
        if (worst is null || scenarios.Count < Statistics.Sample.Least)
        {
            return null;
        }

        var sentence = lab.Get(new BoundaryStudy(scenarios.Take(ReportSample.Usual), row.Version, row.Version.Label, worst));
        return sentence.Length > 0 ? sentence : null;
    }

    /// <summary>The label is in the sentence, so it must be in the key too.</summary>
    private sealed record BoundaryStudy(ScenarioSet Scenarios, ProtocolVersion Version, string Label, Measure Harm) : ISavedStudy<string>
    {
        public string Name => "the boundary of the harm";

        public JsonTypeInfo Format => PlainFormats.Default.String;

        public string Run(Lab lab) => HarmBoundary.Find(Scenarios, Version, Harm, lab.Stop);
    }
}
