using WalSweep.Sweep.Scenarios;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Checking;

/// <summary>
/// Moves a cluster from the middle of a config. A value that the config fixes stays, a range is kept to, and a default is free.
/// </summary>
internal sealed class ClusterFitting(SpaceSpecs config, List<Variant> variants)
{
    /// <summary>How near a value must be to its target. Values are rounded to two digits.</summary>
    private const double _nearEnough = 1.1;

    /// <summary>What a random cluster varies if the config leaves it out, as multiples of the default.</summary>
    private static readonly (ParameterDefinition Parameter, double Least, double Most)[] _free =
    [
        (WriteRate, 0.05, 30), (CatchupRate, 0.25, 10), (Latency, 0.05, 10), (Fsync, 0.05, 20), (RetentionBytes, 1.0 / 16, 64),
        (VolumeBytes, 0.01, 30), (RebuildRate, 0.25, 8), (ControlCycle, 0.05, 4),
    ];

    private SpaceSpecs _specs = new(ParameterSpace.All.Where(one => config[one] != one.Default)
        .ToDictionary(one => one, one => OneCluster.Middle(config[one], one.Unit)));

    public double WriteBytesPerS => this[WriteRate] * this[EntryBytes];

    public double this[ParameterDefinition parameter] => _specs.Support(parameter).Min;

    /// <summary>Takes the value nearest to a target that the config allows, and that leaves the cluster valid.</summary>
    public ClusterFitting SetNear(ParameterDefinition parameter, double target)
    {
        const int MostHalvings = 8;
        var (valid, invalid) = (this[parameter], target);
        if (valid == target || TryTake(_specs.With(parameter, SpecNear(parameter, target))))
        {
            return this;
        }

        for (var halving = 0; halving < MostHalvings && double.IsFinite(valid + invalid); halving++)
        {
            var between = valid * invalid > 0 ? Math.Sqrt(valid * invalid) : (valid + invalid) / 2;
            (valid, invalid) = TryTake(_specs.With(parameter, SpecNear(parameter, between))) ? (between, invalid) : (valid, between);
        }

        return this;
    }

    /// <summary>If the first parameter cannot go far enough, the second goes the other way.</summary>
    public ClusterFitting Ratio(ParameterDefinition parameter, double times, ParameterDefinition of)
    {
        SetNear(parameter, times * this[of]);
        var miss = this[parameter] / (times * this[of]);
        var isTied = _specs[parameter] is RelativeSpec multiple && multiple.BaseParameter == of;
        return isTied || miss is > 1 / _nearEnough and < _nearEnough ? this : SetNear(of, this[parameter] / times);
    }

    /// <summary>Lets clients write for at least so long without a commit.</summary>
    public void AllowInFlight(double seconds)
    {
        if (Resolve(_specs).InflightEntries < seconds * this[WriteRate])
        {
            SetNear(InflightEntries, seconds * this[WriteRate]);
        }
    }

    /// <summary>Makes a copy so long that its WAL is a multiple of the device.</summary>
    public void Overflow(double times)
    {
        double Shortfall() => times * this[WalCapacityBytes] / (WriteBytesPerS * this[VolumeBytes] / this[RebuildRate]);

        // A config with hardly any writes must not be judged on a petabyte volume with a WAL device of megabytes.
        double FactorFor(ParameterDefinition parameter, double mostIfFree) =>
            IsFree(parameter) ? Math.Min(Shortfall(), mostIfFree) : Shortfall();

        SetNear(VolumeBytes, this[VolumeBytes] * FactorFor(VolumeBytes, 1000));
        foreach (var parameter in (ParameterDefinition[])[WalCapacityBytes, RebuildRate])
        {
            if (Shortfall() > _nearEnough)
            {
                SetNear(parameter, this[parameter] / FactorFor(parameter, 16));
            }
        }

        if (Shortfall() > _nearEnough)
        {
            SetNear(WriteRate, Math.Min(this[WriteRate] * Shortfall(), FastestWritesPerS(_specs)));
        }
    }

