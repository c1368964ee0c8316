using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>All of V2's limits in one chart: what each saves and costs, and its verdict. The page and a slide both draw it.</summary>
internal sealed class LimitOverview(LimitStudy study, List<LimitFinding> verdicts, List<LimitEffect> effects)
{
    internal const string Name = "limits";

    internal const string Guide =
        "The upper bar is with the limit (green: better, orange: worse), and the lower one without it. Each pair has its own scale.";

    /// <summary>From this share on, a cost simply has "no end".</summary>
    private const double _mostlyEndless = 0.5;

    private static readonly Cost[] _costs =
    [
        new(CostKind.WithoutWritesS, "without_writes_s_mean", "writes stop", NumberText.CountedDuration),
        new(CostKind.PeakWalBytes, "wal_peak_bytes_mean", "peak WAL", NumberText.Bytes),
        new(CostKind.SentBytes, "transferred_bytes_mean", "data sent", NumberText.Bytes),
        new(CostKind.RecoveryS, "slowest_s_mean", "slowest recovery", NumberText.CountedDuration),
        new(CostKind.NotRecovered, "not_recovered_share", "not recovered", NumberText.Percent),
    ];

    private readonly List<LimitEffect> _effects = [.. effects.OrderByDescending(ShareOf)];

    internal string Title => new LimitTitle(study.Version, _effects, VerdictOn).Text;

    internal string Origin
    {
        get
        {
            var most = _effects.Max(effect => effect.Studied);
            var upTo = _effects.Exists(effect => effect.Studied < most) ? "up to " : "";
            return $"{study.Config.Name}: {upTo}{NumberText.Counted(most, "scenario")}. "
                + "Each row shows means over those that its limit affects.";
        }
    }

    internal IEnumerable<string> Notes
    {
        get
        {
            var cells = _effects.SelectMany(effect => effect.Costs).ToList();
            if (cells.Exists(cost => cost.Impact == Impact.Unclear && !IsLeftOut(cost)))
            {
                yield return "Two grey bars show no clear effect.";
            }

            if (cells.Exists(IsLeftOut))
            {
                yield return $"A dash means that over {NumberText.Percent(LimitEffect.MostStrandedShare)} do not recover.";
            }

            if (TableCaveats.For(study.Config.Specs) is { } caveats)
            {
                yield return caveats;
            }

            if (study.Moves.Exists(move => !_effects.Exists(effect => VerdictOn(effect).Move == move)))
            {
                yield return $"The verdicts assume that you {LimitText.Instruction(study.Moves)}.";
            }

            if (_effects.Max(effect => effect.FullDeviceShare) is { } share)
            {
                yield return $"*\u00a0Both bars are without {study.Version.Label}'s retention limit. "
                    + $"With it, {study.Version.Label} gives up at a full device in {NumberText.RarePercent(share)} of scenarios.";
            }
        }
    }

    /// <summary>Null if the sweep reaches no limit.</summary>
    internal static LimitOverview? Of(SweepFindings findings) =>
        findings.LimitEffects.Count == 0 ? null : new(findings.LimitStudy!, findings.Limits, findings.LimitEffects);

    internal EstimateTable Table()
    {
        var columns = new EstimateColumns<LimitEffect>
        {
            { "limit", $"{study.Version.Label}'s limit", ColumnRole.Key, effect => LabelOf(effect.Limit) },
            { "affects", "affects", ColumnRole.Key, effect => EstimateCell.Of(ShareOf(effect), NumberText.RarePercent) },
        };
        foreach (var cost in _costs)
        {
            columns.Add(cost.Name, cost.Heading, effect => CellOf(effect[cost.Kind], cost));
        }

        columns.Add("verdict", "verdict", ColumnRole.Remark, VerdictCell);
        return columns.Of(_effects, _ => study.Version);
    }

    internal ReportFigure Figure() => ReportFigure.Of(shape =>
        new EstimateFigure(Table(), FigureFrame.OnPage(Name, shape), Title, Guide, string.Join(' ', Notes.Prepend(Origin))));

