using WalSweep.Analysis.Statistics;
using WalSweep.Sweep.Scenarios;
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

    /// <summary>
    /// How far <see cref="Overflow"/> may move parameters that the config leaves out. A config with hardly any writes must not be judged on
    /// a petabyte volume with a WAL device of megabytes.
    /// </summary>
    private const double _mostVolumeGrowth = 1000, _mostShrinkage = 16;

    /// <summary>No protocol recovers if writes outrun the replay. Only the config itself may ask for a lower ratio than this.</summary>
    private const double _leastReplayPerWrite = 1.5;

    /// <summary>The horizon allows so many waits for a full WAL device and a copy. Each step may need one, and rebuilds repeat.</summary>
    private const int _waitsInHorizon = 20;

    private const double _shortestHorizonS = 30 * Units.Day;

    /// <summary>What a random cluster varies if the config leaves it out, as multiples of the default.</summary>
    private static readonly (ParameterDefinition Parameter, double Least, double Most)[] _free =
    [
        (WriteRate, 0.05, 30), (CatchupRate, 0.25, 10), (Latency, 0.05, 10), (Fsync, 0.05, 20), (RetentionBytes, 1.0 / 16, 64),
        (VolumeBytes, 0.01, 30), (RebuildRate, 0.25, 8), (ControlCycle, 0.05, 4),
    ];

    private SpaceSpecs _specs = MiddleOf(config);

    public double WriteBytesPerS => this[WriteRate] * this[EntryBytes];

    public double this[ParameterDefinition parameter] => _specs.Support(parameter).Min;

    /// <summary>Takes the value nearest to a target that the config allows, and that leaves the cluster valid.</summary>
    public void SetNear(ParameterDefinition parameter, double target)
    {
        const int MostHalvings = 8;
        var valid = this[parameter];
        if (valid == target)
        {
            return;
        }

        var isTargetValid = TrySet(parameter, target);
        if (isTargetValid)
        {
            return;
        }

        static double? Between(double one, double other) =>
            !double.IsFinite(one + other) ? null : one * other > 0 ? Math.Sqrt(one * other) : (one + other) / 2;
        Bisection.Narrow(valid, target, value => TrySet(parameter, value), Between, MostHalvings);
    }

    /// <summary>Makes a parameter a multiple of another. If it cannot go far enough, the other goes the opposite way.</summary>
    public void SetRatio(ParameterDefinition parameter, double times, ParameterDefinition other)
    {
        SetNear(parameter, times * this[other]);
        var miss = this[parameter] / (times * this[other]);
        var isNear = miss is > 1 / _nearEnough and < _nearEnough;
        var followsOther = _specs[parameter] is RelativeSpec multiple && multiple.BaseParameter == other;
        if (!isNear && !followsOther)
        {
            SetNear(other, this[parameter] / times);
        }
    }

    /// <summary>Lets clients write for at least so long without a commit.</summary>
    public void AllowInFlight(double seconds)
    {
        var neededEntries = seconds * this[WriteRate];
        if (Resolve(_specs).InflightEntries < neededEntries)
        {
            SetNear(InflightEntries, neededEntries);
        }
    }

    /// <summary>Makes a copy so long that its WAL is a multiple of the device.</summary>
    public void Overflow(double times)
    {
        double WalOfCopyBytes() => WriteBytesPerS * this[VolumeBytes] / this[RebuildRate];
        double Shortfall() => times * this[WalCapacityBytes] / WalOfCopyBytes();
        double FactorFor(ParameterDefinition parameter, double mostIfFree) =>
            IsFree(parameter) ? Math.Min(Shortfall(), mostIfFree) : Shortfall();

        SetNear(VolumeBytes, this[VolumeBytes] * FactorFor(VolumeBytes, _mostVolumeGrowth));
        foreach (var parameter in (ParameterDefinition[])[WalCapacityBytes, RebuildRate])
        {
            if (Shortfall() > _nearEnough)
            {
                SetNear(parameter, this[parameter] / FactorFor(parameter, _mostShrinkage));
            }
        }

        if (Shortfall() > _nearEnough)
        {
            SetNear(WriteRate, Math.Min(this[WriteRate] * Shortfall(), FastestWritesPerS(_specs)));
        }
    }

    /// <summary>Draws every range, and the free parameters. The cluster stays in the middle if no draw is valid.</summary>
    public void Scatter(ref Dice dice)
    {
        const int MostTries = 20;
        for (var tries = 0; tries < MostTries; tries++)
        {
            var isValid = TryTake(DrawSpecs(ref dice));
            if (!isValid)
            {
                continue;
            }

            if (this[ExtentFraction] > 0 && IsFree(InflightEntries))
            {
                // Only a long uncommitted tail can lose its payloads before any replica has them.
                AllowInFlight(seconds: dice.LogUniform(0.1, 100));
            }

            return;
        }
    }

    public Example ToScenario()
    {
        var parameters = Resolve(_specs);
        var scenario = Example.FromScenario(new Scenario(in parameters, []), _specs);
        scenario = scenario with
        {
            Variants = [.. variants.Select(variant => Example.Fixed(variant, Resolve(_specs.For(variant)), _specs))],
            Values = scenario.Values.Remove(ScriptParameters.ControlPhase),
        };
        if (_specs[Horizon] is not AutoSpec)
        {
            return scenario;
        }

        var fillDeviceS = this[WalCapacityBytes] / WriteBytesPerS;
        var copyS = this[VolumeBytes] / this[RebuildRate];
        var days = Math.Ceiling(_waitsInHorizon * (fillDeviceS + copyS) / Units.Day);
        return scenario.With(Horizon, Math.Clamp(days * Units.Day, _shortestHorizonS, Horizon.Max));
    }

    private static SpaceSpecs MiddleOf(SpaceSpecs specs)
    {
        var given = ParameterSpace.All.Where(parameter => specs[parameter] != parameter.Default);
        return new(given.ToDictionary(parameter => parameter, parameter => OneCluster.Middle(specs[parameter], parameter.Unit)));
    }

    private static ScenarioParameters Resolve(SpaceSpecs specs) => ScriptParameters.Resolve(specs, default, controlPhaseS: 0, []);

    private static ConstantSpec Nearest(DrawnSpec drawn, double target, UnitKind unit)
    {
        var listed = (drawn as ChoiceSpec)?.Values ?? (drawn as EmpiricalSpec)?.Values;
        if (listed is not null)
        {
            return new(listed.MinBy(value => Math.Max(value, target) / Math.Min(value, target)));
        }

        return new(Math.Clamp(OneCluster.Rounded(target, unit), drawn.Distribution.Min, drawn.Distribution.Max));
    }

    private static ParameterSpec DrawSpec(ParameterSpec spec, UnitKind unit, ref Dice dice) => spec switch
    {
        RelativeSpec multiple => multiple.With(DrawSpec(multiple.Ratio, UnitKind.Ratio, ref dice)),
        FamilySpec range => Nearest(range, range.Distribution.Sample(dice.Uniform()), unit),
        DrawnSpec listed => new ConstantSpec(listed.Distribution.Sample(dice.Uniform())),
        _ => spec,
    };

    /// <summary>Draws the parameters that the config sets, and then the free ones. The result may be invalid.</summary>
    private SpaceSpecs DrawSpecs(ref Dice dice)
    {
        var values = new Dictionary<ParameterDefinition, ParameterSpec>();
        foreach (var parameter in ParameterSpace.All)
        {
            if (parameter.Field is not null && !IsFree(parameter))
            {
                values[parameter] = DrawSpec(config[parameter], parameter.Unit, ref dice);
            }
        }

        var specs = _specs.With(values);
        foreach (var (parameter, least, most) in _free)
        {
            if (!IsFree(parameter))
            {
                continue;
            }

            // The default replay has a least rate. The search leaves that out, so that quiet volumes get slow replays too.
            var usual = parameter == CatchupRate
                ? AutoRule.CatchupOfWriteRate * specs.Support(WriteRate).Min : specs.Support(parameter).Min;
            var value = usual * dice.LogUniform(least, most);
            if (parameter == WriteRate)
            {
                value = Math.Min(value, FastestWritesPerS(specs));
            }

            specs = specs.With(parameter, SpecNear(parameter, value));
        }

        return specs;
    }

    private double FastestWritesPerS(SpaceSpecs specs) =>
        IsFree(WriteRate) && specs[CatchupRate] is ConstantSpec replay ? replay.Value / _leastReplayPerWrite : double.PositiveInfinity;

    /// <summary>Whether the config leaves a parameter out, so that it may take any value.</summary>
    private bool IsFree(ParameterDefinition parameter) => config[parameter] == parameter.Default;

    /// <summary>The spec nearest to a target that the config allows.</summary>
    private ParameterSpec SpecNear(ParameterDefinition parameter, double target)
    {
        if (IsFree(parameter))
        {
            return new ConstantSpec(Math.Clamp(OneCluster.Rounded(target, parameter.Unit), parameter.Min, parameter.Max));
        }

        return config[parameter] switch
        {
            DrawnSpec drawn => Nearest(drawn, target, parameter.Unit),
            RelativeSpec { Ratio: DrawnSpec ratios } multiple =>
                multiple.With(Nearest(ratios, target / this[multiple.BaseParameter], UnitKind.Ratio)),
            _ => _specs[parameter],
        };
    }

    private bool TrySet(ParameterDefinition parameter, double target) => TryTake(_specs.With(parameter, SpecNear(parameter, target)));

    /// <summary>Takes the specs if they are valid, under every variant too.</summary>
    private bool TryTake(SpaceSpecs changed)
    {
        var allSpecs = variants.Select(changed.For).Prepend(changed);
        var isValid = allSpecs.All(specs => SpaceRules.Check(specs).Count == 0);
        if (isValid)
        {
            _specs = changed;
        }

        return isValid;
    }
}
