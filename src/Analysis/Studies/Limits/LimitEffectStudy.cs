using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// Finds what each limit of a sweep saves and costs. Blocks of scenarios run in parallel and leave only their sums, so a large
/// sample needs no more memory than a small one.
/// </summary>
internal sealed record LimitEffectStudy(ScenarioSet Sample, ProtocolVersion Version) : ISavedStudy<List<LimitEffect>>
{
    /// <summary>A mean of fewer scenarios would say little.</summary>
    private const int _leastAffected = 10;

    private const int _scenariosPerBlock = ReportSample.Usual / 2;

    public string Name => "the effects of limits";

    public JsonTypeInfo Format => LimitFormats.Default.ListLimitEffect;

    public List<LimitEffect> Run(Lab lab)
    {
        var scenarios = Sample.Count;
        LimitTrials BlockAt(int start) => new(new(Sample.Config, Version), start, Math.Min(_scenariosPerBlock, scenarios - start), lab);
        var firstBlock = BlockAt(0);
        List<int> starts = [.. Enumerable.Sequence(0, scenarios - 1, _scenariosPerBlock)];

        // The study's own trials end at the horizon, so they must not decide which limits are compared.
        bool IsWorthRunning(V2Limit limit)
        {
            var expectedToMeetIt = firstBlock.CountMeeting(limit) * starts.Count;
            return !LimitTrials.ChangesEveryTrial(limit) || expectedToMeetIt >= _leastAffected;
        }

        List<V2Limit> limits = [.. V2Limit.All.Where(limit => V2Limit.Groups.Contains(limit) || firstBlock.IsSet(limit))];
        var compared = limits.Where(firstBlock.CanCompare).Where(IsWorthRunning).ToHashSet();
        List<LimitSums> SimulateBlock(int start)
        {
            var block = start == 0 ? firstBlock : BlockAt(start);
            return limits.ConvertAll(limit => compared.Contains(limit) ? block.Compare(limit) : block.Count(limit));
        }

        var blocks = lab.Map(starts, SimulateBlock);
        LimitEffect EffectOf(V2Limit limit, int index)
        {
            var sums = blocks.Select(block => block[index]).Aggregate((total, more) => total.Merge(more));
            LimitVerdict? unjudged = sums switch
            {
                { Studied: > 0, Met: 0 } => LimitVerdict.NotReached,
                _ when !firstBlock.CanCompare(limit) => LimitVerdict.NotJudged,
                _ when !compared.Contains(limit) || Math.Min(sums.Met, sums.Affected) < _leastAffected => LimitVerdict.TooRare,
                _ => null,
            };
            return unjudged is { } reason ? LimitEffect.WithoutNumbers(limit, sums, reason) : LimitEffect.Of(limit, sums);
        }

        return [.. limits.Select(EffectOf)];
    }
}

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
    Converters = [typeof(CostAsIndex), typeof(LimitAsIndex)])]
[JsonSerializable(typeof(List<LimitEffect>))]
internal sealed partial class LimitFormats : JsonSerializerContext;

internal sealed class CostAsIndex() : AsIndex<Measure>([.. FinalCosts.Measures]);

internal sealed class LimitAsIndex() : AsIndex<V2Limit>([.. V2Limit.All]);
