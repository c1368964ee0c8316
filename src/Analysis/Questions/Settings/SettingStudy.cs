using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Settings;

/// <summary>
/// Runs the same scenarios with every value of a config's choices. A sweep draws one value per scenario, so it needs far more scenarios
/// to tell values apart.
/// <para>The setting with the most values comes first. In the results it changes fastest, and the version slowest.</para>
/// </summary>
internal sealed record SettingStudy(SweepConfig Config, IReadOnlyList<ComparedSetting> Settings, IReadOnlyList<SettingResult> Results)
{
    internal const string NothingToCompare =
        "nothing to compare: give one of the parameters, or the length of an outage, a \"choice\" of several values";

    /// <summary>The most trials in memory at once, about 20 bytes each.</summary>
    private const long _mostTrials = 20_000_000;

    /// <summary>A longer table would be unreadable.</summary>
    private const int _mostCombinations = 10_000;

    /// <summary>The durability modes of its scenarios, in words.</summary>
    public string Modes => DisplayText.Listed(Config.Durability.Modes.Select(mode => Spelling.Of(mode)));

    public string Origin => $"{NumberText.Counted(Config.Count, "scenario")}, the same for each value; seed {Config.Seed}";

    /// <summary>The study as people see it, without the versions that its config hides.</summary>
    public SettingStudy WithoutHidden() =>
        new(Config.With(Config.Shown), Settings, [.. Results.Where(result => Config.Shown.Contains(result.Version))]);

    /// <summary>The variants that replace a compared setting with their own, and its key.</summary>
    public IEnumerable<(Variant Variant, string Key)> Unaffected =>
        from variant in Config.Protocols.OfType<Variant>()
        from setting in Settings
        where variant.Settings.ContainsKey(setting.Definition)
        select (variant, setting.Definition.Key);

    /// <summary>Results do not depend on the number of threads.</summary>
    /// <exception cref="ConfigException">The config offers no choice, or too many trials would be needed.</exception>
    public static SettingStudy Run(SweepConfig config, string path, int threads, CancellationToken stop = default)
    {
        List<ComparedSetting> settings = [.. ComparedSetting.FindAll(config.Specs)];
        if (settings.Count == 0)
        {
            throw Refusal(path, NothingToCompare);
        }

        var combinations = settings.Aggregate(1.0, (product, setting) => product * setting.Values.Count);
        if (combinations > _mostCombinations)
        {
            var sizes = string.Join(" × ", settings.Select(setting => setting.Values.Count));
            throw Refusal(
                path,
                $"the choices have {sizes} combinations, and each needs its own run: "
                    + $"at most {NumberText.Count(_mostCombinations)} can be compared");
        }

        var mostScenarios = _mostTrials / ((long)combinations * config.Protocols.Count);
        if (config.Count > mostScenarios)
        {
            throw Refusal(
                path,
                $"count: with {NumberText.Counted((long)combinations, "combination")} of choices, at most "
                    + $"{NumberText.Counted(mostScenarios, "scenario")} fit into memory");
        }

        var values = Enumerable.Range(0, (int)combinations).Select(combination => ValuesOf(settings, combination)).ToList();
        var results = InParallel.Within(threads, () => Simulate(config, settings, values, stop));

        // The first setting changes fastest, so each run of its values begins with their baseline.
        foreach (var (index, result) in results.Index())
        {
            var baseline = results[index - (index % settings[0].Values.Count)];
            result.Compare(baseline);
        }

        return new(config, settings, results);
    }

    private static SettingResult[] Simulate(
        SweepConfig config, List<ComparedSetting> settings, List<double[]> combinations, CancellationToken stop)
    {
        var sets = combinations.ConvertAll(values => ScenariosFor(values, config, settings));
        var experiments = config.Protocols.SelectMany(version => sets.Select(set => SettingResult.ExperimentFor(version, set))).ToList();
        var results = new ExperimentRunner(stop).SimulateAll(experiments);
        SettingResult Finish(int index) => new(combinations[index % combinations.Count], experiments[index], results[index], stop);
        return InParallel.Map([.. Enumerable.Range(0, results.Length)], Finish, stop);
    }

    private static ConfigException Refusal(string path, string problem) => new([new ConfigError(new TextPlace(path), "", problem)]);

    /// <summary>Reads the number of a combination as digits, one for each setting. The first setting has the lowest digit.</summary>
    private static double[] ValuesOf(List<ComparedSetting> settings, int combination)
    {
        var values = new double[settings.Count];
        var digitsLeft = combination;
        for (var index = 0; index < values.Length; index++)
        {
            var choices = settings[index].Values;
            values[index] = choices[digitsLeft % choices.Count];
            digitsLeft /= choices.Count;
        }

        return values;
    }

    /// <summary>
    /// The scenarios of a config with fixed values in place of its choices. Everything else is drawn as before, and a variant keeps its
    /// own settings.
    /// </summary>
    private static ScenarioSet ScenariosFor(double[] values, SweepConfig config, List<ComparedSetting> settings)
    {
        Dictionary<ParameterDefinition, ParameterSpec> fixedValues = [];
        foreach (var (setting, value) in settings.Zip(values))
        {
            fixedValues.Add(setting.Definition, new ConstantSpec(value));
        }

        return new(config.With(config.Specs.With(fixedValues), config.Durability), (int)config.Count);
    }
}

/// <summary>A parameter that a config offers a choice for, with its values in ascending order.</summary>
internal sealed record ComparedSetting(ParameterDefinition Definition, IReadOnlyList<double> Values)
{
    public string Name => Definition.Key.Replace("_bytes", "", StringComparison.Ordinal).Replace('_', ' ');

    internal string Text(double value) => SpecText.AsWritten(value, Definition.Unit);

    /// <summary>The choices among the parameters, plus the outage length. Other weather is drawn as in a sweep.</summary>
    internal static IEnumerable<ComparedSetting> FindAll(SpaceSpecs specs)
    {
        List<ComparedSetting> settings = [];
        foreach (var definition in ParameterSpace.All)
        {
            var canBeCompared = definition.Section == ParameterSection.Parameters || definition == WeatherParameters.Outage;
            if (canBeCompared && specs[definition] is ChoiceSpec { Values.Count: > 1 } choice)
            {
                settings.Add(new(definition, [.. choice.Values.Order()]));
            }
        }

        return settings.OrderByDescending(setting => setting.Values.Count);
    }
}