    /// <summary>Draws every range, and the free parameters. It stays in the middle if no valid cluster comes up.</summary>
    public void Scatter(ref Dice dice)
    {
        const int MostTries = 20;
        for (var tries = 0; tries < MostTries; tries++)
        {
            var values = new Dictionary<ParameterDefinition, ParameterSpec>();
            foreach (var parameter in ParameterSpace.All.Where(one => one.Field is not null && !IsFree(one)))
            {
                values[parameter] = Drawn(config[parameter], parameter.Unit, ref dice);
            }

            var specs = _specs.With(values);
            foreach (var (parameter, least, most) in _free.Where(one => IsFree(one.Parameter)))
            {
                var value = specs.Support(parameter).Min * dice.LogUniform(least, most);
                value = parameter == WriteRate ? Math.Min(value, FastestWritesPerS(specs)) : value;
                specs = specs.With(parameter, SpecNear(parameter, value));
            }

            if (TryTake(specs))
            {
                if (this[ExtentFraction] > 0 && IsFree(InflightEntries))
                {
                    // Only a long uncommitted tail can lose its payloads before any replica has them.
                    AllowInFlight(dice.LogUniform(0.1, 100));
                }

                return;
            }
        }
    }

    public Example ToScenario()
    {
        var parameters = Resolve(_specs);
        var scenario = Example.Of(new Scenario(in parameters, []), _specs) with
        {
            Variants = [.. variants.Select(variant => Example.Fixed(variant, Resolve(_specs.For(variant)), _specs))],
        };
        scenario = scenario with { Values = scenario.Values.Remove(ScriptParameters.ControlPhase) };

        // Each step may wait for a full WAL device and a copy, and a rebuild may be repeated.
        var longS = 20 * ((this[WalCapacityBytes] / WriteBytesPerS) + (this[VolumeBytes] / this[RebuildRate]));
        var horizonS = Math.Clamp(Math.Ceiling(longS / Units.Day) * Units.Day, 30 * Units.Day, Horizon.Max);
        return _specs[Horizon] is AutoSpec ? scenario.With(Horizon, horizonS) : scenario;
    }

    private static ScenarioParameters Resolve(SpaceSpecs specs) => ScriptParameters.Resolve(specs, default, controlPhaseS: 0, []);

    private static ConstantSpec Nearest(DrawnSpec drawn, double target, UnitKind unit)
    {
        var listed = (drawn as ChoiceSpec)?.Values ?? (drawn as EmpiricalSpec)?.Values;
        return new(listed?.MinBy(value => Math.Max(value, target) / Math.Min(value, target))
            ?? Math.Clamp(OneCluster.Rounded(target, unit), drawn.Distribution.Min, drawn.Distribution.Max));
    }

    private static ParameterSpec Drawn(ParameterSpec spec, UnitKind unit, ref Dice dice) => spec switch
    {
        RelativeSpec multiple => new RelativeSpec(multiple.BaseParameter, Drawn(multiple.Ratio, UnitKind.Ratio, ref dice)),
        FamilySpec range => Nearest(range, range.Distribution.Sample(dice.Uniform()), unit),
        DrawnSpec listed => new ConstantSpec(listed.Distribution.Sample(dice.Uniform())),
        _ => spec,
    };

    /// <summary>No protocol recovers if writes outrun the replay. Only the config itself may ask for such a cluster.</summary>
    private double FastestWritesPerS(SpaceSpecs specs) =>
        IsFree(WriteRate) && specs[CatchupRate] is ConstantSpec replay ? replay.Value / 1.5 : double.PositiveInfinity;

    private bool IsFree(ParameterDefinition parameter) => config[parameter] == parameter.Default;

    private ParameterSpec SpecNear(ParameterDefinition parameter, double target) => config[parameter] switch
    {
        _ when IsFree(parameter) => new ConstantSpec(Math.Clamp(OneCluster.Rounded(target, parameter.Unit), parameter.Min, parameter.Max)),
        DrawnSpec drawn => Nearest(drawn, target, parameter.Unit),
        RelativeSpec { Ratio: DrawnSpec drawn, BaseParameter: var of } =>
            new RelativeSpec(of, Nearest(drawn, target / this[of], UnitKind.Ratio)),
        _ => _specs[parameter],
    };

    private bool TryTake(SpaceSpecs changed)
    {
        var isValid = variants.Select(changed.For).Prepend(changed).All(own => SpaceRules.Check(own).Count == 0);
        _specs = isValid ? changed : _specs;
        return isValid;
    }
}
