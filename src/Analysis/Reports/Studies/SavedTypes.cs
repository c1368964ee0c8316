using System.Text.Json.Serialization;
using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.ClusterMaps;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Deciding;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Regions;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>Every type of result that a study keeps in <see cref="SavedTrials"/>.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
    Converters =
    [
        typeof(ChangeAsLocked), typeof(CostAsIndex), typeof(LimitAsIndex), typeof(ParameterAsIndex),
        typeof(ArrayAsBytes<bool>), typeof(ArrayAsBytes<int>), typeof(ArrayAsBytes<Fault>), typeof(ArrayAsBytes<Measured>),
        typeof(ArrayAsBytes<Total>), typeof(ArrayAsBytes<SequenceCounts>), typeof(ArrayAsBytes<VersionRegions.Ended>),
        typeof(ListAsBytes<long>), typeof(ListAsBytes<PointPx>),
        typeof(ArrayAsBytes<ChoicePoint>), typeof(ValueAsBytes<CutOffTrials>),
    ])]
[JsonSerializable(typeof(bool))]
[JsonSerializable(typeof(bool[]))]
[JsonSerializable(typeof(double))]
[JsonSerializable(typeof(double[]))]
[JsonSerializable(typeof(CutOffTrials))]
[JsonSerializable(typeof(PointerTexts))]
[JsonSerializable(typeof(List<byte[]>))]
[JsonSerializable(typeof(List<List<long>>))]
[JsonSerializable(typeof(List<List<Change>>))]
[JsonSerializable(typeof(string))]
[JsonSerializable(typeof(List<ExperimentResult>))]
[JsonSerializable(typeof(List<List<ChoicePanel>>))]
[JsonSerializable(typeof(VersionRegions.Ended[]))]
[JsonSerializable(typeof(BreakEvenStudy))]
[JsonSerializable(typeof(CommonLoss.SavedLoss))]
[JsonSerializable(typeof(List<LimitEffect>))]
[JsonSerializable(typeof(SafetyTest.SavedTest))]
[JsonSerializable(typeof(SavedCheck))]
[JsonSerializable(typeof(List<SavedPanel>))]
internal sealed partial class SavedTypes : JsonSerializerContext;

internal sealed class CostAsIndex() : AsIndex<Measure>([.. FinalCosts.Measures]);

internal sealed class LimitAsIndex() : AsIndex<V2Limit>([.. V2Limit.All]);

internal sealed class ParameterAsIndex() : AsIndex<ParameterDefinition>([.. ParameterSpace.All]);
