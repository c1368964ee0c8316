using BenchmarkDotNet.Engines;

namespace WalSweep.Benchmarks.Reference;

/// <summary>Times the reference after each iteration of a benchmark. It is public, because BenchmarkDotNet's program creates it.</summary>
/// <remarks>An <c>[IterationCleanup]</c> method would make BenchmarkDotNet shorten each iteration to one call.</remarks>
public sealed class ReferenceEngineFactory : IEngineFactory
{
    /// <inheritdoc/>
    public IEngine Create(EngineParameters engineParameters)
    {
        var work = new ReferenceWork();
        var cleanUp = engineParameters.IterationCleanupAction;
        engineParameters.IterationCleanupAction = () =>
        {
            engineParameters.Host.WriteLine(ReferenceTurn.LineFor(work.TimeNs()));
            return cleanUp();
        };
        return new EngineFactory().Create(engineParameters);
    }
}
