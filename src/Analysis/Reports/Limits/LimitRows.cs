using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Reports;

/// <summary>Chooses the charts of V2's boundaries that a sweep gets.</summary>
internal static class LimitRows
{
    private static readonly List<string> _order =
    [
        ExampleRow.Name, ChoiceRow.Name, BreakEvenRow.Name,
        .. new[] { V2Limit.Retention.Name, RuleRows.Chase, V2Limit.FullDevice.Name, V2Limit.Progress.Name }
            .Union(V2Limit.All.OrderBy(limit => limit == V2Limit.Grant).Select(limit => limit.Name)),
    ];

    /// <summary>
    /// The experiments on the sweep's scenarios. Those that its config sets aside fill in for rules that the sweep does not reach. A ratio
    /// that still has no chart gets the counts.
    /// </summary>
    internal static List<BoundaryRow> Of(SweepFindings findings)
    {
        var (saved, stop, origin) = (findings.Extra.Saved, findings.Extra.Stop, MapFigures.Subtitle(findings));
        var rows = findings.LimitStudy is { } study ? Of(study, saved, stop) : [];
        if (Judged(findings).Find(found => found.Limit == V2Limit.Grant)?.Stalls is { } stalls)
        {
            rows = rows.ConvertAll(row => row.Name == V2Limit.Grant.Name ? row with { Text = stalls.Text } : row);
        }

        if (findings is { Scenarios: > 0, Charted: { ChangedKeys: not null, Config: var own } })
        {
            origin = MapFigures.Subtitle(own, own.Count);
            var others = LimitStudy.For(own, saved, stop) is { Findings.Count: > 0 } extra ? OfRules(extra, saved, stop) : [];
            rows.AddRange([.. others.ExceptBy(rows.Select(row => row.Name), row => row.Name)
                .Select(row => row with { Origin = $"The extra scenarios, not the sweep's: {row.Origin}" })]);
        }

        var counted = findings.Verdicts.Where(verdict => verdict.Exists && !rows.Exists(row => row.Kind == verdict.Boundary.Kind))
            .Select(verdict => BoundaryRow.Of(verdict) with { Origin = origin });
        return [.. rows.OrderBy(row => _order.IndexOf(row.Name)), .. counted];
    }

    internal static List<LimitFinding> Judged(SweepFindings findings) => findings.LimitStudy is { } study
        ? RefusedCopies.AddTo(study, () => findings.SafetyTest, findings.Extra.Saved, findings.Extra.Stop)
        : [];

    /// <summary>The experiments alone. A flat curve gets a chart only at one of the four ratios, where readers expect one.</summary>
    internal static List<BoundaryRow> Of(LimitStudy study, SavedTrials saved, CancellationToken stop)
    {
        if (study.Findings.Count == 0)
        {
            return study.Config.Protocols.Contains(ProtocolVersion.V2Recommended) ? OfBreakEven(study, saved, stop) : [];
        }

        var ofRules = InParallel.Begin(() => OfRules(study, saved, stop));
        var config = study.Config.EndingAt(Math.Min(study.Scenarios, Math.Max(10_000, study.Scenarios / 2)));
        var choice = ReplayOrCopy.Of(config, Design.Of(study.Version), VersionsOf(study), saved, stop) is { } counts
            ? ChoiceRow.Of(counts, study.Version, config.Protocols)
            : null;
        List<ProtocolVersion> generations = [.. config.Shown.Intersect([ProtocolVersion.V1, ProtocolVersion.V15]), study.Version];
        var examples = generations.Contains(ProtocolVersion.V15)
            ? ProposalExample.Find(study.Config.EndingAt(study.Scenarios), generations, FourChoices.MadeBy(study.Version, sweep: []), stop)
            : [];
        return
        [
            .. new[] { ExampleRow.Of(examples, study.Version) }.OfType<BoundaryRow>(),
            .. choice is null ? [] : new[] { choice with { Origin = $"The first {NumberText.Counted(config.Count, "scenario")}" } },
            .. OfBreakEven(study, saved, stop),
            .. from found in study.Findings
               where found.Curve is { } curve
                   && (curve.Flaws.Exists(one => one is not null) || BoundaryRow.KindOf(found.Limit) is not null)
               select ValueRow.Of(study, found, found.Curve!),
            .. ofRules.GetAwaiter().GetResult(),
        ];
    }

    private static List<BoundaryRow> OfBreakEven(LimitStudy study, SavedTrials saved, CancellationToken stop)
    {
        var found = BreakEvenStudy.For(BreakEvenStudy.SampleOf(study), study.Version, saved, stop);
        var row = new BreakEvenRow(found) { FillsDeviceFirst = BreakEvenStudy.TypicalGapOf(study, stop).FillsDeviceFirst }.Build();
        return row is null ? [] : [row];
    }

    private static List<BoundaryRow> OfRules(LimitStudy study, SavedTrials saved, CancellationToken stop)
    {
        var rows = new RuleRows(study, saved, stop);
        var reached = study.Findings.Where(found => found.Limit.Setting is null && found.Advice != LimitAdvice.NotReached);
        return [.. reached.Select(rows.Of).Append(rows.OfChase(VersionsOf(study))).OfType<BoundaryRow>()];
    }

    /// <summary>V1.5, V2 and the last of its successors. V1 never replays.</summary>
    private static List<ProtocolVersion> VersionsOf(LimitStudy study) =>
    [
        .. study.Config.Shown.Intersect([ProtocolVersion.V15]), study.Version,
        .. study.Config.Shown.Where(one => one != study.Version && one.Rules?[Rule.Convergence] > Behaviour.V2)
            .OrderBy(one => one == ProtocolVersion.V2Recommended).TakeLast(1),
    ];
}
