namespace WalSweep.Analysis.Why;

/// <summary>Simulates a config's first scenarios under two versions, and records what the questions need.</summary>
internal sealed class Survey
{
    /// <summary>Half are for learning patterns, and half for testing them.</summary>
    public const int Scenarios = 80_000;

    private readonly Dictionary<BadEvent, double[]> _severities;

    /// <summary>All questions must be about the same two versions.</summary>
    public Survey(SweepConfig config, IReadOnlyList<Question> questions, ParallelOptions options)
    {
        (Config, Features, Factors) = (config, Feature.AllOf(config, questions[0].Version), Factor.Of(config, questions[0].Versions));
        Values = [.. Features.Select(_ => new double[Scenarios])];
        _severities = questions.ToDictionary(question => question.Event, _ => new double[Scenarios]);
        ScenarioMixer.For(Scenarios, config, options, (mixer, index) =>
        {
            var trials = mixer.Begin(index).Run(questions[0]);
            (Causes[index], LogRatios[index], OutagesS[index]) =
                (trials.Own.Causes, Question.LogRatioOf(trials), mixer.Weather.OutageTotalS);
            Circumstances[index] = mixer.Circumstances;
            foreach (var question in questions)
            {
                _severities[question.Event][index] = question.SeverityOf(trials);
            }

            for (var feature = 0; feature < Values.Length; feature++)
            {
                Values[feature][index] = Features[feature].Of(mixer, trials.Own);
            }
        });
    }

    public SweepConfig Config { get; }

    public List<Feature> Features { get; }

    public List<Factor> Factors { get; }

    /// <summary>By feature and scenario.</summary>
    public double[][] Values { get; }

    public (Cause? GaveUp, Cause? Stuck)[] Causes { get; } = new (Cause?, Cause?)[Scenarios];

    public (Durability, int FaultKinds)[] Circumstances { get; } = new (Durability, int)[Scenarios];

    public double[] LogRatios { get; } = new double[Scenarios];

    /// <summary>Total outage time, by scenario.</summary>
    public double[] OutagesS { get; } = new double[Scenarios];

    public double[] SeveritiesOf(Question question) => _severities[question.Event];

    public bool[] CasesOf(Question question) => Array.ConvertAll(SeveritiesOf(question), severity => severity > 0);
}
