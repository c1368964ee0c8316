using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Studies;

/// <summary>A number of the scorecard. Less is better, and NaN was not measured.</summary>
/// <param name="Value">For the row on safety, 0 or 1.</param>
/// <param name="IsOfWholeSweep">Whether it is a failure that is too rare for the sample.</param>
internal readonly record struct Score(double Value, bool IsOfWholeSweep = false);

/// <summary>A row of the scorecard.</summary>
/// <param name="Name">Its name in the file.</param>
/// <param name="Group">The heading above it; empty if it is a heading itself.</param>
/// <param name="Label">Its name in the picture.</param>
/// <param name="Noun">Its name in a title, which says that it rises or falls. Empty if it is never there.</param>
/// <param name="Measure">Null for the row on safety.</param>
/// <param name="Of">Its number for a column.</param>
internal sealed record ScoreRow(string Name, string Group, string Label, string Noun, Measure? Measure, Func<ProtocolVersion, Score> Of)
{
    /// <summary>What its share is a share of, such as "failovers".</summary>
    internal string Whole { get; init; } = "";

    internal string TextOf(ProtocolVersion version) => (Of(version), Measure) switch
    {
        ({ Value: double.NaN }, null) => "undecided",
        (var kept, null) => kept.Value == 0 ? "not found" : "found",
        (var score, { } measure) => measure.Text(score.Value) + (score.IsOfWholeSweep ? "†" : ""),
    };
}

/// <summary>The same rows for every sweep, whoever wins. So no rule can leave out a cost.</summary>
internal sealed class Scorecard(SweepFindings findings)
{
    internal const string SharedLinkRow = "not_recovered_shared", ControlPlaneRow = "write_stall_control_outage", Failovers = "failovers";

    /// <summary>
    /// A number shares the mark of the best or the worst if it is this close, as a share of that number or of the row's range on a
    /// logarithmic scale. Otherwise 1021 GiB would get a cross beside 49 GiB, but not 846 GiB.
    /// </summary>
    private const double _near = 0.1;

    /// <summary>However wide a row's range is, numbers that differ by more than this factor are not near.</summary>
    private const double _mostNearTimes = 1.5;

    /// <summary>In the order of the picture.</summary>
    internal List<ScoreRow> Rows => field ??= [.. ListRows()];

    /// <summary>Whether the first version is clearly worse than the second in a row.</summary>
    internal bool IsWorse(ScoreRow row, ProtocolVersion version, ProtocolVersion than)
    {
        var (own, other) = (row.Of(version).Value, row.Of(than).Value);
        return row.Measure is { } measure ? Contrast.OfValues(measure, own, other, findings.First.Count).IsWorse : own > other;
    }

    /// <summary>Whether the config gives any of these columns other settings than the rest.</summary>
    internal static bool HaveOwnSettings(SweepFindings findings, IEnumerable<ProtocolVersion> versions) =>
        versions.Intersect(findings.Versions).Any(version => version is Variant { Settings.Count: > 0 } && !PatchedV15.Is(version));

    /// <summary>The largest factor between two numbers of a row that are near each other.</summary>
    internal static double NearTimes(List<double> values)
    {
        var positive = values.FindAll(value => value > 0 && double.IsFinite(value));
        var range = positive.Count == 0 ? 1 : positive.Max() / positive.Min();
        return Math.Clamp(DeterministicMath.Pow(range, _near), 1 + _near, _mostNearTimes);
    }

    /// <summary>The best clearly beats another, is clearly beaten by none, and is near the lowest. The worst is the opposite.</summary>
    private Rank RankOf(ScoreRow row, ProtocolVersion version, List<ProtocolVersion> among)
    {
        var beatsOne = among.Exists(other => IsWorse(row, other, version));
        var isBeaten = among.Exists(other => IsWorse(row, version, other));
        var (own, values) = (row.Of(version).Value, among.ConvertAll(one => row.Of(one).Value));
        var nearTimes = NearTimes(values);
        var isNearLowest = !values.Exists(other => own > nearTimes * other);
        var isNearHighest = !values.Exists(other => other > nearTimes * own);
        return (beatsOne, isBeaten) switch
        {
            (true, false) when isNearLowest => Rank.Best,
            (false, true) when isNearHighest => Rank.Worst,
            _ => Rank.Between,
        };
    }

    internal ScoreTable PictureOf(List<ProtocolVersion> versions)
    {
        ScoreCell CellOf(ScoreRow row, ProtocolVersion version) => new(row.TextOf(version), RankOf(row, version, versions));

        List<ScoreLine> lines = [];
        foreach (var row in Rows)
        {
            var isInGroup = row.Group.Length > 0;
            if (isInGroup && !lines.Exists(line => line.Label == row.Group))
            {
                lines.Add(new(row.Group, IsHeading: true, Cells: []));
            }

            lines.Add(new(row.Label, IsHeading: !isInGroup, versions.ConvertAll(one => CellOf(row, one))));
        }

        return new(versions.ConvertAll(version => version.Label), lines) { LegendNote = "(or nearly)" };
    }

