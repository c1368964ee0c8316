using WalSweep.Analysis.Settings;

namespace WalSweep.Tests.Analysis.Settings;

/// <summary>Checks the answers in docs/questions.md on fewer, different scenarios. They must not depend on the sample.</summary>
public sealed class QuestionTests
{
    private const double _gib = 1L << 30;
    private const double _mib = 1L << 20;
    private const double _minute = 60;

    [Fact]
    public void Kept_WAL_saves_minutes_for_large_volumes_and_nothing_for_small_ones()
    {
        var study = Ask("retention");
        Assert.InRange(Of(study, RecoveryParameters.VolumeBytes, 1 * _gib, VolumeParameters.RetentionBytes, _gib).SlowerS, -2, 0);
        Assert.True(
            Of(study, RecoveryParameters.VolumeBytes, 100 * _gib, VolumeParameters.RetentionBytes, _gib).SlowerIntervalS.High < -_minute);
    }

    [Fact]
    public void With_kept_WAL_small_volumes_often_recover_only_slightly_sooner()
    {
        var study = Ask("retention");
        var small = Of(study, RecoveryParameters.VolumeBytes, 1 * _gib, VolumeParameters.RetentionBytes, _gib);
        var large = Of(study, RecoveryParameters.VolumeBytes, 100 * _gib, VolumeParameters.RetentionBytes, _gib);
        Assert.True(small.HowOftenClearly.Sooner < small.HowOften.Sooner - 0.05, $"{small.HowOftenClearly} of {small.HowOften}");
        Assert.InRange(large.HowOftenClearly.Sooner, 0.1, large.HowOften.Sooner);
        Assert.Equal(0, large.HowOftenClearly.Later);
    }

    [Fact]
    public void Pinning_WAL_blocks_writes_under_V15_only_beyond_a_threshold_and_never_under_V2()
    {
        var study = Ask("pin");
        double BlockedS(ProtocolVersion version, double mib) =>
            Assert.Single(study.Results, result => result.Version == version && result.Values[0] == mib * _mib).BlockedS;
        Assert.Equal(0, BlockedS(ProtocolVersion.V15, 44));
        Assert.InRange(BlockedS(ProtocolVersion.V15, 57), 1, 30);
        Assert.True(BlockedS(ProtocolVersion.V15, 58) > _minute);
        Assert.InRange(BlockedS(ProtocolVersion.V2, 64), 0, 0.01);
        var advice = SettingAdvice.For(study).First();
        MessageAssert.InOrder(advice, "For V1.5", "blocks writes for less time than with 58", "but recovers more slowly (");
    }

    [Fact]
    public void Probing_every_5_s_saves_seconds_whatever_the_volume()
    {
        var study = Ask("probing");
        foreach (var gib in (double[])[1, 100])
        {
            var often = Of(study, RecoveryParameters.VolumeBytes, gib * _gib, RecoveryParameters.ReconnectInterval, 5);
            var seldom = Of(study, RecoveryParameters.VolumeBytes, gib * _gib, RecoveryParameters.ReconnectInterval, 25);
            Assert.InRange(seldom.SlowerS - often.SlowerS, 3, 5);
        }
    }

    /// <summary>A catch-up is worth as much time as a copy takes: 2 s, 20 s and 200 s at 512 MiB/s.</summary>
    [Theory]
    [InlineData(1, 2)]
    [InlineData(10, 20)]
    [InlineData(100, 60)]
    public void A_catch_up_should_stop_when_a_copy_would_be_done(double gib, double expectedS)
    {
        var study = Ask("stop_catchup");
        Assert.Equal(expectedS, Same(study, RecoveryParameters.VolumeBytes, gib * _gib).MinBy(result => result.MeanRecoveryS)!.Values[0]);
    }

    [Fact]
    public void A_rebuild_takes_the_copy_time_plus_up_to_half_a_minute()
    {
        foreach (var result in Ask("rebuild_deadline").Results)
        {
            var copyS = result.Values[0] / (512 * _mib);
            Assert.InRange(result.LongRecoveryS - copyS, 8, 32);
        }
    }

