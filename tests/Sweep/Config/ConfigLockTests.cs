using System.Security.Cryptography;
using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Space;

namespace WalSweep.Tests.Sweep.Config;

public class ConfigLockTests
{
    [Theory]
    [MemberData(nameof(Cultures.Names), MemberType = typeof(Cultures))]
    public void The_config_lock_matches_the_golden_file_in_every_culture(string culture) => Cultures.In(culture, () =>
    {
        var config = ConfigReader.Load(Golden.PathOf("tests/Sweep/Space/golden-fleet.json"));
        Golden.Check("tests/Sweep/Config/fleet.lock.golden.json", Encoding.UTF8.GetString(ConfigLock.Write(config)));
    });

    [Fact]
    [Heavy]
    [Sampled]
    public void Reading_a_lock_gives_the_same_sweep()
    {
        const int seed = 31;
        var random = new RandomConfig(seed);
        var read = 0;
        var count = TestSample.Size(small: 100, full: 400);
        for (var i = 0; i < count; i++)
        {
            var text = random.Next();
            if (Configs.ErrorsOf(text).Length > 0)
            {
                continue;
            }

            read++;
            var config = Configs.Parse(text);
            var locked = ConfigLock.Write(config);
            var again = ConfigReader.Parse(locked, "config.lock.json", ".");
            Assert.Equal(Encoding.UTF8.GetString(locked), Encoding.UTF8.GetString(ConfigLock.Write(again)));
            Assert.Equal(ConfigLock.Digest(config), ConfigLock.Digest(again));
            Assert.Empty(ConfigDifference.Between(config, again).Changes);
            Assert.Equal(config.CreateSource().Varied, again.CreateSource().Varied);
            var (scene, sceneAgain) = (new Scene(config), new Scene(again));
            scene.Draw(i);
            sceneAgain.Draw(i);
            Assert.Equal(scene.Describe(), sceneAgain.Describe());
        }

        Assert.InRange(read, TestSample.Size(small: 10, full: 100), count);
    }

    [Fact]
    public void The_lock_lists_every_parameter_in_ordinal_order()
    {
        var text = Encoding.UTF8.GetString(ConfigLock.Write(Configs.With("\"note\": \"ä\"")));
        Assert.All(ParameterSpace.All, definition => Assert.Contains($"\"{definition.Key}\": ", text, StringComparison.Ordinal));
        var keys = Regex.Matches(text, "^    \"(\\w+)\":", RegexOptions.Multiline).Select(match => match.Groups[1].Value).ToList();
        var parameters = ParameterSpace.All.Count(definition => definition.Section == ParameterSection.Parameters);
        Assert.Equal(ParameterSpace.All.Count, keys.Count);
        var sections = new[] { keys[..parameters], keys[parameters..] };
        Assert.All(sections, section => Assert.Equal(section.Order(StringComparer.Ordinal), section));
        Assert.DoesNotContain('\r', text);
    }

    [Fact]
    public void The_digest_changes_only_with_settings_that_affect_the_rows()
    {
        var digest = ConfigLock.Digest(Configs.Parse("{\"name\": \"a\", \"count\": 1}"));
        Assert.Matches("^[0-9a-f]{64}$", digest);
        Assert.Equal(digest, ConfigLock.Digest(Configs.Parse("{\"name\": \"b\", \"count\": 2, \"title\": \"t\", \"note\": \"n\"}")));
        Assert.Equal(digest,
            ConfigLock.Digest(Configs.With("\"parameters\": {\"latency\": \"1000us\"}, \"protocols\": [\"v2\", \"v1\", \"v1_5\"]")));
        foreach (var change in new[]
        {
            "\"seed\": 2", "\"durability\": \"sync_all\"", "\"rows\": {\"every\": 2}", "\"protocols\": [\"v1\"]",
            "\"weather\": {\"outage\": \"3s\"}",
        })
        {
            Assert.NotEqual(digest, ConfigLock.Digest(Configs.With(change)));
        }
    }

    private static string NewKeys =>
        string.Join('|', ParameterSpace.All.Where(definition => definition.IsNew).Select(definition => definition.Key));

