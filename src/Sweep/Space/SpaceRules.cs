using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;
using static WalSweep.Sweep.Space.WeatherParameters;

namespace WalSweep.Sweep.Space;

/// <summary>
/// Checks that every scenario drawn from the specs passes <see cref="Scenario.Validate"/>. It checks the distributions' bounds, so no sweep
/// fails on a bad scenario after hours.
/// </summary>
internal sealed class SpaceRules(SpaceSpecs specs, IEnumerable<ParameterDefinition> unknown)
{
    private readonly HashSet<ParameterDefinition> _unsound = [.. unknown];
    private readonly List<RuleBreach> _breaches = [];

    /// <summary>Finds every breach, skipping rules about <paramref name="unknown"/> parameters, whose specs could not be read.</summary>
    public static IReadOnlyList<RuleBreach> Check(SpaceSpecs specs, params IEnumerable<ParameterDefinition> unknown)
    {
        var rules = new SpaceRules(specs, unknown);
        rules.CheckReferences();
        rules.CheckRanges();
        rules.CheckRelations();
        return rules._breaches;
    }

    /// <summary>
    /// Finds probable mistakes that can still be simulated. An impossible copy is one in a sweep, but a script may intend it.
    /// </summary>
    internal static IEnumerable<RuleBreach> Futile(SpaceSpecs specs, bool isSweep)
    {
        var rules = new SpaceRules(specs, []);
        return ((RuleBreach?[])[rules.FutileRetention(), isSweep ? rules.FutileCopies() : null]).OfType<RuleBreach>();
    }

    private RuleBreach? FutileRetention()
    {
        var (retention, window) = (RetentionBytes, CheckpointWindow);
        if (specs.HasAutoRetention || !CanExceed(window, retention))
        {
            return null;
        }

        var verb = Min(retention) == Max(retention) && Min(window) == Max(window) ? "is" : "can be";
        var found = $"{retention.Key} {verb} {UnitText.Bytes(Min(retention))} and {window.Key} {UnitText.Bytes(Max(window))}";
        return new($"{retention.Key} has no effect below {window.Key}, which is always kept; {found}", retention, window);
    }

    /// <summary>Warns if the WAL written during a copy overflows the device in every scenario.</summary>
    private RuleBreach? FutileCopies()
    {
        var (capacity, volume) = (WalCapacityBytes, VolumeBytes);
        if (Max(RecoveryParameters.RebuildTail) != (double)Engine.RebuildTail.Held || double.IsFinite(Min(ChangedFraction))
            || Max(Outages) == 0)
        {
            return null;
        }

        var copyS = Min(volume) / Max(RebuildRate);
        var writtenBytes = Min(WriteRate) * Min(EntryBytes) * copyS;
        if (writtenBytes <= Max(capacity))
        {
            return null;
        }

        var mostBytes = Max(WriteRate) * Max(EntryBytes) * (Max(volume) / Min(RebuildRate));
        var least = UnitText.Bytes(writtenBytes);
        var written = mostBytes > writtenBytes ? $"{least} to {UnitText.Bytes(mostBytes)}" : $"at least {least}";
        return new(
            $"{capacity.Key} is too small: while the volume is copied, {written} of WAL are written, found "
            + $"{UnitText.Bytes(Max(capacity))}; V2 never completes a copy, and V1 and V1.5 stop writes",
            capacity, volume);
    }

    private void CheckReferences()
    {
        foreach (var definition in ParameterSpace.All)
        {
            if (specs[definition] is RelativeSpec relative && ReferenceError(definition, relative.BaseParameter) is { } error)
            {
                Breach(error, definition);
            }
        }

        // One mistake, one message: a multiple of a refused multiple has no range to check.
        var refused = _breaches.Select(breach => breach.Concerned[0]).ToHashSet();
        var order = specs.EvaluationOrder(out var circular);
        foreach (var definition in order)
        {
            if (specs[definition] is RelativeSpec relative && refused.Contains(relative.BaseParameter))
            {
                refused.Add(definition);
            }
        }

        _unsound.UnionWith(refused);
        foreach (var definition in circular)
        {
            var target = ((RelativeSpec)specs[definition]).BaseParameter;
            Breach($"is a multiple of {target.Key}, which depends on itself; give one of them a value", definition);
        }
    }

    private string? ReferenceError(ParameterDefinition definition, ParameterDefinition target)
    {
        if (target.Unit != definition.Unit)
        {
            return $"cannot be a multiple of {target.Key}: expected {Units.Name(definition.Unit)}, but {target.Key} is "
                + $"{Units.Name(target.Unit)}";
        }

        return specs[target] switch
        {
            AutoSpec auto => $"cannot be a multiple of {target.Key}, which is \"{auto.Text}\" and computed last; give {target.Key} a value",
            ConstantSpec { Value: double.PositiveInfinity } =>
                $"cannot be a multiple of {target.Key}, which is \"none\"; give {target.Key} a value",
            ChoiceSpec choice when choice.Values.Contains(double.PositiveInfinity) =>
                $"cannot be a multiple of {target.Key}, which can be \"none\"; leave that out of the choice",
            _ => null,
        };
    }

    private void CheckRanges()
    {
        foreach (var definition in ParameterSpace.All)
        {
            if (!_unsound.Contains(definition) && RangeError(definition) is { } error)
            {
                Breach(error, definition);
            }
        }
    }

