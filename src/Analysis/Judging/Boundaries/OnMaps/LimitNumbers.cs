using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Space;
using static WalSweep.Analysis.Boundaries.LimitNumber;

namespace WalSweep.Analysis.Boundaries;

/// <summary>The numbers in the formulas of limits, as a sweep draws them.</summary>
internal sealed class LimitNumbers
{
    private static readonly (LimitNumber Number, ParameterDefinition Definition)[] _parameters =
    [
        (WriteRatePerS, VolumeParameters.WriteRate),
        (EntryBytes, VolumeParameters.EntryBytes),
        (BarrierEntries, VolumeParameters.BarrierEntries),
        (RetentionBytes, VolumeParameters.RetentionBytes),
        (WindowBytes, VolumeParameters.CheckpointWindow),
        (CapacityBytes, VolumeParameters.WalCapacityBytes),
        (RetentionTimeS, VolumeParameters.RetentionTime),
        (ReservationTtlS, RecoveryParameters.ReservationTtl),
        (ReservationBytes, RecoveryParameters.ReservationBytes),
        (MaxRounds, RecoveryParameters.MaxRounds),
        (MaxCatchupEntries, RecoveryParameters.MaxCatchupEntries),
        (MaxCatchupTimeS, RecoveryParameters.MaxCatchupTime),
    ];

    private readonly SpaceSpecs _specs;
    private readonly Spread[] _spreads = new Spread[Enum.GetValues<LimitNumber>().Length];

    internal LimitNumbers(SpaceSpecs specs)
    {
        _specs = specs;
        foreach (var (number, definition) in _parameters)
        {
            this[number] = SpreadOf(definition);
        }

        // If the catch-up rate is a multiple of the write rate, the multiple alone gives the load.
        if (specs[VolumeParameters.CatchupRate] is RelativeSpec multiple && multiple.BaseParameter == VolumeParameters.WriteRate)
        {
            CatchupIsMultiple = true;
            var (least, greatest) = SpaceSpecs.RatioSupport(multiple);
            this[Catchup] = new Spread(least, MiddleOf(multiple.Ratio), greatest);
        }
        else
        {
            this[Catchup] = SpreadOf(VolumeParameters.CatchupRate);
        }

        this[Load] = new Spread(double.NaN, double.NaN, double.NaN);

        var latency = SpreadOf(VolumeParameters.Latency);
        var fsync = SpreadOf(VolumeParameters.Fsync);
        this[RoundTripS] = Spread.Combine(latency, fsync, ScenarioParameters.RoundTripS);
        this[DelayS] = WaitForHandshake().Plus(this[RoundTripS]).Plus(latency);
        NoticedAfterS = SpreadOf(VolumeParameters.BarrierTimeout).High;
        LongestDelayS = NoticedAfterS + this[DelayS].High;
    }

    internal bool CatchupIsMultiple { get; }

    /// <summary>Whether the retention can be as large as the WAL device in any scenario.</summary>
    internal bool MayFillTheDevice => Math.Max(this[RetentionBytes].High, this[WindowBytes].High) >= this[CapacityBytes].Low;

    /// <summary>Outages longer than this are detected before they end.</summary>
    internal double NoticedAfterS { get; }

    /// <summary>The longest time from the end of an outage to the end of the handshake, including detection.</summary>
    internal double LongestDelayS { get; }

    private Spread this[LimitNumber number]
    {
        get => _spreads[(int)number];
        set => _spreads[(int)number] = value;
    }

    internal bool IsConstant(LimitNumber number) => this[number].Low.Equals(this[number].High);

    /// <summary>The number that an axis measures; null for any other axis.</summary>
    internal static LimitNumber? MeasuredBy(Axis axis)
    {
        if (axis.Column == MapPlan.LoadColumn)
        {
            return Load;
        }

        foreach (var (number, definition) in _parameters)
        {
            if (definition.Column == axis.Column)
            {
                return number;
            }
        }

        return null;
    }

    internal static string Text(LimitNumber number, double value)
    {
        var unit = Array.Find(_parameters, parameter => parameter.Number == number).Definition.Unit;
        return unit == UnitKind.Count ? NumberText.Count((long)value) : NumberText.Value(value, MapPlan.UnitOf(unit));
    }

    internal LimitValues Middle() => new([.. _spreads.Select(spread => spread.Middle)], CatchupIsMultiple);

