namespace WalSweep.Questions.Comparison;

/// <summary>Counts the scenarios that have more of a harm without gaining its mark, such as a second rebuild.</summary>
internal sealed class GrownHarm(Marks mark, string label)
{
    public Marks Mark => mark;

    public string Label => label;

    public long Scenarios { get; private set; }

    public long FirstScenario { get; private set; } = long.MaxValue;

    public void Add(long scenario)
    {
        Scenarios++;
        FirstScenario = Math.Min(FirstScenario, scenario);
    }

    public void Merge(GrownHarm other)
    {
        Scenarios += other.Scenarios;
        FirstScenario = Math.Min(FirstScenario, other.FirstScenario);
    }
}