    private string? RangeError(ParameterDefinition definition)
    {
        var spec = specs[definition];
        if (spec is AutoSpec { Unit: { } unit, Times: < ClusterUnit.LeastTimes or > ClusterUnit.MostTimes } multiple)
        {
            var range = string.Create(CultureInfo.InvariantCulture, $"{ClusterUnit.LeastTimes} and {ClusterUnit.MostTimes}");
            return $"must lie between {range} × {unit.Name}, found {multiple.Text}";
        }

        if (spec is AutoSpec)
        {
            return definition.AutoMeaning is null ? $"cannot be \"auto\"; expected {Units.Describe(definition.Unit)}" : null;
        }

        var (min, max) = specs.Support(definition);
        if (spec is ConstantSpec or ChoiceSpec && double.IsPositiveInfinity(max))
        {
            // "none" is outside every range, so only a choice's other values are checked.
            double[] limits = [.. (spec as ChoiceSpec)?.Values.Where(double.IsFinite) ?? []];
            if (!definition.AllowsNone || limits.Length == 0)
            {
                return definition.AllowsNone ? null : $"cannot be \"none\"; expected {Units.Describe(definition.Unit)}";
            }

            max = limits.Max();
        }

        if (!(min >= definition.Min && max <= definition.Max))
        {
            return $"must lie between {Show(definition, definition.Min)} and {Show(definition, definition.Max)}, found "
                + $"{Span(definition, min, max)}";
        }

        var isWhole = !definition.IsWhole || spec is not ConstantSpec || min == Math.Floor(min);
        return isWhole ? null : $"expected {Units.Describe(definition.Unit)}, found {Show(definition, min)}";
    }

    private void CheckRelations()
    {
        RequireAtMost(SnapshotLag, CheckpointWindow);
        RequireAtMost(CheckpointWindow, WalCapacityBytes);
        Check([BarrierTimeout, Latency, Fsync], () =>
        {
            var (roundTripS, timeoutS) = (LongestRoundTripS(), Min(BarrierTimeout));
            return roundTripS < timeoutS ? null
                : $"barrier_timeout must exceed a round trip (2 × latency + fsync); barrier_timeout can be {Duration(timeoutS)} and a "
                    + $"round trip {Duration(roundTripS)}";
        });
        if (specs[InflightEntries] is not AutoSpec)
        {
            Check([InflightEntries, WriteRate, BurstFactor, BurstProbability, Latency, Fsync], () =>
            {
                var peakRatePerS = Max(WriteRate) * Math.Max(1, Max(BurstProbability) > 0 ? Max(BurstFactor) : 1);
                var needed = 2 * peakRatePerS * LongestRoundTripS();
                return Min(InflightEntries) >= needed ? null : string.Create(
                    CultureInfo.InvariantCulture,
                    $"inflight_entries must be at least 2 × peak write rate × (2 × latency + fsync), here {Math.Ceiling(needed)}, found "
                        + $"{Min(InflightEntries)}; leave it out to have it computed");
            });
        }

        if (specs[Horizon] is not AutoSpec)
        {
            Check([Horizon, .. WeatherParameters.All, VolumeParameters.Replicas], () =>
            {
                var (lastFaultS, horizonS) = (WeatherTimeline.LatestEndS(specs), Min(Horizon));
                return horizonS > lastFaultS ? null
                    : $"horizon must lie beyond the last fault, which can come at {Duration(lastFaultS)}, found {Duration(horizonS)}; "
                        + "leave it out to have it computed";
            });
        }
    }

    private void RequireAtMost(ParameterDefinition low, ParameterDefinition high) => Check([low, high], () =>
    {
        var varies = Min(low) < Max(low) || Min(high) < Max(high);
        var hint = varies ? $"; to tie them write \"{low.Key}\": {{\"of\": \"{high.Key}\", \"times\": 1}}" : "";
        return !CanExceed(low, high) ? null
            : $"{low.Key} must never exceed {high.Key}; {low.Key} can be {Show(low, Max(low))} and {high.Key} "
                + $"{Show(high, Min(high))}{hint}";
    });

    /// <summary>Whether low can exceed high in some scenario.</summary>
    private bool CanExceed(ParameterDefinition low, ParameterDefinition high)
    {
        var tied = (specs[low] is RelativeSpec lowSpec && lowSpec.BaseParameter == high && SpaceSpecs.RatioSupport(lowSpec).Max <= 1)
            || (specs[high] is RelativeSpec highSpec && highSpec.BaseParameter == low && SpaceSpecs.RatioSupport(highSpec).Min >= 1);
        return !tied && Max(low) > Min(high);
    }

    private double LongestRoundTripS() => ScenarioParameters.RoundTripS(Max(Latency), Max(Fsync));

    private double Min(ParameterDefinition definition) => specs.Support(definition).Min;

    private double Max(ParameterDefinition definition) => specs.Support(definition).Max;

    /// <summary>Hides the rounding errors of sums.</summary>
    private static string Duration(double seconds) =>
        Units.Format(double.Parse(seconds.ToString("G12", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture), UnitKind.Duration);

    private static string Span(ParameterDefinition definition, double min, double max) =>
        min == max ? Show(definition, min) : $"{Show(definition, min)} to {Show(definition, max)}";

    private static string Show(ParameterDefinition definition, double value) => Units.Format(value, definition.Unit);

    /// <summary>Skips a rule whose parameters already have an error: one mistake, one message.</summary>
    private void Check(ParameterDefinition[] concerned, Func<string?> findError)
    {
        if (!_unsound.Overlaps(concerned) && findError() is { } error)
        {
            Breach(error, concerned);
        }
    }

    private void Breach(string message, params ParameterDefinition[] concerned)
    {
        _breaches.Add(new(message, concerned));
        _unsound.Add(concerned[0]);
    }
}

/// <summary>A rule that some scenario could break, and the parameters involved, likeliest culprit first.</summary>
internal sealed record RuleBreach(string Message, params IReadOnlyList<ParameterDefinition> Concerned);