    /// <summary>
    /// All combinations of some numbers' extremes, with the rest at their medians. A monotonic function has its extremes among these
    /// corners. The measured number is limited to a range.
    /// </summary>
    internal List<LimitValues> Corners(IReadOnlyList<LimitNumber> varied, LimitNumber? measured, (double Low, double High) range)
    {
        List<LimitValues> corners = [Middle()];
        foreach (var number in varied)
        {
            var (low, high) = number == measured ? range : (this[number].Low, this[number].High);
            List<LimitValues> extended = [];
            foreach (var corner in corners)
            {
                extended.Add(corner.With(number, low));
                if (!low.Equals(high))
                {
                    extended.Add(corner.With(number, high));
                }
            }

            corners = extended;
        }

        return corners;
    }

    /// <summary>
    /// The time from the end of an outage to the handshake. After a lost link, the next probe comes half an interval later on average.
    /// Under V2, a restarted process registers.
    /// </summary>
    private Spread WaitForHandshake()
    {
        var interval = SpreadOf(RecoveryParameters.ReconnectInterval);
        var restarts = SpreadOf(WeatherParameters.RestartProbability);
        var registration = SpreadOf(RecoveryParameters.RegistrationDelay);
        var restartShare = double.IsNaN(restarts.Middle) ? 0 : restarts.Middle;
        var meanS = ((1 - restartShare) * interval.Middle / 2) + (restartShare * registration.Middle);
        var longestS = restarts.High > 0 ? Math.Max(interval.High, registration.High) : interval.High;
        return new Spread(0, meanS, longestS);
    }

    private Spread SpreadOf(ParameterDefinition definition)
    {
        var (low, high) = _specs.Support(definition);
        return new Spread(low, MiddleOf(_specs[definition]), high);
    }

    private double MiddleOf(ParameterSpec spec) => spec switch
    {
        ConstantSpec constant => constant.Value,
        DrawnSpec drawn => drawn.Distribution.Sample(0.5),
        RelativeSpec relative => MiddleOf(_specs[relative.BaseParameter]) * MiddleOf(relative.Ratio),
        _ => double.NaN,
    };

    /// <summary>A number's range and median. The median is NaN if the number is derived from the scenario.</summary>
    private sealed record Spread(double Low, double Middle, double High)
    {
        /// <summary>The spread of a function that rises in both numbers.</summary>
        internal static Spread Combine(Spread first, Spread second, Func<double, double, double> rising) =>
            new(rising(first.Low, second.Low), rising(first.Middle, second.Middle), rising(first.High, second.High));

        internal Spread Plus(Spread other) => new(Low + other.Low, Middle + other.Middle, High + other.High);
    }
}

/// <summary>The numbers in limit formulas, in seconds, entries per second and bytes unless stated otherwise.</summary>
internal enum LimitNumber : byte
{
    WriteRatePerS, // w
    Catchup, // c, the catch-up rate, or its multiple of w if the configuration gives one
    Load, // ρ = w/c if an axis measures it; else NaN, and it follows from the two above
    RetentionBytes,
    WindowBytes, // what is always kept, up to the last checkpoint
    CapacityBytes,
    EntryBytes,
    ReservationTtlS,
    ReservationBytes,
    MaxRounds,
    MaxCatchupEntries,
    MaxCatchupTimeS,
    RetentionTimeS, // how long V1.5 keeps WAL for a silent replica
    BarrierEntries, // the smallest barrier
    RoundTripS, // from the primary to a replica's disk and back
    DelayS, // d, from the end of an outage to the end of the next handshake
}

/// <summary>One value for each <see cref="LimitNumber"/>.</summary>
internal sealed class LimitValues(double[] values, bool catchupIsMultiple)
{
    internal double this[LimitNumber number] => values[(int)number];

    /// <summary>ρ. Below 1 a catch-up gains on the writes.</summary>
    internal double Load
    {
        get
        {
            var onAxis = this[LimitNumber.Load];
            if (!double.IsNaN(onAxis))
            {
                return onAxis;
            }

            return catchupIsMultiple ? 1 / this[Catchup] : this[WriteRatePerS] / this[Catchup];
        }
    }

    /// <summary>ε, the remainder in entries that one barrier can finish.</summary>
    internal double Barrier => Math.Max(this[BarrierEntries], this[WriteRatePerS] * this[RoundTripS]);

    internal LimitValues With(LimitNumber number, double value)
    {
        double[] copy = [.. values];
        copy[(int)number] = value;
        return new LimitValues(copy, catchupIsMultiple);
    }
}
