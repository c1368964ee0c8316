using BenchmarkDotNet.Attributes;
using WalSweep.Analysis.Checking;
using WalSweep.Sweep.Running;

namespace WalSweep.Benchmarks.Engine;

/// <summary>What <c>walsweep check --faults 3</c> costs for one version and one durability mode, on one thread.</summary>
[MemoryDiagnoser]
public class CheckBenchmarks
{
    [ParamsSource(nameof(Protocols))]
    public ProtocolVersion Protocol { get; set; } = ProtocolVersion.V1;

    public static IEnumerable<ProtocolVersion> Protocols => TrialBenchmarks.Protocols;

    [Benchmark]
    public long Check() => InParallel.Within(1, () => SafetyCheck.Run(Protocol, faults: 3)[0].Sequences);
}
