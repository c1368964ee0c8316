using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// The opening of a sweep that compares versions. The heading compares the newest with the previous one, and the table has a row for
/// each question of a design review. It also handles one version, one scenario or no recovery.
/// </summary>
internal static class VersionsOpening
{
    /// <summary>A second reason with a smaller share is not worth mentioning.</summary>
    private const double _leastShareOfReason = 0.2;

    internal static Opening Of(SweepFindings findings)
    {
        var inHeading = VersionsInHeading(findings);
        string[] found =
        [
            .. SafetySection.Unavailable(findings, inHeading),
            .. FailureColumns.Sentence(findings, inHeading[0]),
            .. Leads(findings, inHeading),
            .. inHeading.Take(2).SelectMany((line, index) => Reasons(findings, line, index == 0)),
        ];
        return new Opening(Heading(findings, inHeading), Numbers(findings, inHeading), found);
    }

    /// <summary>
    /// The table's versions: the generations and V2's possible successors, or all versions if there are none of these. V2 on the older
    /// control plane becomes a row if it is compared.
    /// </summary>
    private static List<ProtocolSummary> Columns(SweepFindings findings)
    {
        var isRow = ControlPlaneShare.IsCompared(findings);
        List<ProtocolSummary> columns = [.. findings.Summary.Protocols.Where(line =>
            ProtocolVersion.Generations.Contains(line.Protocol)
                || (line.Protocol.ComparedWith is not null && !(isRow && line.Protocol == ControlPlaneShare.Shared)))];
        return columns.Count > 0 ? columns : [.. findings.Summary.Protocols];
    }

    /// <summary>
    /// The heading's versions, newest first, starting at V2 if the sweep has it. A single protocol from another program comes first,
    /// because the sweep is about it.
    /// </summary>
    internal static List<ProtocolSummary> VersionsInHeading(SweepFindings findings)
    {
        var columns = Columns(findings);
        var hasV2 = columns.Exists(line => line.Protocol == ProtocolVersion.V2);
        var ofOthers = columns.FindAll(line => !ProtocolVersion.All.Contains(line.Protocol));
        var ours = Enumerable.Reverse(columns).Where(line => !hasV2 || line.Protocol.ComparedWith is null);
        return ofOthers.Count == 1 ? [ofOthers[0], .. ours.Where(line => line != ofOthers[0])] : [.. ours];
    }

    private static ProtocolVersion ReferenceOf(List<ProtocolSummary> inHeading) =>
        inHeading[0].Protocol.ComparedWith ?? inHeading[0].Protocol;

    private static string Heading(SweepFindings findings, List<ProtocolSummary> inHeading)
    {
        if (findings.Summary.TellsSafety)
        {
            return RebuildRisk.Heading(findings, inHeading[0].Protocol) ?? Safety(findings);
        }

        var isTried = inHeading.Count > 1 && !ProtocolVersion.All.Contains(inHeading[0].Protocol);
        var outcomes = isTried ? CaughtUp(inHeading[0], inHeading[1]) : Accidents(inHeading[0]);
        return Sooner(findings, inHeading, "it") is { Length: > 0 } sooner ? $"{outcomes} {sooner}" : outcomes;
    }

    /// <summary>How often another program's protocol catches up, compared with its baseline.</summary>
    private static string CaughtUp(ProtocolSummary tried, ProtocolSummary other) =>
        $"{tried.Protocol.Label} catches up in {NumberText.Percent(tried.ShareOf(Fate.CaughtUp))} of the scenarios, {other.Protocol.Label} "
        + $"in {NumberText.Percent(other.ShareOf(Fate.CaughtUp))}.";

    /// <summary>A sentence on the newest version's outcomes.</summary>
    internal static string Accidents(ProtocolSummary newest)
    {
        var name = newest.Protocol.Label;
        return newest.Fates.CaughtUp == newest.TrialCount
            ? newest.RecoveryCount == 0 ? $"Under {name} no replica falls behind." : $"{name} always catches up."
            : newest.Fates.NotRecovered > 0
                ? $"{name} does not recover in {NumberText.Percent(newest.ShareOf(Fate.NotRecovered))} of the scenarios."
            : newest.Fates.RebuiltByAccident == 0 ? $"{name} never rebuilds by accident."
            : $"{name} rebuilds by accident in {NumberText.Percent(newest.ShareOf(Fate.RebuiltByAccident))} of the scenarios.";
    }

