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

    internal const string Guide = "The upper bar is with the limit (green: better, orange: worse), and the lower bar without it.";

    /// <summary>From this share on, a cost simply has "no end".</summary>
    private const double _mostlyEndless = 0.5;

    private static readonly string[] _numbers = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

    private static readonly Cost[] _costs =
    [
        new(CostKind.WithoutWritesS, "without_writes_s_mean", "writes stop", "downtime", NumberText.CountedDuration),
        new(CostKind.PeakWalBytes, "wal_peak_bytes_mean", "peak WAL", "WAL", NumberText.Bytes),
        new(CostKind.SentBytes, "transferred_bytes_mean", "data sent", "traffic", NumberText.Bytes),
        new(CostKind.RecoveryS, "slowest_s_mean", "slowest recovery", "recovery time", NumberText.CountedDuration),
        new(CostKind.NotRecovered, "not_recovered_share", "not recovered", "failed recoveries", NumberText.Percent),
    ];

    private readonly List<LimitEffect> _effects = [.. effects.OrderByDescending(ShareOf)];

    /// <summary>What the limits save, the price that they have in common, and which only do harm.</summary>
    internal string Title
    {
        get
        {
            var saving = _effects.FindAll(effect => effect.Costs.Exists(cost => cost.Impact == Impact.Better));
            var rest = _effects.FindAll(effect => OnlyHarms(effect) && !IsBackstop(effect)) switch
            {
                var harmful when harmful.Count == 0 || saving.Count == 0 => "",
                [var only] when VerdictOn(only).Advice == LimitAdvice.Raise => $"; the {NounOf(only)} is too low",
                [var only] => $"; the {NounOf(only)} only hurts",
                var harmful => $"; {InWords(harmful.Count)} other limits only hurt",
            };
            return _effects.Count == 1 ? $"Where it applies,\u00a0{Savings(saving)}" : DisplayText.Capital(Savings(saving) + rest);
        }
    }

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
                yield return "If both are grey, the scenarios disagree.";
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

            if (_effects.Exists(effect => effect.Limit == V2Limit.FullDevice))
            {
                yield return $"*\u00a0Both bars are without {study.Version.Label}'s retention limit.";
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
            columns.Add(cost.Name, cost.Heading, effect => CellOf(effect[cost.Kind], cost.Format));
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
            { "scenarios", null, effect => EstimateCell.Count(effect.Studied) },
            { "affected", null, effect => EstimateCell.Count(effect.Affected) },
            { "advice", null, ColumnRole.Remark, effect => EstimateCell.Of(Spelling.Of(VerdictOn(effect).Advice)) },
        };
        void AddBoth(string name, CostKind kind, Func<MeanCost, double> valueOf)
        {
            columns.Add($"{name}_with", null, effect => new("", valueOf(effect[kind].With)));
            columns.Add($"{name}_without", null, effect => new("", valueOf(effect[kind].Without)));
        }

        Array.ForEach(_costs, cost => AddBoth(cost.Name, cost.Kind, side => side.IsEndless ? double.NaN : side.Mean));
        AddBoth("endless_stop_share", CostKind.WithoutWritesS, side => side.EndlessShare);
        AddBoth("endless_traffic_share", CostKind.SentBytes, side => side.EndlessShare);
        columns.Add("changes_with", null, ColumnRole.Remark, effect => Spelled(LimitEffects.SidesOf(effect.Limit).With));
        columns.Add("changes_without", null, ColumnRole.Remark, effect => Spelled(LimitEffects.SidesOf(effect.Limit).Without));
        return columns.Of(_effects, _ => null).ToReport(Name, "What each limit does") with { IsFileOnly = true, IsFolded = true };
    }

    private static double ShareOf(LimitEffect effect) => (double)effect.Affected / effect.Studied;

    private static string InWords(int count) => count < _numbers.Length ? _numbers[count] : $"{count}";

    private static bool IsLeftOut(PairedCost cost) => double.IsNaN(cost.With.Mean) && !cost.With.IsEndless;

    /// <summary>A lower mean is no gain if only a few scenarios make it, but the title must not deny it either.</summary>
    private static bool OnlyHarms(LimitEffect effect) => effect.Costs.Exists(cost => cost.Impact == Impact.Worse)
        && !effect.Costs.Exists(cost => cost.Impact == Impact.Better || (cost.Impact == Impact.Unclear && IsLower(cost)));

    private static bool IsLower(PairedCost cost) => cost.With.Mean < cost.Without.Mean;

    private static string NounOf(LimitEffect effect) => effect.Limit switch
    {
        var limit when limit == V2Limit.Retention => "cap on WAL",
        var limit when limit == V2Limit.Grant => "rule that a copy must fit",
        var limit when limit == V2Limit.FullDevice => "rule for a full device",
        var limit => limit.Label,
    };

    private static EstimateCell CellOf(PairedCost cost, Func<double, string> format)
    {
        EstimateCell Side(MeanCost side) => side switch
        {
            { EndlessShare: >= _mostlyEndless } => new("no end", double.PositiveInfinity),
            { IsEndless: true } => new($"no end in {NumberText.Percent(side.EndlessShare)}", double.PositiveInfinity),
            _ => EstimateCell.Of(side.Mean, format),
        };
        if (IsLeftOut(cost) || cost.Impact == Impact.Similar)
        {
            return new(IsLeftOut(cost) ? "–" : "similar");
        }

        return Side(cost.With) with { Baseline = Side(cost.Without), Impact = cost.Impact };
    }

    private LimitFinding VerdictOn(LimitEffect effect) => verdicts.Find(verdict => verdict.Limit == effect.Limit)!;

    /// <summary>The reservation time ends a replay that hangs, which most sweeps never draw.</summary>
    private bool IsBackstop(LimitEffect effect) =>
        effect.Limit.Setting == RecoveryParameters.ReservationTtl && VerdictOn(effect).Advice == LimitAdvice.Keep;

    private EstimateCell VerdictCell(LimitEffect effect)
    {
        if (IsBackstop(effect))
        {
            return new("keep, in case") { Note = "a replay hangs" };
        }

        // A stop without an end can be too rare for its column.
        var stops = effect[CostKind.WithoutWritesS];
        var blocksWrites = VerdictOn(effect).Advice == LimitAdvice.TradeOff && stops.With.EndlessShare > stops.Without.EndlessShare;
        return new(LimitText.Advice(VerdictOn(effect))) { Note = blocksWrites ? "can block writes" : null };
    }

    private string Savings(List<LimitEffect> saving)
    {
        var named = saving.Count > 0 ? saving : _effects;
        var owner = $"{study.Version.Label}'s";
        var (subject, s) = named is [var only] ? ($"{owner} {NounOf(only)}", "s") : ($"{InWords(named.Count)} of {owner} limits", "");
        var nouns = _costs.Where(cost => saving.Exists(effect => effect[cost.Kind].Impact == Impact.Better)).Select(cost => cost.Noun);
        var gain = saving.Count == 0 ? $"bring{s} no clear gain" : $"cut{s} {DisplayText.Listed(nouns)}";
        gain = named.Count > 1 ? gain.Replace(" and ", " or ", StringComparison.Ordinal) : gain;

        // A title breaks after a comma if it can, which would tear the list apart.
        gain = gain.Replace(", ", ",\u00a0", StringComparison.Ordinal);
        bool AllCost(CostKind kind) => named.TrueForAll(effect => effect[kind].Impact == Impact.Worse);
        var but = saving.Count > 0 ? "but" : "and";
        if (AllCost(CostKind.NotRecovered))
        {
            return $"{subject} {gain}, {but} strand{s} replicas";
        }

        if (2 * named.Count(effect => effect[CostKind.NotRecovered].Impact == Impact.Worse) > named.Count)
        {
            return $"{subject} {gain}, {but} most strand replicas";
        }

        return AllCost(CostKind.RecoveryS) ? $"{subject} {gain}, {but} slow{s} recovery" : $"{subject} {gain}";
    }

    /// <summary>A limit with its value, and below it the alternative.</summary>
    private EstimateCell LabelOf(V2Limit limit)
    {
        var spec = limit.Setting is null ? null : study.Config.Specs.For(study.Version)[limit.Setting];
        string Text(double number) => LimitText.ValueOf(new(limit.Setting!, number));
        var value = spec switch
        {
            ConstantSpec constant => $": {Text(constant.Value)}",
            ChoiceSpec choice => $": {Text(choice.Values.Min())}–{Text(choice.Values.Max())}",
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
            _ => DisplayText.Capital(limit.Label) + value,
        };
        return new(label) { Note = $"or {alternative}" };
    }

    /// <summary>A column, with its name in the file and its noun in the title.</summary>
    private sealed record Cost(CostKind Kind, string Name, string Heading, string Noun, Func<double, string> Format);
}
