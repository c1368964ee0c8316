using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Studies;
using static WalSweep.Analysis.Trials.Margins;

namespace WalSweep.Questions.Alternatives;

/// <summary>A warning about defaults. <paramref name="Options"/> change them, and are empty if only the user knows the value.</summary>
internal sealed record DefaultNotice(string Text, string Purpose = "", params string[] Options)
{
    public string[] Lines => Options.Length == 0 ? [Text] : [Text, $"{Purpose}, add {string.Join(' ', Options)}"];

    /// <summary>A page can also come from <c>report</c>, which takes no settings.</summary>
    public string OnPage => Options.Length == 0 ? Text : $"{Text} {Purpose}, run the sweep with {string.Join(' ', Options)}";
}

/// <summary>Finds by experiment the defaults that decide a comparison, although the user has never seen them.</summary>
internal sealed class DecidingDefaults(SweepConfig sweep, ComparisonQuestion question, CancellationToken stop)
{
    /// <summary>Only large changes are named, so a small sample will do. A size is halved at most so often to make it valid.</summary>
    private const int _mostScenarios = 2_048, _mostHalvings = 12;

    /// <summary>Streaming is tried if at least this share does not recover. Less would not be worth a note.</summary>
    private const double _leastStrandedShare = 0.01;

    private static readonly Measure[] _shares = [Measure.Rebuilt, Measure.NotRecovered];
    private static readonly Measure[] _times = [Measure.MeanStall, Measure.MeanRecovery, Measure.RecoveryP99];

    private static readonly Lift _streaming = new(RecoveryParameters.RebuildTail, (double)RebuildTail.Streamed, "");
    private static readonly Lift _longLoss = new(WeatherParameters.PrimaryLoss, TimeSpan.SecondsPerHour, "");
    private static readonly Lift[] _timers = [.. Allowance.Timers.Where(IsSetByDefault).Select(Lift.Of)];

    private static readonly Lift[] _sizes =
    [
        new(VolumeParameters.WalCapacityBytes, VolumeParameters.WalCapacityBytes.Max, "your device's size"),
        new(VolumeParameters.RetentionBytes, VolumeParameters.RetentionBytes.Max, "the WAL that you keep"),
    ];

    public List<DefaultNotice> Find()
    {
        var rows = sweep.Protocols.SelectMany(version =>
            question.Combinations().Select(values => new ComparedRow(version, values, ExperimentResult.Empty, null, default)));
        var asGiven = Simulate([.. rows], []);
        var deciding = FindDeciding(asGiven);
        var timers = deciding.FindAll(found => _timers.Contains(found.Lift));
        var sizes = deciding.Except(timers).Select(found => OnSize(found.Lift));
        return [.. sizes, .. OnTimers(timers, asGiven), .. OnBudgets(asGiven), .. OnLostPrimary(asGiven), .. OnStreaming(asGiven)];
    }

    private static bool IsSetByDefault(Allowance allowance) =>
        allowance.IsSetIn(new(new Dictionary<ParameterDefinition, ParameterSpec>()));

    /// <summary>A mean that is left out counts as no change.</summary>
    private static bool DifferClearly(ComparedRow one, ComparedRow other)
    {
        static bool IsFarLonger(double timeS, double thanS) => timeS >= OfDefaults.Times * thanS && timeS - thanS >= OfDefaults.LeastS;
        static bool AreFarApart(double oneS, double otherS) => IsFarLonger(oneS, otherS) || IsFarLonger(otherS, oneS);
        return _shares.Any(share => Math.Abs(one[share] - other[share]) >= OfDefaults.Share)
            || _times.Any(time => AreFarApart(one[time], other[time]));
    }

