namespace WalSweep.Tests.Analysis.Counting;

public sealed class FailureCasesTests
{
    [Fact]
    public void Any_split_and_any_order_of_merging_give_the_first_three_and_the_worst()
    {
        var random = new Random(105);
        for (var round = 0; round < 200; round++)
        {
            // Few sizes, so that the worst often ties.
            var cases = Enumerable.Range(0, random.Next(12))
                .Select(_ => (Scenario: random.NextInt64(SweepConfig.MaxCount), Size: random.Next(3))).ToArray();
            var sum = new FailureCases();
            foreach (var part in cases.Chunk(random.Next(1, 5)).OrderBy(_ => random.Next()))
            {
                var counted = new FailureCases();
                Array.ForEach(part, one => counted.Add(one.Scenario + 1, one.Size));
                Merge(counted, sum);
            }

            Assert.Equal(cases.Length, sum.Count);
            Assert.Equal(cases.Select(one => one.Scenario).Order().Take(3), sum.First);
            Assert.Equal(cases.OrderBy(one => (-one.Size, one.Scenario)).Select(one => (long?)one.Scenario).FirstOrDefault(), sum.Worst);
        }
    }

    [Fact]
    public void Scenario_0_is_kept_and_a_trial_without_a_number_is_only_counted()
    {
        var cases = new FailureCases();
        cases.Add(ordinal: 0, size: 9);
        cases.Add(ordinal: 1, size: 0);
        Assert.Equal((2, 0), (cases.Count, cases.Worst));
        Assert.Equal([0], cases.Examples);
    }

    private static void Merge(FailureCases part, FailureCases sum)
    {
        var writer = new CountWriter();
        part.Save(writer);
        var reader = new CountReader(writer.ToArray());
        sum.AddSaved(ref reader);
        reader.End();
    }
}