    /// <summary>A file with a line for each version, and a column for each row.</summary>
    internal static ReportTable FileOf(string name, string caption, List<ScoreRow> rows, List<ProtocolVersion> versions)
    {
        var columns = new TableColumns<ProtocolVersion>();
        columns.Add(new ReportColumn("protocol", "version", IsNumber: false), TableCells.Version);
        foreach (var row in rows)
        {
            double ValueOf(ProtocolVersion version) => row.Measure?.Shown(row.Of(version).Value) ?? 1 - row.Of(version).Value;
            var heading = row.Group.Length > 0 ? $"{row.Group.TrimEnd('?')}: {row.Label}" : row.Label;
            columns.Add(row.Name, heading, version => TableCells.Number(ValueOf(version), row.TextOf(version)));
        }

        return columns.Of(name, caption, versions, version => version.Name) with { IsFileOnly = true, IsTurned = true };
    }

    private IEnumerable<ScoreRow> ListRows()
    {
        var (specs, hasFailovers) = (findings.Config.Specs, findings.SafetyTest is null);
        var hasOutages = specs.Support(WeatherParameters.Outages).Max > 0;
        var swept = !hasFailovers ? "A replica drops out" : hasOutages ? "Outages and failovers" : "The primary fails";
        var rebuilds = findings.RebuildMeasure;
        var label = rebuilds == Measure.NoRebuild ? "needs no rebuild" : "catches up";
        var scenarios = $"{findings.Noun}s";
        ScoreRow Swept(Measure measure, string name, string noun) =>
            new(measure.Key, swept, name, noun, measure, one => InSweep(measure, one)) { Whole = scenarios };

        yield return Swept(rebuilds, label, rebuilds == Measure.NoRebuild ? "recoveries without a rebuild" : "catch-ups");
        yield return Swept(Measure.NotRecovered, "never recovers", "stranded replicas");
        if (findings.Compared.Exists(specs.Streams))
        {
            yield return new(
                SharedLinkRow, swept, "the same on a shared link", "stranded replicas on a shared link", Measure.NotRecovered,
                OnSharedLink)
            { Whole = scenarios };
        }

        yield return Swept(Measure.WriteStall, "stalls writes over a minute", "write stalls");
        yield return Swept(Measure.PeakWal, $"{Measure.PeakWal.Heading}, at worst", Measure.PeakWal.Heading);
        yield return new(
            ControlPlaneRow, Group: "", "Control plane down: stalls", "write stalls without a control plane", Measure.WriteStall,
            version => In(version, scores => scores.WithoutControlPlane, Measure.WriteStall));
        yield return new(
            "no_rebuild_restart", Group: "", "Primary restarts: no rebuild", "restarts without a rebuild", Measure.NoRebuild,
            version => In(version, scores => scores.AfterRestart, Measure.NoRebuild));

        var failing = hasFailovers ? "In this sweep's failovers" : "It fails soon after a replica";
        Score InFailovers(ProtocolVersion version, Measure measure) => In(version, scores => scores.InFailovers, measure);
        ScoreRow Harmed(Measure harm, string name, string noun) =>
            new(harm.Key, failing, name, noun, harm, one => hasFailovers ? InSweep(harm, one) : InFailovers(one, harm))
            { Whole = hasFailovers ? scenarios : Failovers };

        yield return Harmed(Measure.Lost, "loses writes", "lost writes");
        yield return Harmed(Measure.Leaked, "discarded writes return", "returns of discarded writes");
        yield return new(
            Measure.WithoutPrimary.Key, failing, "no primary or reads, mean", "the time without a primary", Measure.WithoutPrimary,
            version => InFailovers(version, Measure.WithoutPrimary));

        // A primary that is promoted early may be unable to commit, so the row above is not the downtime.
        yield return new(
            Measure.WithoutWrites.Key, failing, "no writes, mean", "write downtime in a failover", Measure.WithoutWrites,
            version => InFailovers(version, Measure.WithoutWrites));
        yield return new("safe", Group: "", "A disk dies: lost writes", Noun: "", Measure: null, Unsafe);
    }

    private Score InSweep(Measure measure, ProtocolVersion version)
    {
        if (findings.Deciding is not { } deciding)
        {
            return new(VersionMeasure.Of(findings, measure, version).Value);
        }

        return new(deciding.ShareOf(version, measure) ?? double.NaN, deciding.BeyondSample.ContainsKey((version, measure)));
    }

    private Score In(ProtocolVersion version, Func<VersionScores, ExperimentResult> resultOf, Measure measure) =>
        new(resultOf(findings.Scores.ByVersion[version])[measure]);

    /// <summary>A version that does not stream has its usual share. So has one whose sample would hide a failure.</summary>
    private Score OnSharedLink(ProtocolVersion version)
    {
        var usual = InSweep(Measure.NotRecovered, version);
        var share = findings.Scores.ByVersion[version].OnSharedLink?[Measure.NotRecovered];
        return share is null || (share == 0 && usual.IsOfWholeSweep) ? usual : new(share.Value);
    }

    private Score Unsafe(ProtocolVersion version) => findings.Scores.ByVersion[version].KeepsWrites switch
    {
        Kept.Yes => new(0),
        Kept.No or Kept.UnlessDiskDies => new(1),
        _ => new(double.NaN),
    };
}