    internal ReportTable File()
    {
        static EstimateCell Spelled(Change[] changes) => EstimateCell.Of(string.Join(' ', changes.Select(change => change.Spelled)));
        var columns = new EstimateColumns<LimitEffect>
        {
            { "limit", "limit", ColumnRole.Key, effect => EstimateCell.Of(effect.Limit.Name) },
            { "scenarios", "scenarios", effect => EstimateCell.Count(effect.Studied) },
            { "affected", "affected", effect => EstimateCell.Count(effect.Affected) },
            { "advice", "advice", ColumnRole.Remark, effect => EstimateCell.Of(Spelling.Of(VerdictOn(effect).Advice)) },
        };
        void AddMeans(Cost cost)
        {
            EstimateCell Mean(MeanCost side) => CellOf(side, cost) with { Value = side.IsEndless ? double.NaN : side.Mean };
            columns.Add($"{cost.Name}_with", cost.Heading, effect => Mean(effect[cost.Kind].With));
            columns.Add($"{cost.Name}_without", $"{cost.Heading} without it", effect => Mean(effect[cost.Kind].Without));
        }

        void AddEndlessShares(string name, CostKind kind)
        {
            columns.Add($"{name}_with", null, effect => new("", effect[kind].With.EndlessShare));
            columns.Add($"{name}_without", null, effect => new("", effect[kind].Without.EndlessShare));
        }

        Array.ForEach(_costs, AddMeans);
        AddEndlessShares("endless_stop_share", CostKind.WithoutWritesS);
        AddEndlessShares("endless_traffic_share", CostKind.SentBytes);
        columns.Add("full_device_share", null, effect => new("", effect.FullDeviceShare ?? double.NaN));
        columns.Add("changes_with", null, ColumnRole.Remark, effect => Spelled(LimitEffects.SidesOf(effect.Limit).With));
        columns.Add("changes_without", null, ColumnRole.Remark, effect => Spelled(LimitEffects.SidesOf(effect.Limit).Without));
        return columns.Of(_effects, _ => null).ToReport(Name, "What each limit does") with { IsFileOnly = true, IsFolded = true };
    }

    private static double ShareOf(LimitEffect effect) => (double)effect.Affected / effect.Studied;

    private static bool IsLeftOut(PairedCost cost) => double.IsNaN(cost.With.Mean) && !cost.With.IsEndless;

    private static EstimateCell CellOf(MeanCost side, Cost column) => side switch
    {
        { EndlessShare: >= _mostlyEndless } => new("no end", double.PositiveInfinity),
        { IsEndless: true } => new($"no end in {NumberText.Percent(side.EndlessShare)}", double.PositiveInfinity),
        { Mean: double.NaN } => new("–"),
        _ => EstimateCell.Of(side.Mean, column.Format),
    };

    private static EstimateCell CellOf(PairedCost cost, Cost column)
    {
        if (IsLeftOut(cost))
        {
            return new("–");
        }

        var (limited, free) = (CellOf(cost.With, column), CellOf(cost.Without, column));
        if (cost.Impact != Impact.Similar)
        {
            return limited with { Baseline = free, Impact = cost.Impact };
        }

        // "Similar" alone would not tell whether all replicas recover, or none.
        return new(column.Kind == CostKind.NotRecovered && limited.Text == free.Text ? $"both {limited.Text}" : "similar");
    }

    private LimitFinding VerdictOn(LimitEffect effect) => verdicts.Find(verdict => verdict.Limit == effect.Limit)!;

    /// <summary>The reservation time ends a replay that hangs, which most sweeps never draw.</summary>
    private bool IsBackstop(LimitEffect effect) =>
        effect.Limit.Setting == RecoveryParameters.ReservationTtl && VerdictOn(effect).Advice == LimitAdvice.Keep;

    private EstimateCell VerdictCell(LimitEffect effect)
    {
        if (IsBackstop(effect))
        {
            return new("keep") { Note = "for hung replays" };
        }

        if (VerdictOn(effect).Advice == LimitAdvice.NotReached)
        {
            return new("no verdict");
        }

        // A stop without an end can be too rare for its column.
        var stops = effect[CostKind.WithoutWritesS];
        var blocksWrites = VerdictOn(effect).Advice == LimitAdvice.TradeOff && stops.With.EndlessShare > stops.Without.EndlessShare;
        return new(LimitText.Advice(VerdictOn(effect))) { Note = blocksWrites ? "can block writes" : null };
    }

    /// <summary>A limit with its value, and below it the alternative.</summary>
    private EstimateCell LabelOf(V2Limit limit)
    {
        var spec = limit.Setting is null ? null : study.Config.Specs.For(study.Version)[limit.Setting];
        string Text(double number) => LimitText.ValueOf(new(limit.Setting!, number));
        var value = spec switch
        {
            ConstantSpec constant => $": {Text(constant.Value)}",
            DrawnSpec { Distribution: var drawn } when double.IsFinite(drawn.Max) => $": {Text(drawn.Min)}–{Text(drawn.Max)}",
            _ => "",
        };
        var alternative = limit switch
        {
            _ when limit == V2Limit.Retention => "keep what a replica needs",
            _ when limit == V2Limit.FullDevice => "block writes",
            _ when limit == V2Limit.Progress => "chase the tail",
            _ when limit == V2Limit.Grant => "start every copy",
            _ when limit.Setting == RecoveryParameters.RebuildAttempts => "retry for ever",
            _ => "no limit",
        };
        var label = limit switch
        {
            _ when limit == V2Limit.FullDevice => "Give up on a full device*",
            _ when limit == V2Limit.Grant => "A copy's WAL must fit",
            _ when limit.Setting == RecoveryParameters.RebuildAttempts => $"Rebuild attempts{value}",
            _ => DisplayText.Capital(limit.Label) + value,
        };
        return new(label) { Note = $"or {alternative}" };
    }

    /// <summary>A column, with its name in the file.</summary>
    private sealed record Cost(CostKind Kind, string Name, string Heading, Func<double, string> Format);
}