    /// <summary>The other new parameters get the values that a lock without them has.</summary>
    private static string WithTail(string tail) => $$""" "parameters": { "rebuild_tail": "{{tail}}", "lease_renewal": "assumed" } """;

    /// <summary>The digest must match that of a release without the parameter.</summary>
    [Fact]
    public void A_new_parameter_at_its_default_does_not_change_the_digest()
    {
        static string Digest(SweepConfig config) =>
            ConfigLock.Digest(config, definition => definition.IsNew || definition == RecoveryParameters.PromotionHold);
        var config = Configs.With(WithTail("held"));
        var known = Encoding.UTF8.GetString(ConfigLock.Write(config)).Split('\n')
            .Where(line => !Regex.IsMatch(line, $"^  \"(name|title|note|count)\"|\"(promotion_hold|{NewKeys})\""));
        Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', known)))), Digest(config));

        var other = Configs.With("\"parameters\": {\"promotion_hold\": \"77s\"}");
        Assert.Equal(ConfigLock.Digest(other), Digest(other));
    }

    /// <summary>Sweeps that are older than this parameter must still resume.</summary>
    [Fact]
    public void A_held_rebuild_tail_changes_neither_digest_nor_metadata()
    {
        var (before, same, other) = (Configs.With("\"seed\": 1"), Configs.With(WithTail("held")), Configs.With(WithTail("rolling")));
        var text = string.Join('\n', Encoding.UTF8.GetString(ConfigLock.Write(before)).Split('\n')
            .Where(line => !Regex.IsMatch(line, $"^  \"(name|title|note|count)\"|\"({NewKeys})\"")));
        Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text))), ConfigLock.Digest(same));
        Assert.DoesNotContain(SweepMetadata.Settled(same), pair => pair.Key.EndsWith("rebuild_tail", StringComparison.Ordinal));

        Assert.Contains(new("walsweep.constant.rebuild_tail", "rolling"), SweepMetadata.Settled(other));
        Assert.Equal(["parameters.rebuild_tail was held and is now rolling"], ConfigDifference.Between(same, other).Changes);
        Assert.Equal(ConfigLock.Digest(other), ConfigLock.Digest(ConfigReader.Parse(ConfigLock.Write(other), "config.lock.json", ".")));
    }

    [Fact]
    public void A_config_difference_lists_each_change_and_keeps_the_count_separate()
    {
        var before = Configs.With("\"parameters\": {\"write_rate\": \"1k/s\"}");
        var after = ConfigReader.Parse(
            """
            {"name": "other", "title": "t", "note": "n", "count": 20, "seed": 7, "protocols": ["v2"], "durability": "sync_all",
              "rows": {"every": 3},
             "parameters": {"write_rate": {"uniform": ["1/s", "2k/s"]}, "catchup_rate": "9k/s"}, "weather": {"outages": 2}}
            """u8,
            "c.json",
            ".");
        var difference = ConfigDifference.Between(before, after);
        Assert.Equal(
            [
                "seed was 1 and is now 7",
                "protocols was v1, v1_5, v2 and is now v2",
                "durability was sync_quorum and is now sync_all",
                "rows was all and is now every 3",
                "parameters.write_rate was 1k/s and is now {\"uniform\":[\"1/s\",\"2000/s\"]}",
                "parameters.catchup_rate was {\"at_least\":\"5000/s\",\"of\":\"write_rate\",\"times\":5} and is now 9k/s",
                "weather.outages was 1 and is now 2",
            ],
            difference.Changes);
        Assert.Equal((10, 20), (difference.CountBefore, difference.CountAfter));
        Assert.Empty(ConfigDifference.Between(after, after).Changes);
        var drawn = Configs.With("\"durability\": {\"choice\": {\"values\": [\"sync_all\", \"best_effort\"], \"weights\": [2, 1]}}");
        Assert.Equal(
            ["durability was sync_quorum and is now {\"choice\":{\"values\":[\"sync_all\",\"best_effort\"],\"weights\":[2,1]}}"],
            ConfigDifference.Between(Configs.With("\"seed\": 1"), drawn).Changes);
    }
}
