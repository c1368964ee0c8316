using System.Runtime.CompilerServices;
using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>Chooses the charts of V2's boundaries that a sweep gets.</summary>
internal static class LimitRows
{
    /// <summary>The page and the slides share the charts.</summary>
    private static readonly ConditionalWeakTable<SweepFindings, List<BoundaryRow>> _drawn = [];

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
    internal static List<BoundaryRow> Of(SweepFindings findings) => _drawn.GetValue(findings, Draw);

    private static List<BoundaryRow> Draw(SweepFindings findings)
    {
        var origin = MapFigures.Subtitle(findings);
        var rows = findings.LimitEvidence is { } evidence ? OfExperiments(findings.LimitStudy!, evidence) : [];
        if (findings.Limits.Find(found => found.Limit == V2Limit.Grant)?.Stalls is { } stalls)
        {
            rows = rows.ConvertAll(row => row.Name == V2Limit.Grant.Name ? row with { Text = stalls.Text } : row);
        }

        if (findings.Charted is { ChangedKeys: not null, Config: var own })
        {
            origin = MapFigures.Subtitle(own, own.Count);
            rows.AddRange([.. OfRules(findings.ExtraCurves).ExceptBy(rows.Select(row => row.Name), row => row.Name)
                .Select(row => row with { Origin = $"The extra scenarios, not the sweep's: {row.Origin}" })]);
        }

        var counted = findings.Verdicts.Where(verdict => verdict.Exists && !rows.Exists(row => row.Kind == verdict.Boundary.Kind))
            .Select(verdict => BoundaryRow.Of(verdict) with { Origin = origin });
        return [.. rows.OrderBy(row => _order.IndexOf(row.Name)), .. counted];
    }

    /// <summary>A flat curve gets a chart only at one of the four ratios, where readers expect one.</summary>
    private static List<BoundaryRow> OfExperiments(LimitStudy study, LimitEvidence evidence)
    {
        var choice = evidence.Forced is null ? null : ChoiceRow.Of(evidence.Forced, study.Version, study.Config.Protocols);
        var breakEven = new BreakEvenRow(evidence.BreakEven)
        {
            FillsDeviceFirst = BreakEvenStudy.FillsDeviceFirst(study),
            Limits = BreakEvenStudy.LimitsOf(study),
        };
        BoundaryRow?[] rows =
        [
            ExampleRow.Of(evidence.Examples, study.Version, study.Config.Specs),
            choice is null ? null : choice with { Origin = DisplayText.Capital(LimitEvidence.ForcedIn(study).Name) },
            breakEven.Build(),
            .. from found in study.Findings
               where found.Curve is { } curve
                   && (curve.Flaws.Exists(one => one is not null) || BoundaryRow.KindOf(found.Limit) is not null)
               select ValueRow.Of(study, found, found.Curve!),
        ];
        return [.. rows.OfType<BoundaryRow>(), .. OfRules(evidence.Curves)];
    }

    private static IEnumerable<BoundaryRow> OfRules(RatioCurves? curves) => curves is null ? [] : new RuleRows(curves.Limits, curves).All();
}