    /// <summary>The versions in which a row changes clearly, or a default hides that one value recovers sooner than another.</summary>
    private static List<ProtocolVersion> ChangedVersions(List<ComparedRow> lifted, List<ComparedRow> withDefaults)
    {
        static double MeanS(ComparedRow row) => row[Measure.MeanRecovery];
        bool HidesLead(int row, int rival) => lifted[row].Version == lifted[rival].Version
            && MeanS(lifted[rival]) >= Math.Max(OfDefaults.TimesOfEdge * MeanS(lifted[row]), MeanS(lifted[row]) + OfDefaults.LeastS)
            && MeanS(withDefaults[rival]) <= LimitOf(MeanS(withDefaults[row]));
        var rows = Enumerable.Range(0, lifted.Count);
        var changed = rows.Where(row => DifferClearly(lifted[row], withDefaults[row]) || rows.Any(rival => HidesLead(row, rival)));
        return [.. changed.Select(row => lifted[row].Version).Distinct()];
    }

    /// <summary>An endless size would mislead, so this asks for the real one.</summary>
    private static DefaultNotice OnSize(Lift size) =>
        new($"{size.Parameter.Key} has its default of {size.DefaultText}, which decides this table. Set it to {size.Words}.");

    private IEnumerable<DefaultNotice> OnTimers(List<Found> timers, List<ComparedRow> rows)
    {
        var facts = string.Join(", and ", timers.Select(one => $"{one.Version.Label} {one.Lift.Words} after {one.Lift.DefaultText}"));

        // Lifting only one version's timer would favour that version.
        var origins = sweep.Protocols.Select(version => version.Origin).ToList();
        var hasBothVersions = origins.Contains(ProtocolVersion.V15) && origins.Contains(ProtocolVersion.V2);
        var lifted = hasBothVersions ? [.. _timers.Where(timer => CanTry(timer, rows))] : timers.ConvertAll(timer => timer.Lift);
        string[] options = [.. lifted.SelectMany(timer => timer.Options)];
        return timers.Count switch
        {
            0 => [],
            1 when lifted.Count > 1 => [new($"A default decides this table: {facts}.", "To lift both versions' timers", options)],
            1 => [new($"A default decides this table: {facts}.", "To lift it", options)],
            _ => [new($"Two defaults decide this table: {facts}.", "To lift them", options)],
        };
    }

    /// <summary>The defaults that change a row clearly if they are put back, while the others are lifted.</summary>
    private List<Found> FindDeciding(List<ComparedRow> asGiven)
    {
        // A size to which another is tied cannot take its largest value.
        Lift? LargestValid(Lift size) => Enumerable.Range(0, _mostHalvings)
            .Select(halvings => size with { Value = Math.ScaleB(size.Value, -halvings) }).FirstOrDefault(lift => CanTry(lift, asGiven));
        List<Lift> lifts = [.. _timers.Where(timer => CanTry(timer, asGiven)), .. _sizes.Select(LargestValid).OfType<Lift>()];
        if (lifts.Count == 0)
        {
            return [];
        }

        var lifted = Simulate(asGiven, lifts);
        var versions = ChangedVersions(lifted, asGiven);
        lifted.RemoveAll(row => !versions.Contains(row.Version));
        List<Found> deciding = [];
        bool Decides(Lift lift, List<Lift> others)
        {
            var changed = ChangedVersions(lifted, Simulate(lifted, others));
            deciding.AddRange(changed.Take(1).Select(version => new Found(lift, version)));
            return changed.Count > 0;
        }

        NeededChanges.Among(lifts, Decides);
        return deciding;
    }

    /// <summary>Budgets rarely decide, so each is tried only in the rows that it may have ended, or that often fail.</summary>
    private IEnumerable<DefaultNotice> OnBudgets(List<ComparedRow> asGiven)
    {
        foreach (var budget in Allowance.Budgets.Where(IsSetByDefault))
        {
            // A timer can hide a budget. And if the copy after an aborted replay fails, the row states the copy's reason.
            bool IsSuspect(ComparedRow row) => row.Result[Measure.NotRecovered] >= OfDefaults.Share
                || row.Result.CommonestReason == budget.Reason || row.Result.CommonestReason == Cause.ReservationExpired;
            var (suspects, lift) = (asGiven.FindAll(IsSuspect), Lift.Of(budget));
            List<Lift> timers = [.. _timers.Where(timer => CanTry(timer, suspects))];
            if (CanTry(lift, suspects) && FirstChanged(Simulate(suspects, timers), [.. timers, lift]) is { } version)
            {
                var text = $"By default, {version.Label} gives up after {lift.DefaultText} {lift.Words}. That decides this table.";
                yield return new(text, "To lift it", lift.Options);
            }
        }
    }

