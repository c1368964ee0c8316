using WalSweep.Analysis.Checking;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Checking;

/// <summary>A config that allows more clusters must not look safer.</summary>
public sealed class WideningTests(ITestOutputHelper log)
{
    private const int _configs = 200;

    private static readonly (string Key, double Least, double Most, string Unit)[] _parameters =
    [
        ("write_rate", 200, 15_000, "/s"), ("catchup_rate", 60_000, 300_000, "/s"), ("latency", 100, 8000, "us"), ("fsync", 50, 8000, "us"),
        ("retention_bytes", 32, 2048, "MiB"), ("volume_bytes", 5, 500, "GiB"), ("rebuild_rate", 100, 1000, "MiB/s"),
        ("wal_capacity_bytes", 32, 512, "GiB"), ("control_cycle", 4, 40, "s"), ("barrier_timeout", 150, 1500, "ms"),
    ];

    private static readonly string[] _designs =
    [
        "\"v1_5\"", "\"v2\"", "\"v2_3\"",
        """{ "name": "two", "of": "v1_5", "rules": { "promotion": "established", "epoch_on_restart": "v2" } }""",
    ];

    [Fact]
    [Heavy]
    [Sampled]
    public void Widening_hides_no_flaw_in_a_small_sample() =>
        Assert.All(Enumerable.Range(0, TestSample.Size(small: 2, full: 8)), seed => Assert.Null(HiddenBy(seed)));

    [Fact]
    [Nightly]
    public void Widening_a_range_or_leaving_a_value_open_rarely_hides_a_flaw()
    {
        var hidden = InParallel.Map([.. Enumerable.Range(0, _configs)], HiddenBy).OfType<string>().ToList();
        log.WriteLine($"{hidden.Count} of {_configs}");
        Assert.True(hidden.Count == 5, string.Join('\n', hidden));
        Assert.Contains($"{hidden.Count} of {_configs}", Golden.Read("docs/check.md"), StringComparison.Ordinal);
    }

    /// <summary>Null if the wider config breaks all that the narrow one breaks.</summary>
    private static string? HiddenBy(int seed)
    {
        var random = new Random(seed);
        var (narrow, wide, changed) = (new List<string>(), new List<string>(), random.Next(_parameters.Length));
        foreach (var (index, (key, least, most, unit)) in _parameters.Index())
        {
            var value = least * Math.Pow(most / least, random.NextDouble());
            string Text(double times) => FormattableString.Invariant($"\"{value * times:0}{unit}\"");
            string Range(double times) => $$""" "{{key}}": { "log_uniform": [{{Text(1 / times)}}, {{Text(times)}}] }""";
            string[][] forms = [[$"\"{key}\": {Text(1)}"], [Range(1.4)], [], [Range(3)]];
            var form = forms[random.Next(index == changed ? 2 : 3)];
            narrow.AddRange(form);
            wide.AddRange(index == changed ? forms[random.Next(2, 4)] : form);
        }

        var design = _designs[seed % _designs.Length];
        var broken = Check(design, narrow);
        Assert.NotEqual(0, broken.Broken);
        var hidden = Promises.In(broken.Broken & ~Check(design, wide).Broken).Select(one => CheckText.Cell(broken, one)).ToList();
        return hidden.Count == 0 ? null : $"seed {seed}, {_parameters[changed].Key}: {string.Join(' ', hidden)} {string.Join(',', wide)}";
    }

    private static VersionResult Check(string design, List<string> parameters)
    {
        var config = Configs.With($$""" "protocols": [{{design}}], "parameters": { {{string.Join(',', parameters)}} } """);
        var plan = CheckPlan.Of(config) with { Faults = 3 };
        return new SafetyJudge(plan, new() { MaxDegreeOfParallelism = 1 }).Run().Versions[0];
    }
}
