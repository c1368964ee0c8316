using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>Measures variants that differ only in one limit, and judges each scenario against its best time under any of them.</summary>
/// <param name="Sample">The scenarios.</param>
/// <param name="Limit">The name of the <see cref="V2Limit"/>.</param>
/// <param name="Variants">A result for each.</param>
internal sealed record CurveStudy(ScenarioSet Sample, string Limit, List<Variant> Variants) : ISavedStudy<List<ExperimentResult>>
{
    private const int _scenariosPerPart = 4096;

    public string Name => "the curves of the limits";

    public JsonTypeInfo Format => CurveFormats.Default.ListExperimentResult;

    public List<ExperimentResult> Run(Lab lab)
    {
        var limit = V2Limit.All.Single(one => one.Name == Limit);
        var measures = new Experiment(Variants[0], Sample, LimitCurve.Measures).Tallied()
            .FindAll(measure => LimitCurve.Measures.Any(wanted => wanted.Key == measure.Key));
        Tally[] SimulatePart(int start)
        {
            var trials = new CurveTrials(Sample.Config, limit, Variants, measures, lab);
            return trials.Simulate(start, Math.Min(_scenariosPerPart, Sample.Count - start));
        }

        var parts = lab.Map([.. Enumerable.Sequence(0, Sample.Count - 1, _scenariosPerPart)], SimulatePart);
        ExperimentResult ResultOf(int index)
        {
            var sum = parts.Select(part => part[index]).Aggregate((total, more) => total.Merge(more));
            return new(Sample.Count, [.. measures.Select(measure => measure.Key)], [.. measures.Select(measure => sum[measure].TotalOf())]);
        }

        return [.. Enumerable.Range(0, Variants.Count).Select(ResultOf)];
    }
}

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
    Converters = [typeof(ArrayAsBytes<Total>)])]
[JsonSerializable(typeof(List<ExperimentResult>))]
internal sealed partial class CurveFormats : JsonSerializerContext;