    /// <summary>The first version in which the lifts clearly change a row; null if they change none.</summary>
    private ProtocolVersion? FirstChanged(List<ComparedRow> rows, List<Lift> lifts) =>
        Simulate(rows, lifts).Where((row, index) => DifferClearly(row, rows[index])).FirstOrDefault()?.Version;

    /// <summary>People who let a primary fail usually mean that it stays away.</summary>
    private IEnumerable<DefaultNotice> OnLostPrimary(List<ComparedRow> asGiven)
    {
        var failing = asGiven.FindAll(row => FaultSwitches.WhyIdle(ConfigOf(row, []).Specs, _longLoss.Parameter) is null);
        if (CanTry(_longLoss, failing) && FirstChanged(failing, [_longLoss]) is not null)
        {
            var text = $"By default, a lost primary is back after {_longLoss.DefaultText}. That decides this table.";
            yield return new(text, "To keep it away for an hour", _longLoss.Options);
        }
    }

    private IEnumerable<DefaultNotice> OnStreaming(List<ComparedRow> asGiven)
    {
        static double Stranded(ComparedRow row) => row.Result[Measure.NotRecovered];
        var stranding = CanTry(_streaming, asGiven) ? asGiven.FindAll(row => Stranded(row) >= _leastStrandedShare) : [];
        var helped = Simulate(stranding, [_streaming])
            .Where((row, index) => OfDefaults.Times * Stranded(row) <= Stranded(stranding[index]));
        var versions = helped.Select(row => row.Version.Label).Distinct().ToList();
        if (versions.Count > 0)
        {
            var text = $"By default, the WAL that is written during a copy is held under {DisplayText.Listed(versions)}. "
                + "Streaming it lets more replicas recover.";
            yield return new(text, "To stream it", _streaming.Options);
        }
    }

    /// <summary>Whether a key has its default, is not compared, and can be lifted without making a row invalid.</summary>
    private bool CanTry(Lift lift, List<ComparedRow> rows) => ConfigLock.IsDefault(sweep.Specs, lift.Parameter)
        && question.Keys.All(key => key.Parameter != lift.Parameter)
        && rows.TrueForAll(row => SpaceRules.Check(ConfigOf(row, [lift]).Specs.For(row.Version)).Count == 0);

    private SweepConfig ConfigOf(ComparedRow row, List<Lift> lifts)
    {
        var lifted = lifts.Select(lift => new SettingChange(lift.Parameter, lift.Value));
        return Change.SetAll(sweep.With([row.Version]), row.Values.Concat(lifted));
    }

    private List<ComparedRow> Simulate(List<ComparedRow> rows, List<Lift> lifts)
    {
        var count = (int)Math.Min(sweep.Count, _mostScenarios);
        var configs = rows.ConvertAll(row => ConfigOf(row, lifts));
        var experiments = configs.ConvertAll(config => new Experiment(config.Protocols[0], new(config, count), ComparedColumn.OfTrials));
        var results = new Lab(stop).SimulateAll(experiments);
        return [.. rows.Select((row, index) => new ComparedRow(row.Version, row.Values, results[index], null, default))];
    }

    /// <summary><paramref name="Words"/> say what a timer does, what a size should be, or what a budget counts.</summary>
    private sealed record Lift(ParameterDefinition Parameter, double Value, string Words)
    {
        public static Lift Of(Allowance allowance) => new(allowance.Setting, double.PositiveInfinity, allowance.Words);

        public string DefaultText => Parameter == RecoveryParameters.ReservationTtl
            ? $"the time of a copy (at least {SpecText.AsWritten(AutoRule.LeastReservationS, Parameter.Unit)})"
            : SpecText.AsWritten(((ConstantSpec)Parameter.Default).Value, Parameter.Unit);

        public string[] Options => ["--set", $"{Parameter.Path}={Units.Format(Value, Parameter.Unit)}"];
    }

    /// <summary>A default, and the first version whose rows it decides.</summary>
    private sealed record Found(Lift Lift, ProtocolVersion Version);
}
