using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>The five questions of V2's design and some costs, with a column for each version. Many variants get a row each.</summary>
internal static class AnswerTable
{
    /// <summary>A measure that the headline <paramref name="named"/> gets a row if it has none.</summary>
    internal static ReportTable Of(SweepFindings findings, IEnumerable<(ProtocolVersion Better, Measure Measure)> named)
    {
        ReportCell Share(long count) => TableCells.Share(count, findings.Scenarios);
        var (lost, lostHeading) = findings.Summary.TellsSafety
            ? (Measure.Lost, "· lost in this sweep")
            : (Measure.LostInTest, "· lost in random failovers");

        // If primaries fail, the time without one counts too.
        var blockedHeading = findings.Summary.TellsSafety ? "No writes for over a minute" : "Writes blocked over a minute";
        var strands = findings.Versions.Exists(version => findings.CutOffOf(version).Usual is not null);
        var corner = findings.Config.Durability.Modes is [var only] ? $"Under {Spelling.Of(only)}" : "All modes together";
        var rows = new TableColumns<ProtocolVersion>
        {
            { new ReportColumn("protocol", corner, IsNumber: false), TableCells.Version },
            { "safe", "Are acknowledged writes safe?", version => Cell(findings, version, Promise.Lost) },
            { lost.Name, lostHeading, version => VersionMeasure.Cell(findings, lost, version) },
            { "stays_out", "Do discarded writes stay out?", version => Cell(findings, version, Promise.CameBack) },
            {
                "recovered", "Does recovery complete?",
                version => Share(findings.Scenarios - findings.TotalsOf(version).CountOf(Fate.NotRecovered))
            },
            { "otherwise", strands ? "· main failure" : null, version => ReportCell.Of(Otherwise(findings.CutOffOf(version))) },
            { Measure.CaughtUp.Name, "Catch-up instead of a rebuild?", one => Share(findings.TotalsOf(one).CountOf(Fate.CaughtUp)) },
            {
                "no_rebuild", Harms.HasLaterRebuilds(findings) ? "· and no later rebuild" : null,
                version => Percent(1 - Harms.ShareOf(findings, StepMeasures.NoRebuild, version))
            },
            { "explicit", "Is the outcome explicit?", version => Share(ExplicitCount(findings, version)) },
            { "blocked_long", blockedHeading, version => Percent(Harms.ShareOf(findings, StepMeasures.LongStop, version)) },
        };

        var costs = Measure.InEveryTable.Except(findings.Counts.Find<VerdictCounts>() is null ? [Measure.WalKept] : []);
        var further = named.Select(one => one.Measure).Except([lost, Measure.NotRecovered, Measure.CaughtUp, Measure.Later]);
        foreach (var measure in costs.Union(further))
        {
            rows.Add(measure.Name, DisplayText.Capital(measure.Heading), version => VersionMeasure.Cell(findings, measure, version));
        }

        foreach (var (sooner, later) in named.Where(one => one.Measure == Measure.Later))
        {
            rows.Add($"{later.Name}_{sooner.Name}", $"Clearly later than {sooner.Label}", version => LaterThan(findings, version, sooner));
        }

        var isLong = findings.Config.VariantOrder.Count > 0;
        var versions = isLong ? findings.Config.InListedOrder.Intersect(findings.Versions) : findings.Versions;
        var table = rows.Of("opening", "The answer in numbers", versions, version => version.Name) with { IsOfPageOnly = true };
        return isLong
            ? table with { Columns = [table.Columns[0], .. table.Columns.Skip(1).Select(Narrow)] }
            : table with { IsTurned = true };
    }

    internal static ReportCell CellOf(Kept kept) => kept switch
    {
        Kept.Yes => new("yes", ""),
        Kept.UnlessDiskDies => new("unless a disk dies", ""),
        Kept.No => new("no", "") { IsBroken = true },
        _ => new("undecided", ""),
    };

    /// <summary>With a row for each version, there is room for only the main columns.</summary>
    private static ReportColumn Narrow(ReportColumn column) => column with
    {
        Heading = column.Name switch
        {
            "safe" => "writes are safe",
            "losses" => "lost",
            "recovered" => "recovers",
            "no_rebuild" => "no rebuild",
            "blocked_long" => "blocked 1 min",
            "wal_peak_bytes_mean" => "peak WAL",
            _ => null,
        },
    };

    /// <summary>Rows do not call a refused copy explicit, although a rule refused it.</summary>
    private static long ExplicitCount(SweepFindings findings, ProtocolVersion version)
    {
        var counted = findings.TotalsOf(version).ExplicitCount;
        var first = findings.FirstTrials.AsSwept(version);
        var refusedShare = first[StepMeasures.Refused] / first[StepMeasures.NotExplicit];
        return counted + (refusedShare > 0 ? (long)Math.Round(refusedShare * (findings.Scenarios - counted)) : 0);
    }

    private static ReportCell Percent(double share) => double.IsNaN(share) ? new("–", "") : TableCells.Percent(share);

    private static ReportCell Cell(SweepFindings findings, ProtocolVersion version, Promise promise)
    {
        var example = findings.Safety.Check?.ResultOf(version)?.ExampleOf(promise);
        return CellOf(findings.Keeps(version, promise)) with { Detail = example is null ? null : CheckText.Finding(example) };
    }

    private static string Otherwise(CutOffTrials unrecovered) => unrecovered.Usual switch
    {
        null => "–",
        Stranding.CutOff => "is cut off",
        Stranding.GivenUp => "gives up",
        Stranding.Refused => "refuses the copy",
        Stranding.NoPrimary => "has no primary",
        _ => "stalls",
    };

    /// <summary>Earlier releases counted this only for some pairs of versions.</summary>
    private static ReportCell LaterThan(SweepFindings findings, ProtocolVersion version, ProtocolVersion sooner) =>
        VersionMeasure.Compare(findings, Measure.Later, version, sooner).Value switch
        {
            _ when version == sooner => new("–", ""),
            double.NaN => new("not counted", ""),
            var share => TableCells.Percent(share),
        };
}
