using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// Runs the <see cref="SafetyTest"/> on the report's sample, or on less if its trials are very long. A sweep in which primaries fail
/// needs none.
/// </summary>
internal sealed record SafetyTestStudy(SweepConfig Sweep) : IStudy<SafetyTest?>
{
    public SafetyTest? Run(Lab lab)
    {
        if (Sweep.CanLosePrimary)
        {
            return null;
        }

        var scenarios = lab.Get(new SampleStudy(Sweep)).Count;
        var config = SafetyTestConfig.Of(Sweep).EndingAt(scenarios);
        if (SafetyTestConfig.ObstacleOf(Sweep) is { } obstacle)
        {
            return new(config) { Obstacle = obstacle };
        }

        try
        {
            var counted = lab.Get(new TestTrials(new(config, scenarios)));
            var tally = new SafetyTally(config.Protocols.Count);
            tally.AddSaved(counted.Tally);
            return new(config.EndingAt(counted.Scenarios)) { Tally = tally };
        }
        catch (TrialFailedException failure)
        {
            return new(config) { Obstacle = failure.Message };
        }
    }

    internal sealed record CountedTest(int Scenarios, byte[] Tally);

    private sealed record TestTrials(ScenarioSet Wanted) : ISavedStudy<CountedTest>
    {
        public string Name => "the safety test";

        public JsonTypeInfo Format => FindingFormats.Default.CountedTest;

        public CountedTest Run(Lab lab)
        {
            var config = Wanted.Config;
            var scenarios = ReportSample.Affordable(config, Wanted.Count, lab.Stop);
            void Add(SafetyTally tally, TrialBatch batch)
            {
                tally.Add(batch);
                lab.Progress.NoteShare(Name, (double)batch.Ordinals[0] / scenarios);
            }

            SafetyTally NewTally() => new(config.Protocols.Count);
            var sum = NewTally();
            foreach (var tally in BatchSimulator.CountAll(config.EndingAt(scenarios), NewTally, Add, lab.Stop, lab.Shared))
            {
                sum.AddSaved(tally.Save());
            }

            return new(scenarios, sum.Save());
        }
    }
}

[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata, Converters = [typeof(ValueAsBytes<CutOffTrials>)])]
[JsonSerializable(typeof(SafetyTestStudy.CountedTest))]
[JsonSerializable(typeof(CutOffTrials))]
internal sealed partial class FindingFormats : JsonSerializerContext;
