using System.Reflection;

namespace WalSweep.Tests.Analysis.Measures;

public sealed class TallyTests
{
    private const double _never = double.PositiveInfinity, _none = double.NaN;

    [Fact]
    public void No_two_measures_share_a_heading_and_only_twins_share_a_key()
    {
        var fields = typeof(Measure).GetFields(BindingFlags.Static | BindingFlags.NonPublic);
        var all = fields.Select(field => field.GetValue(null)).OfType<Measure>().ToList();
        all.AddRange(Measure.AllOut.Scenarios, Measure.AllOut.Lost);

        Assert.Superset(Measure.Named.Concat(Measure.OfVerdict).Concat(Measure.OfReport).ToHashSet(), all.ToHashSet());
        Assert.Distinct(all.Select(measure => measure.Heading));
        Assert.Distinct(all.Where(measure => !measure.IsOfSafetyTest).Select(measure => measure.Key));
    }

    [Fact]
    public void The_glossary_has_the_heading_and_key_of_each_named_measure()
    {
        var lines = File.ReadAllLines(Golden.PathOf("docs/glossary.md"));

        Assert.All(Measure.Named, measure => Assert.Contains(lines, line =>
            line.Contains(measure.Heading, StringComparison.Ordinal) && line.Contains($"`{measure.Key}`", StringComparison.Ordinal)));
    }

    /// <summary>The standard error of 1, 2, 3 and 4 is 0.6455.</summary>
    [Fact]
    public void The_interval_of_a_mean_leaves_out_missing_values()
    {
        var sums = new Tally([Measure.FirstMean])[Measure.FirstMean];
        sums.Add([1, 2, _none, 3, 4], group: 0);

        Assert.Equal(2.5, sums.ValueOf());
        Assert.Equal(2.5 + (1.96 * 0.6455), sums.IntervalOf(0).High, tolerance: 1e-3);
    }

    [Fact]
    public void Groups_add_up_to_the_same_total_in_any_order()
    {
        var random = new Random(161);
        foreach (var measure in new[] { Measure.Lost, Measure.MeanStall, Measure.RecoveryP99, Measure.MedianRecovery, Measure.PeakWal })
        {
            double Draw(int index) => index % 7 == 0 ? _none : measure.IsShare ? random.Next(2) : 1e4 * random.NextDouble();
            double[] values = [.. Enumerable.Range(0, 3001).Select(Draw)];
            var (whole, split) = (new Tally([measure]), new Tally([measure], groups: 3));
            whole[measure].Add(values, group: 0);
            random.Shuffle(values);
            split[measure].Add([.. values, 1], [.. values.Select(_ => random.Next(3)), -1]);

            Assert.Equal(whole[measure].TotalOf(), split.Combine(2, 0, 1)[measure].TotalOf());
            Assert.Equal(values.Count(double.IsFinite), whole[measure].Trials[0]);
        }
    }

    [Fact]
    public void Pairs_cover_only_the_scenarios_in_which_both_sides_have_a_value()
    {
        var pairs = new PairedTally(Measure.FirstTime);
        pairs.Add([10, 50, _none, _never, 7, 1], [12, 20, 99, 5, _none, _never]);

        Assert.Equal((4, 1, 1), (pairs.One.Trials[0], pairs[0].OnlyOne, pairs[0].OnlyOther));
        Assert.Equal((2, 1), (pairs[0].Longer, pairs[0].Shorter));
        Assert.Equal(14, pairs.ExcessOf().Value);
        Assert.Equal(14 + (1.96 * 16), pairs.ExcessOf().Interval.High, tolerance: 1e-2);
    }
}