    [Fact]
    public void Copying_only_changed_blocks_is_many_times_faster_for_large_volumes()
    {
        var study = Ask("changed_blocks");
        double MeanS(double gib, double fraction) =>
            Of(study, RecoveryParameters.VolumeBytes, gib * _gib, RecoveryParameters.ChangedFraction, fraction).MeanRecoveryS;
        Assert.InRange(MeanS(1, double.PositiveInfinity) - MeanS(1, 1), 0, 2);
        Assert.True(MeanS(100, double.PositiveInfinity) > 5 * MeanS(100, 1));
        Assert.True(MeanS(1024, double.PositiveInfinity) > 50 * MeanS(1024, 1));
    }

    [Fact]
    public void A_lower_write_share_recovers_more_replicas_and_blocks_more_writes()
    {
        var v22 = Ask("write_share").Results.Where(result => result.Version == ProtocolVersion.V22).ToArray();
        var (unlimited, never) = (v22[0], v22[^1]);
        Assert.Equal(0, unlimited.NotRecoveredShare);
        Assert.InRange(never.NotRecoveredShare, 0.015, 0.05);
        Assert.True(unlimited.BlockedS > never.BlockedS);
    }

    [Fact]
    public void A_replica_that_is_lost_in_its_second_outage_counts_as_not_recovered()
    {
        var config = ConfigReader.Parse("""
            { "name": "twice", "count": 200, "protocols": ["v2"],
              "parameters": { "volume_bytes": { "choice": ["1GiB", "10TiB"] } },
              "weather": { "outages": 2, "outage_gap": "1min", "outage": { "log_uniform": ["1s", "5min"] } } }
            """u8, "twice.json", ".");
        var large = SettingStudy.Run(config, "twice.json", threads: 1).Results[1];

        // The retention lasts 16 s, which half of the outages exceed, and the copy is refused.
        Assert.InRange(large.NotRecoveredShare, 0.65, 0.85);
    }

    [Fact]
    public void Only_V21_always_takes_the_faster_way()
    {
        var study = Ask("boundary");
        var picture = SettingStudyTable.Picture(study, FigureShape.Wide);
        Assert.Contains("V2.1 takes the slower way in 0 of", picture.Description, StringComparison.Ordinal);
        Assert.DoesNotContain("V2 takes the slower way in 0 of", picture.Description, StringComparison.Ordinal);
        Assert.DoesNotContain("V1.5 takes the slower way in 0 of", picture.Description, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("retention")]
    [InlineData("pin")]
    [InlineData("probing")]
    [InlineData("stop_catchup")]
    [InlineData("rebuild_deadline")]
    [InlineData("changed_blocks")]
    [InlineData("boundary")]
    [InlineData("write_share")]
    [Heavy]
    public void The_gallery_pictures_are_up_to_date(string question)
    {
        var path = Golden.PathOf($"configs/questions/{question}.json");
        var study = SettingStudy.Run(ConfigReader.Load(path), path, Environment.ProcessorCount);
        Golden.Check(
            $"docs/gallery/{question}.svg",
            Encoding.UTF8.GetString(SvgWriter.ToBytes(SettingStudyTable.Picture(study, FigureShape.Wide))));
    }

    /// <summary>Runs the question's config with another seed and at most a thousand scenarios.</summary>
    private static SettingStudy Ask(string question)
    {
        var folder = Directory.CreateTempSubdirectory("question").FullName;
        try
        {
            var path = Path.Combine(folder, "config.json");
            var text = Golden.Read($"configs/questions/{question}.json");
            File.WriteAllText(path, text.Replace("\"seed\": 1,", "\"seed\": 7,", StringComparison.Ordinal)
                .Replace("\"count\": 20000,", "\"count\": 1000,", StringComparison.Ordinal)
                .Replace("\"count\": 60000,", "\"count\": 1000,", StringComparison.Ordinal));
            return SettingStudy.Run(ConfigReader.Load(path), path, Environment.ProcessorCount);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static IEnumerable<SettingResult> Same(SettingStudy study, ParameterDefinition setting, double value)
    {
        var index = study.Settings.Index().Single(known => known.Item.Definition == setting).Index;
        return study.Results.Where(result => result.Values[index] == value);
    }

    private static SettingResult Of(SettingStudy study, ParameterDefinition one, double first, ParameterDefinition other, double second) =>
        Assert.Single(Same(study, one, first).Intersect(Same(study, other, second)));
}