    /// <summary>Compares the newest version's recovery with the previous one's; empty if too few scenarios recover under both.</summary>
    internal static string Sooner(SweepFindings findings, List<ProtocolSummary> inHeading, string newest)
    {
        if (inHeading.Count < 2 || TimeDifference.Of(findings, inHeading[0].Protocol, inHeading[1].Protocol) is not { } difference)
        {
            return "";
        }

        var other = inHeading[1].Protocol;
        return (inHeading[0].Protocol == ProtocolVersion.V2 ? ControlPlaneShare.Lead(findings, newest, difference, other) : null)
            ?? difference.HowOften(newest, other);
    }

    /// <summary>Findings about times: where V2's lead may come from, and what a successor would change.</summary>
    private static IEnumerable<string> Leads(SweepFindings findings, List<ProtocolSummary> inHeading)
    {
        var (newest, reference) = (inHeading[0].Protocol, ReferenceOf(inHeading));
        var lead = newest == ProtocolVersion.V2 && inHeading.Count > 1 ? TimeDifference.Of(findings, newest, inHeading[1].Protocol) : null;
        return
        [
            .. ControlPlaneShare.Caveat(findings, lead),
            .. lead is null ? [] : ControlPlaneShare.Times(findings, inHeading[1].Protocol),
            .. from line in Columns(findings)
               where line.Protocol != newest && line.Protocol.ComparedWith == reference
               let difference = TimeDifference.Of(findings, line.Protocol, reference)
               where difference is not null
               select line.Protocol == ProtocolVersion.V21
                   ? $"V2.1 copies the volume only where that looks faster, or where the WAL is gone. {difference.InFull("it", reference)}"
                   : difference.InFull(line.Protocol.Label, reference),
            .. ControlPlaneShare.Outcomes(findings),
        ];
    }

    /// <summary>What is lost with a primary. Best effort promises nothing, so it is left out if the sweep has another mode.</summary>
    internal static string Safety(SweepFindings findings)
    {
        var counted = findings.Counts.TotalsOf(0);
        List<Durability> modes =
            [.. findings.Config.Durability.Modes.Where(mode => mode != Durability.BestEffort && counted.CountOf(mode) > 0)];
        var promises = modes.Count > 0 && modes.Count < findings.Config.Durability.Modes.Count;
        modes = modes.Count > 0 ? modes : [Durability.BestEffort];
        (long Lost, long Trials) Of(ProtocolSummary line)
        {
            var totals = TotalsOf(findings, line);
            return (modes.Sum(totals.LossCountOf), modes.Sum(totals.CountOf));
        }

        string Loses(ProtocolSummary line) =>
            Of(line) is var (lost, trials) && lost == 0
                ? $"{line.Protocol.Label} loses no acknowledged write."
                : $"{line.Protocol.Label} loses acknowledged writes in {NumberText.RarePercent((double)lost / trials)} of the scenarios.";
        var shown = VersionsInHeading(findings).Take(2).ToList();
        var restsOnDisks = !SweepTally.CanLoseDisk(findings.Config) && shown.Exists(line => Of(line).Lost == 0);
        var assumption = restsOnDisks ? " This assumes that no disk is lost." : "";
        return $"{(promises ? "With synchronous durability " : "")}{string.Join(' ', shown.Select(Loses))}{assumption}";
    }

