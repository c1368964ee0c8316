using WalSweep.Tests.Analysis.Counting;

namespace WalSweep.Tests.Analysis.Knobs;

public sealed class KnobPairTests
{
    private static readonly KnobPair _pair = KnobPair.Of(SyntheticSettings.Pair(), 1);

    [Fact]
    public void The_costs_of_a_setting_match_its_trials()
    {
        // The second retention with the third range of rounds has 1,600 trials. 2 in 16 rebuild needlessly, and 4 in 20 abort.
        var costs = _pair.At((1, 2));
        Assert.Equal((1600, 1600, 200, 320), (costs.Trials, costs.CaughtUp, costs.NeedlessRebuilds, costs.Aborted));
        Assert.Equal(3.0 * 64 * (1 << 20), costs.PinnedByteS);
        Assert.Equal((0.125, 0.2), (SettingCost.Needless.ValueIn(costs), SettingCost.Aborted.ValueIn(costs)));

        // Recoveries of 20 s to 26 s fall into the slots [20 s, 24 s) and [24 s, 28 s). Four in seven are in the first, so the median
        // is too.
        Assert.Equal((22.0, 20.0, 24.0), (costs.RecoveryS, costs.RecoveryBand.Low, costs.RecoveryBand.High));
    }

    [Fact]
    public void The_costs_of_one_knob_are_summed_over_all_other_knobs()
    {
        var knobs = KnobSettings.Of([SyntheticSettings.Pair()]);
        Assert.Equal(["retention_bytes", "max_rounds"], knobs.Select(settings => settings.Knob.Axis.Column));
        Assert.Equal(3 * SyntheticSettings.TrialsPerCell, knobs[0].Costs[1][2].Trials);
        Assert.Equal(4 * SyntheticSettings.TrialsPerCell, knobs[1].Costs[0][0].Trials);
        Assert.Equal((4 * SyntheticSettings.TrialsPerCell * (1 + 2 + 3 + 4) / 16) / 4, knobs[1].Costs[1][2].NeedlessRebuilds);
        Assert.Equal(knobs[0].Costs[1], KnobSettings.Of([SyntheticSettings.Single()]).Single().Costs[1]);
    }

    [Fact]
    public void The_efficient_settings_are_those_with_most_rounds()
    {
        // Fewer rounds mean more pinned WAL, aborts and rebuilds. More retention means less pinned WAL and more rebuilds.
        Assert.Equal([(3, 2), (2, 2), (1, 2), (0, 2)], _pair.Efficient);
        Assert.Equal(((1, 2), true, (2, 2), true),
            (_pair.Defaults!.Setting, _pair.Defaults.IsEfficient, _pair.Defaults.Instead!.Setting, _pair.Defaults.Instead.IsEfficient));
        Assert.True(_pair.IsEfficient((1, 2)));
        Assert.False(_pair.IsEfficient((1, 1)));
        Assert.Equal([(3, 2), (2, 2), (1, 2), (0, 2)], _pair.EdgeIn(SettingCost.Needless));
    }

    /// <summary>Compares with the definition: no other setting is at least as good in both costs and better in one.</summary>
    [Fact]
    public void The_edge_of_two_costs_is_their_Pareto_front()
    {
        (int X, int Y)[] settings = [.. from y in Enumerable.Range(0, 3) from x in Enumerable.Range(0, 4) select (x, y)];
        foreach (var cost in SettingCost.All.Skip(1))
        {
            (double Pinned, double Other) Of((int X, int Y) setting) => (_pair.At(setting).PinnedByteS, cost.ValueIn(_pair.At(setting)));
            bool IsBetter((double Pinned, double Other) one, (double Pinned, double Other) other) =>
                one.Pinned <= other.Pinned && one.Other <= other.Other && one != other;
            Assert.Equal(settings.Where(one => !settings.Any(other => IsBetter(Of(other), Of(one)))).OrderBy(setting => Of(setting).Pinned),
                _pair.EdgeIn(cost));
        }
    }

    [Fact]
    public void The_nearest_efficient_setting_is_suggested_as_the_alternative()
    {
        Assert.Equal((1, 2), _pair.NearestInsteadOf((1, 0)));
        Assert.Equal((3, 2), _pair.NearestInsteadOf((3, 1)));

        // For an efficient setting with two equally near neighbours, the one that pins less wins.
        Assert.Equal((2, 2), _pair.NearestInsteadOf((1, 2)));
    }

