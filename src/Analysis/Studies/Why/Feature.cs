using WalSweep.Analysis.Counting;

namespace WalSweep.Analysis.Why;

/// <summary>A number of a scenario that a pattern can use.</summary>
/// <param name="Name">What it is, as the subject of a sentence.</param>
/// <param name="Unit">What it measures.</param>
/// <param name="Of">Its value in the scenario that a mixer simulated last; NaN if it has none.</param>
internal sealed record Feature(string Name, UnitKind Unit, Func<ScenarioMixer, WatchedTrial, double> Of)
{
    /// <summary>The key of the parameter that it shows, if any.</summary>
    public string? Key { get; init; }

    /// <summary>Whether it is the product or the quotient of two parameters.</summary>
    public bool IsPair { get; init; }

    /// <summary>Whether it grows with the writes that a replica has missed.</summary>
    public bool IsOfBacklog { get; private init; }

    /// <summary>For a ratio, the name of its denominator.</summary>
    public string? Whole { get; init; }

    /// <summary>Follows a value if <see cref="Unit"/> alone does not say what it measures.</summary>
    public string Suffix { get; init; } = "";

    /// <summary>For a flag, the wording of both values.</summary>
    private (string Yes, string No)? Words { get; init; }

    /// <summary>
    /// Ratios such as V2's boundaries, the weather, and all varying parameters. On a tie, a pattern uses the earlier feature.
    /// </summary>
    public static List<Feature> AllOf(SweepConfig config, ProtocolVersion version)
    {
        static BoundaryRatios Ratios(ScenarioMixer mixer, WatchedTrial trial) =>
            BoundaryRatios.Of(in mixer.Scenario.Parameters, trial.Outcome.BacklogEntries);
        static double Load(ScenarioMixer mixer) => mixer.Scenario.Parameters.WriteRatePerS / mixer.Scenario.Parameters.CatchupRatePerS;
        static double CopyS(ScenarioMixer mixer) => mixer.Scenario.Parameters.VolumeBytes / mixer.Scenario.Parameters.CopyBytesPerS;
        static double Sharing(ScenarioMixer mixer) => mixer.Weather.Correlated ? mixer.Scenario.Parameters.Replicas : 1;
        static double Peak(ScenarioMixer mixer) =>
            WeatherExtent.Of(mixer.Scenario.Timeline, mixer.Scenario.Parameters.WriteRatePerS).PeakFactor;
        return
        [
            Ratio("the backlog", "the retention", (mixer, trial) => Ratios(mixer, trial).Retention) with { IsOfBacklog = true },
            Ratio("the write rate", "the catch-up rate", (mixer, _) => Load(mixer)),
            Ratio("the replay time", "the reservation time", (mixer, trial) => Ratios(mixer, trial).ReservationTime) with
            { IsOfBacklog = true },
            Ratio("WAL written during a copy", "the device", (mixer, trial) => Ratios(mixer, trial).WalDevice),
            Ratio("the peak write rate", "the catch-up rate", (mixer, _) => Peak(mixer) * Load(mixer)),
            Ratio("the write rate", "a replica's share of the catch-up rate", (mixer, _) => Sharing(mixer) * Load(mixer)),
            Ratio("the replay time", "the time of a copy", (mixer, trial) => Ratios(mixer, trial).ReservationTime
                * mixer.Scenario.Parameters.ReservationTtlS / CopyS(mixer)) with
            { IsOfBacklog = true },
            Flag("all replicas fail", "only one replica fails", weather => weather.Correlated),
            Flag("there is a burst", "there is no burst", weather => weather.Burst),
            Flag("the replica restarts", "only its link fails", weather => weather.Restarted),
            Flag("an address changes", "no address changes", weather => weather.AddressChanged),
            Flag("there is a latency spike", "there is no latency spike", weather => weather.Spike),
            Flag("the control plane fails", "the control plane stays up", weather => weather.ControlOutage),
            Flag("a node is isolated", "no node is isolated", weather => weather.PrimaryIsolated),
            Flag("payloads are lost", "no payloads are lost", weather => weather.PayloadLost),
            Flag("there is more than one outage", "there is at most one outage", weather => weather.Outages > 1),
            Flag("a base is newer than it claims", "every base is sound", weather => weather.BaseNewer),
            new("a disk is lost", UnitKind.Count, (mixer, _) => (mixer.Circumstances.FaultKinds >> (int)FaultKind.DiskLoss) & 1)
            {
                Words = ("a disk is lost", "no disk is lost"),
            },
            .. config.Durability.IsDrawn ? config.Durability.Modes.Distinct().Select(Mode) : [],
            new("the first outage", UnitKind.Duration, (mixer, _) => mixer.Weather.FirstOutageS) { Key = WeatherParameters.Outage.Key },
            new("the number of outages", UnitKind.Count, (mixer, _) => mixer.Weather.Outages) { Key = WeatherParameters.Outages.Key },
            new("the number of node losses", UnitKind.Count, (mixer, _) => mixer.Weather.PrimaryLosses)
            {
                Key = WeatherParameters.PrimaryLosses.Key,
            },
            new("the backlog in entries", UnitKind.Count, (_, trial) => trial.Outcome.BacklogEntries) { IsOfBacklog = true },
            .. config.Specs.For(version).Varied.Select((parameter, index) =>
                new Feature(parameter.Key, parameter.Unit, (mixer, _) => mixer.Varied[index]) { Key = parameter.Key }),
        ];
    }

    /// <summary>Describes a lower bound, an upper bound, or both.</summary>
    public string Text(double? over, double? atMost)
    {
        string Limit(double value) =>
            Whole is null ? ValueText(value) + Suffix : value < 2 ? NumberText.ExactPercent(value) : $"{NumberText.Plain(value)} times";
        var last = atMost ?? over!.Value;
        var whole = Whole is null ? "" : last < 2 ? $" of {Whole}" : $" {Whole}";
        return Words is var (yes, no) ? (over is null ? no : yes)
            : over is { } least && atMost is not null ? $"{Name} is between {Limit(least)} and {Limit(last)}{whole}"
            : Whole is not null && last == 1 ? $"{Name} {(over is null ? "does not exceed" : "exceeds")} {Whole}"
            : $"{Name} is {(over is null ? "at most" : "over")} {Limit(last)}{whole}";
    }

    public string ValueText(double value) => Unit switch
    {
        UnitKind.Duration => NumberText.Duration(value),
        UnitKind.Size => NumberText.Bytes(value),
        UnitKind.ByteRate => $"{NumberText.Bytes(value)}/s",
        UnitKind.EntryRate => NumberText.Rate(value),
        UnitKind.Count => NumberText.Count((long)value),
        UnitKind.Ratio when value is >= 1000 and < 1e15 => NumberText.Count((long)value),
        _ => Units.Format(value, Unit),
    };

    private static Feature Ratio(string name, string whole, Func<ScenarioMixer, WatchedTrial, double> of) =>
        new(name, UnitKind.Ratio, of) { Whole = whole };

    private static Feature Flag(string yes, string no, Func<WeatherSummary, bool> isSo) =>
        new(yes, UnitKind.Count, (mixer, _) => isSo(mixer.Weather) ? 1 : 0) { Words = (yes, no) };

    private static Feature Mode(Durability mode) =>
        new(DurabilitySpec.Column, UnitKind.Count, (mixer, _) => mixer.Scenario.Parameters.Durability == mode ? 1 : 0)
        {
            Words = ($"durability is {Spelling.Of(mode)}", $"durability is not {Spelling.Of(mode)}"),
        };
}