    private static ReportTable Numbers(SweepFindings findings, List<ProtocolSummary> inHeading)
    {
        var (summary, lines, reference) = (findings.Summary, Columns(findings), ReferenceOf(inHeading));
        var rows = new TableColumns<ProtocolSummary>
        {
            { new ReportColumn("protocol", "", IsNumber: false), line => TableCells.Version(line.Protocol) },
        };
        if (summary.TellsSafety)
        {
            foreach (var mode in findings.Config.Durability.Modes)
            {
                var name = Spelling.Of(mode);
                rows.Add($"losses_{name}", $"acknowledged writes lost under {name}", line =>
                    TotalsOf(findings, line) is var totals ? TableCells.Share(totals.LossCountOf(mode), totals.CountOf(mode)) : default);
            }

            rows.Add(RebuildRisk.Rows(findings));
            rows.Add("with_leaks", "discarded writes come back", line => TableCells.Share(line.LeakCount, line.TrialCount));
            rows.Add(SafetySection.UnavailableRows(findings));
        }

        foreach (var outcome in Fates.All.Where(outcome =>
            outcome != Fate.NotRecovered || summary.Protocols.Any(line => line.Fates.NotRecovered > 0)))
        {
            rows.Add(new ReportColumn(Fates.Column(outcome), Fates.Label(outcome)) { Fate = outcome }, line =>
                TableCells.Share(line.Fates[outcome], line.TrialCount) with { Bar = line.ShareOf(outcome) });
        }

        rows.Add(FailureColumns.Of(summary, findings.Failures));
        rows.Add("needless_rebuilds", SummarySection.Needless, line => TableCells.Share(line.NeedlessRebuildCount, line.TrialCount));

        // This limit mixes all boundaries, so it would contradict the chart that shows the retention alone.
        rows.Add(
            findings.Verdicts.Any(verdict => verdict.Boundary.Kind == BoundaryKind.Retention) ? [] : BoundaryRow(findings, lines.Count));
        if (summary.Protocols.Any(line => line.RecoveryCount + line.Fates.NotRecovered > 0))
        {
            rows.Add("recovery_s_median", "recovery, median", line => Recovery(findings, line));
        }

        rows.Add(RecoveryLimitShares.Rows(findings));
        rows.Add(TimeRows(findings, lines, reference, "later", $"against {reference.Label}"));
        if (ControlPlaneShare.IsCompared(findings))
        {
            rows.Add(
                TimeRows(findings, lines, ControlPlaneShare.Shared, "later_on_shared_control", "against V2 with V1.5's control plane"));
        }

        var table = rows.Of(Opening.TableName, "The answer in numbers", lines, line => line.Protocol.Name);
        return table with { IsTurned = true, IsOfPageOnly = true };
    }

    /// <summary>
    /// The backlog (as a share of the retention) or outage up to which most replicas catch up. The versions' intervals are
    /// simultaneous.
    /// </summary>
    private static IEnumerable<(ReportColumn Column, Func<ProtocolSummary, ReportCell> Of)> BoundaryRow(SweepFindings findings, int lines)
    {
        var boundaries = findings.Counts.Maps.Where(map => MapFigures.HasTrials(map, findings.Summary)).Select(findings.BoundaryOf)
            .OfType<MapBoundary>().ToList();
        if ((boundaries.Find(candidate => candidate.Map.Map.Name == MapPlan.Plane) ?? boundaries.FirstOrDefault()) is not { } boundary)
        {
            return [];
        }

        var axis = boundary.Map.Map.X.Axis;
        var isShare = axis.Unit == AxisUnit.None;
        string At(double cells)
        {
            var value = NumberText.TwoDigits(axis.ValueAt(cells / axis.CellCount));
            return isShare
                ? $"{(100 * value).ToString("0.####", CultureInfo.InvariantCulture)}\u00a0%"
                : NumberText.Value(value, axis.Unit);
        }

        ReportCell Cell(ProtocolSummary line)
        {
            var place = boundary.Overall(findings.IndexOf(line.Protocol), (1 - Interval.DefaultConfidence) / lines);
            var text = line.Fates.CaughtUp == 0 ? "none"
                : !place.HasBand ? "–"
                : place.HighEdge == 0 ? "none"
                : place.LowEdge == place.CellCount ? $">{At(place.CellCount)}"
                : place.MayLieBefore ? $"<{At(place.BandCells.High)}"
                : place.MayLieBeyond ? $">{At(place.BandCells.Low)}"
                : At(place.EstimateCells);
            var detail = place.IsOnMap ? $"95 % interval {At(place.BandCells.Low)} – {At(place.BandCells.High)}" : null;
            return new ReportCell(text, "") { Detail = detail };
        }

        return [(new("boundary", isShare ? "catch-up limit (% of retention)" : $"catch-up limit ({axis.Label})"), Cell)];
    }

