using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>V2's limits for a slide: each with its largest saving, its largest cost and its verdict.</summary>
internal sealed class LimitSummary
{
    /// <summary>A limit that affects a smaller share of the scenarios is only named, unless it should change.</summary>
    internal const double LeastShare = 0.005;

    private readonly LimitStudy _study;
    private readonly List<LimitLine> _rare;

    public LimitSummary(LimitStudy study, List<LimitFinding> verdicts, List<LimitEffect> effects)
    {
        _study = study;
        var lines = verdicts.ConvertAll(verdict => new LimitLine(study, verdict, effects.Find(effect => effect.Limit == verdict.Limit)));
        List<LimitLine> commonestFirst = [.. lines.OrderByDescending(line => line.Effect?.AffectedShare)];
        Rows = commonestFirst.FindAll(line => line.Finding.SettingChange is not null || line.Effect?.AffectedShare >= LeastShare);
        _rare = [.. commonestFirst.Except(Rows).Where(line => line.Effect is not null)];

        var most = effects.Max(effect => effect.Studied);
        var upTo = effects.Exists(effect => effect.Studied < most) ? "up to " : "";
        Sample = $"{study.Config.Name}: {upTo}{NumberText.Counted(most, "scenario")}.";
    }

    public string Owner => _study.Version.Label;

    public List<LimitLine> Rows { get; }

    public string Title => LimitTitle.Of(_study, Rows);

    /// <summary>Names the sweep, and says how many scenarios the numbers come from.</summary>
    public string Sample { get; }

    /// <summary>The lines below the rows.</summary>
    public IEnumerable<string> Notes
    {
        get
        {
            if (Rows.Count > 0)
            {
                yield return $"Grey is {Owner} without the limit, in the scenarios that the limit affects.";
            }

            if (_rare.Count > 0)
            {
                var named = _rare.Select(line => $"the {LimitTitle.NounOf(line)}\u00a0({line.Affects})");
                yield return $"Rarely reached here: {DisplayText.Listed(named)}.";
            }
        }
    }

    public string Origin
    {
        get
        {
            List<string> sentences = [Sample];
            if (Rows.Exists(row => row.Saving?.IsUnsteady == true || row.Cost?.IsUnsteady == true))
            {
                sentences.Add("Words stand for means that vary too much to draw.");
            }

            if (Rows.Exists(row => row.Finding.Limit == V2Limit.Retention && row.Effect is not null))
            {
                sentences.Add($"Without a retention, {Owner} keeps the WAL that a replica needs.");
            }

            if (Rows.Max(row => row.Effect?.FullDeviceShare) is { } share)
            {
                sentences.Add($"*\u00a0Without a retention. With one, the device fills in {NumberText.RarePercent(share)} of scenarios.");
            }

            return string.Join(' ', sentences);
        }
    }
}

/// <summary>One limit in words.</summary>
/// <param name="Study">The study that judged it.</param>
/// <param name="Finding">Its verdict.</param>
/// <param name="Effect">Null if it affects too few scenarios to measure. It may still matter once other limits change.</param>
internal sealed record LimitLine(LimitStudy Study, LimitFinding Finding, LimitEffect? Effect)
{
    public string Affects => Effect is null ? "–" : NumberText.RarePercent(Effect.AffectedShare);

    /// <summary>The largest clear one, if any.</summary>
    public PairedCost? Saving => Effect?.Largest(Impact.Better);

    public PairedCost? Cost => Effect?.Largest(Impact.Worse);

    /// <summary>Whether the verdict is against the limit as it is.</summary>
    public bool IsFaulty => Finding.SettingChange is not null || Finding.DoesHarm;

    /// <summary>The row's label gives the value that stays.</summary>
    public string Verdict => Finding.Advice switch
    {
        LimitAdvice.NotReached => "no verdict",
        LimitAdvice.Keep => "keep",
        _ => LimitText.Advice(Finding),
    };

    /// <summary>Explains a verdict that the row's numbers do not; otherwise null.</summary>
    public string? Reason
    {
        get
        {
            if (Effect is null)
            {
                return null;
            }

            // The reservation time ends a replay that hangs, which most sweeps never draw.
            var isKept = Finding.Advice == LimitAdvice.Keep;
            if (isKept && Finding.Limit == V2Limit.Expiry)
            {
                return "for hung replays";
            }

            // A number stays unless another value does clearly better over all scenarios.
            var costOutweighs = Cost is not null && (Saving is null || Cost.Factor > Saving.Factor);
            if (isKept && costOutweighs && Finding.Limit.Setting is not null)
            {
                return "no better value found";
            }

            // Limits hide each other, so one that costs nothing today may be the next to bind.
            if (Finding.SettingChange is not null && Cost is null && Study.SettingChanges.Count > 1)
            {
                return "with other changes";
            }

            if (Finding.Advice != LimitAdvice.TradeOff)
            {
                return null;
            }

            // A stop without an end can be too rare for its column, or need a failing primary.
            var stops = Effect[CostKind.WithoutWritesS];
            if (Finding.Stalls is not null || stops.With.EndlessShare > stops.Without.EndlessShare)
            {
                return "can block writes";
            }

            return Cost is null ? Finding.Costs.FirstOrDefault()?.More : null;
        }
    }

    /// <summary>The limit with its value, or with its range if that is asked for.</summary>
    public string Label(bool withRange)
    {
        var (limit, setting) = (Finding.Limit, Finding.Limit.Setting);
        string Text(double number) => LimitText.ValueOf(new(setting!, number));
        var value = (setting is null ? null : Study.Config.Specs.For(Study.Version)[setting]) switch
        {
            ConstantSpec constant => $": {Text(constant.Value)}",
            DrawnSpec { Distribution: var drawn } when withRange && double.IsFinite(drawn.Max) => $": {Text(drawn.Min)}–{Text(drawn.Max)}",
            _ => "",
        };
        return limit switch
        {
            _ when limit == V2Limit.FullDevice => "Give up on a full device*",
            _ when limit == V2Limit.Grant => "A copy's WAL must fit",
            _ when setting == RecoveryParameters.RebuildAttempts => $"Rebuild attempts{value}",
            _ => DisplayText.Capital(limit.Label) + value,
        };
    }
}