    /// <summary>
    /// Beating is not transitive. 8 rounds beat 16, and 16 beat 32: they rebuild less, and abort at most 1 % more. But 8 rounds abort
    /// too often to beat 32.
    /// </summary>
    [Fact]
    public void The_suggested_alternative_may_itself_be_beaten()
    {
        const int Trials = 100_000;
        var counts = new SweepAccumulator(
            [new SweepMap("knobs-chain", MapQuantity.Parameter(SyntheticSettings.Rounds, new ParameterValue(0, double.NaN)),
                MapQuantity.Nothing())], 1, []);
        foreach (var (rounds, needless, aborted) in ((double, double, double)[])[(8, 0, 0.016), (16, 0.1, 0.008), (32, 0.2, 0)])
        {
            for (var trial = 0; trial < Trials; trial++)
            {
                counts.Add([rounds], 0, Durability.SyncQuorum,
                    [new Outcome { NeedlessRebuild = trial < needless * Trials, Aborts = trial < aborted * Trials ? 1 : 0 }]);
            }
        }

        var pair = KnobPair.Of(counts.Maps[0], 0);
        Assert.Equal([(0, 0)], pair.Efficient);
        Assert.Equal((0, 0), pair.NearestInsteadOf((1, 0)));
        Assert.Equal((1, 0), pair.NearestInsteadOf((2, 0)));
        Assert.Equal(((2, 0), false), (pair.Defaults!.Setting, pair.Defaults.IsEfficient));
        Assert.Equal(((1, 0), false), (pair.Defaults.Instead!.Setting, pair.Defaults.Instead.IsEfficient));
        Assert.Equal(pair.ClearlyLess((1, 0), (2, 0)), pair.Defaults.Instead.ClearlyLess);
        MessageAssert.InOrder(SettingWords.InsteadOf(pair), "beats the defaults");
        Assert.Equal(["needless rebuilds"], pair.ClearlyLess((0, 0), (1, 0)));
        Assert.Equal(["catch-ups or rebuilds given up"], pair.ClearlyLess((1, 0), (0, 0)));
    }

    /// <summary>Each setting has 200 trials, and just one trial pins any WAL. That could be chance, so no setting wins.</summary>
    [Fact]
    public void A_single_trial_that_pinned_something_decides_nothing()
    {
        var counts = new SweepAccumulator(
            [new SweepMap("knobs-rare", MapQuantity.Parameter(SyntheticSettings.Rounds, new ParameterValue(0, double.NaN)),
                MapQuantity.Nothing())], 1, []);
        for (var trial = 0; trial < 600; trial++)
        {
            counts.Add([SyntheticSettings.Rounds.EdgeAt(trial % 3)], 0, Durability.SyncQuorum,
                [new Outcome { WalPinnedByteS = trial == 1 ? CellPinned.UnitByteS : 0 }]);
        }

        var pair = KnobPair.Of(counts.Maps[0], 0);
        Assert.Equal(3, pair.Efficient.Count);
        Assert.Empty(pair.ClearlyLess((0, 0), (1, 0)));
    }

    [Fact]
    public void Settings_are_compared_for_V2_or_for_the_only_version()
    {
        MapCounts[] maps = [SyntheticSettings.Pair()];
        Assert.Equal(ProtocolVersion.V15, SettingFindings.Of([ProtocolVersion.V15], maps)!.Version);
        Assert.Null(SettingFindings.Of([ProtocolVersion.V1, ProtocolVersion.V15], maps));
        Assert.Equal(1, SettingFindings.Of([ProtocolVersion.V15, ProtocolVersion.V2], maps)!.Main);
    }

    [Fact]
    public void Retention_and_frequent_reconnects_count_as_costs_in_themselves()
    {
        // With equal results for every value, only the smallest retention and the fewest reconnects are efficient. For other knobs, all
        // values are.
        KnobPair Flat(Axis axis)
        {
            var counts = new SweepAccumulator(
                [new SweepMap("knobs-flat", MapQuantity.Parameter(axis, new ParameterValue(0, double.NaN)), MapQuantity.Nothing())], 1, []);
            for (var trial = 0; trial < 1000 * axis.CellCount; trial++)
            {
                counts.Add([axis.EdgeAt(trial % axis.CellCount)], 0, Durability.SyncQuorum, [default]);
            }

            return KnobPair.Of(counts.Maps[0], 0);
        }

        Assert.Equal([(0, 0)], Flat(SyntheticSettings.Retention).Efficient);
        var interval = Flat(new Axis("reconnect_interval_s", "reconnect interval", AxisUnit.Seconds, AxisScale.Logarithmic, 0.1, 100, 3));
        Assert.Equal([(2, 0)], interval.Efficient);
        Assert.Equal(["attempts to reconnect"], interval.ClearlyLess((2, 0), (1, 0)));
        Assert.Equal(3, Flat(SyntheticSettings.Rounds).Efficient.Count);
        Assert.Null(Flat(SyntheticSettings.Retention).NearestInsteadOf((0, 0)));
    }

    [Fact]
    public void Settings_with_few_trials_and_defaults_out_of_range_are_left_out()
    {
        var few = KnobPair.Of(SyntheticSettings.Pair(SettingCosts.LeastTrials - 1), 1);
        Assert.Empty(few.Compared);
        Assert.Empty(few.Efficient);
        Assert.Null(few.Defaults);
        var beyond = new Axis("max_rounds", "max rounds", AxisUnit.None, AxisScale.Logarithmic, 2, 16, 3);
        Assert.Equal((32.0, -1), (Knob.Of(beyond)!.Default, Knob.Of(beyond)!.DefaultSetting));
        Assert.Null(Knob.Of(MapQuantity.Nothing().Axis));
        Assert.Throws<ArgumentException>(() =>
            KnobPair.Of(new MapCounts(new SweepMap("other", MapQuantity.Nothing(), MapQuantity.Nothing()), 1, []), 0));
    }
}