    private static ReportCell Recovery(SweepFindings findings, ProtocolSummary line)
    {
        var totals = TotalsOf(findings, line);
        var (low, high) = totals.AllRecoveries.QuantileInterval(500, totals.RecoveryS);
        return TableCells.TimeOrNever(totals.RecoveryOrNeverS(500)) with
        {
            Detail = double.IsNaN(low + high) ? null
                : $"95 % interval {NumberText.DurationOrNever(low)} – {NumberText.DurationOrNever(high)}, "
                + NumberText.Counted(totals.AllRecoveries.Count, "scenario"),
        };
    }

    /// <summary>Each version against one other: the mean, how often each is faster, and what the mean leaves out.</summary>
    private static IEnumerable<(ReportColumn Column, Func<ProtocolSummary, ReportCell> Of)> TimeRows(
        SweepFindings findings, List<ProtocolSummary> lines, ProtocolVersion other, string name, string against)
    {
        var differences = lines.ToDictionary(line => line.Protocol, line => TimeDifference.Of(findings, line.Protocol, other));
        (ReportColumn, Func<ProtocolSummary, ReportCell>) Row(string suffix, string heading, Func<TimeDifference, ReportCell> cell) =>
            (new($"{name}_{suffix}", heading), line => differences[line.Protocol] is { } difference ? cell(difference) : new("", ""));
        if (differences.Values.Any(difference => difference is not null))
        {
            yield return Row("s", $"recovery {against}, on average", difference => difference.Cell);
            yield return Row("sooner", "· sooner in", difference => TableCells.Share(difference.Sooner, difference.Scenarios));
            yield return Row("later", "· later in", difference => TableCells.Share(difference.Later, difference.Scenarios));
        }

        if (differences.Values.Any(difference => difference?.LeftOut > 0))
        {
            yield return Row(
                "left_out", "· left out of the average", difference => TableCells.Share(difference.LeftOut, difference.Scenarios));
        }
    }

    /// <summary>
    /// Up to two reasons why a version rebuilds: by a rule if the newest mostly does, otherwise by accident. None if rebuilds are few.
    /// </summary>
    internal static IEnumerable<string> Reasons(SweepFindings findings, ProtocolSummary line, bool isNewest)
    {
        var totals = TotalsOf(findings, line);
        var byRule = isNewest && line.Fates.RebuiltByDecision > line.Fates.RebuiltByAccident;
        List<(Cause Cause, long Count)> reasons =
        [
            .. Causes.Reasons.Where(IsOfRebuild).Select(cause => (cause, totals.CountOf(cause, byRule)))
                .OrderByDescending(reason => reason.Item2),
        ];
        var all = reasons.Sum(reason => reason.Count);

        // These causes also count scenarios that never recover. If those are many, they would dominate the shares.
        var rebuilt = line.Fates[byRule ? Fate.RebuiltByDecision : Fate.RebuiltByAccident];
        if (rebuilt < Sample.Least || 2 * rebuilt < all)
        {
            return [];
        }

        var main = reasons.Take(2).Where((reason, index) => index == 0 || reason.Count >= _leastShareOfReason * all)
            .Select(reason => $"{Words(reason.Cause)} ({NumberText.Percent((double)reason.Count / all)})");
        string Words(Cause cause) =>
            !byRule && cause == Cause.NotRetained ? "the WAL was gone before the primary found the replica again" : CauseWords.Of(cause);
        return [$"Why {line.Protocol.Label} rebuilds {(byRule ? "by a rule" : "by accident")}: {string.Join(", or ", main)}."];
    }

    /// <summary>Whether a cause can explain a rebuild; the others belong to replicas that caught up or never recovered.</summary>
    private static bool IsOfRebuild(Cause cause) =>
        cause is not (Cause.Recovered or Cause.Horizon or Cause.RebuildAttempts or Cause.NoEligibleCandidate);

    private static ProtocolTotals TotalsOf(SweepFindings findings, ProtocolSummary line) => findings.TotalsOf(line.Protocol);
}
