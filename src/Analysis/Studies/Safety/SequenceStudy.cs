using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Studies;

/// <summary>The report's search for sequences of faults that break a promise. It needs no counts.</summary>
internal sealed record SequenceStudy(SweepConfig Sweep, IReadOnlyList<ProtocolVersion> Versions, Durability Mode) : IStudy<CheckResult>
{
    /// <summary>The search that the report will most likely ask for, before the sweep has counts.</summary>
    internal static SequenceStudy ExpectedFor(SweepConfig sweep)
    {
        var mode = ModeAmong([.. sweep.Durability.Modes.OrderBy(mode => mode == Durability.BestEffort)]);
        return new(sweep, [.. sweep.Protocols.OrderBy(ProtocolList.ReadingPlaceOf)], mode);
    }

    internal static Durability ModeAmong(IReadOnlyList<Durability> modes) =>
        modes.Contains(Durability.SyncQuorum) ? Durability.SyncQuorum : modes[0];

    public CheckResult Run(Lab lab)
    {
        var search = new Search(new(Sweep, Count: 0), Versions, Mode);
        return lab.Get(search).ToResult(search.Plan);
    }

    private sealed record Search(ScenarioSet Clusters, IReadOnlyList<ProtocolVersion> Versions, Durability Mode) : ISavedStudy<SavedCheck>
    {
        public string Name => "the sequences of faults";

        public JsonTypeInfo Format => SafetyFormats.Default.SavedCheck;

        public CheckPlan Plan { get; } = CheckPlan.OfReport(Clusters.Config, Versions, Mode);

        public SavedCheck Run(Lab lab)
        {
            var result = new SafetyJudge(Plan, new() { MaxDegreeOfParallelism = InParallel.Threads, CancellationToken = lab.Stop }).Run();
            lab.Stop.ThrowIfCancellationRequested();
            return SavedCheck.From(result);
        }
    }
}

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
    Converters = [typeof(ArrayAsBytes<int>), typeof(ArrayAsBytes<Fault>), typeof(ArrayAsBytes<SequenceCounts>), typeof(ListAsBytes<long>)])]
[JsonSerializable(typeof(SavedCheck))]
[JsonSerializable(typeof(CommonLoss.SavedLoss))]
internal sealed partial class SafetyFormats : JsonSerializerContext;
