using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>The proposal's five questions and three costs, with a column for each version.</summary>
internal static class AnswerTable
{
    /// <summary>A measure that the headline <paramref name="named"/> gets a row if it has none.</summary>
    internal static ReportTable Of(SweepFindings findings, IEnumerable<(ProtocolVersion Better, Measure Measure)> named)
    {
        ReportCell Share(long count) => TableCells.Share(count, findings.Scenarios);
        var (lost, lostHeading) = findings.Summary.TellsSafety
            ? (Measure.Lost, "· lost in this sweep")
            : (Measure.LostInTest, "· lost in random failovers");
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
            { "otherwise", strands ? "· if not, it mostly" : null, version => ReportCell.Of(Otherwise(findings.CutOffOf(version))) },
            { Measure.CaughtUp.Name, "Catch-up instead of a rebuild?", one => Share(findings.TotalsOf(one).CountOf(Fate.CaughtUp)) },
            { "explicit", "Is the outcome explicit?", version => Share(findings.TotalsOf(version).ExplicitCount) },
        };

        List<Measure> costs = [Measure.Median, VersionMeasure.HasFailovers(findings) ? Measure.WithoutWrites : Measure.Blocked];
        costs.AddRange(Measure.InEveryTable.Except(findings.Counts.Find<VerdictCounts>() is null ? [Measure.WalKept] : []));
        var further = named.Select(one => one.Measure).Except([lost, Measure.NotRecovered, Measure.CaughtUp, Measure.Later]);
        foreach (var measure in costs.Union(further))
        {
            rows.Add(measure.Name, DisplayText.Capital(measure.Heading), version => VersionMeasure.Cell(findings, measure, version));
        }

        foreach (var (sooner, later) in named.Where(one => one.Measure == Measure.Later))
        {
            rows.Add($"{later.Name}_{sooner.Name}", $"Clearly later than {sooner.Label}", version => LaterThan(findings, version, sooner));
        }

        var table = rows.Of("opening", "The answer in numbers", findings.Versions, version => version.Name);
        return table with { IsTurned = true, IsOfPageOnly = true };
    }

    private static ReportCell Cell(SweepFindings findings, ProtocolVersion version, Promise promise)
    {
        var kept = findings.Keeps(version, promise);
        var text = kept switch
        {
            Kept.Yes => "yes",
            Kept.UnlessDiskDies => "unless a disk dies",
            Kept.No => "no",
            _ => "undecided",
        };
        var example = findings.Safety.Check?.ResultOf(version)?.ExampleOf(promise);
        return new(text, "") { IsBroken = kept == Kept.No, Detail = example is null ? null : CheckText.Finding(example) };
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
