using System.Reflection;
using Xunit.Sdk;
using Xunit.v3;

namespace WalSweep.Tests;

/// <summary>Too slow for <c>dotnet test</c>, so <c>.ci/run</c> runs it. See tests/README.md for the tiers.</summary>
public sealed class HeavyAttribute() : TierAttribute("heavy");

/// <summary>Slow, and cannot shrink, so only <c>.ci/nightly</c> runs it.</summary>
public sealed class NightlyAttribute() : TierAttribute("nightly");

/// <summary>Checks a published claim, so <c>results/publish</c> runs it.</summary>
public sealed class BeforePublishingAttribute() : TierAttribute("publish");

/// <summary>Uses <see cref="TestSample"/>. It stays in its tier, and <c>.ci/nightly</c> repeats it at full size on new seeds.</summary>
public sealed class SampledAttribute() : TierAttribute("sampled");

/// <summary>A case of a <c>[Sampled]</c> theory that only its full size runs. Otherwise it is like <c>[InlineData]</c>.</summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
public sealed class NightlyDataAttribute(params object?[] values) : DataAttribute
{
    public IReadOnlyList<object?> Values => values;

    /// <inheritdoc/>
    public override ValueTask<IReadOnlyCollection<ITheoryDataRow>> GetData(MethodInfo testMethod, DisposalTracker disposalTracker) =>
        new([new TheoryDataRow(values) { Skip = TestSample.IsFull ? null : "runs in .ci/nightly" }]);

    /// <inheritdoc/>
    public override bool SupportsDiscoveryEnumeration() => true;
}

/// <summary>Gives a test or a class the trait <c>Tier</c>.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public abstract class TierAttribute(string tier) : Attribute, ITraitAttribute
{
    public string Tier => tier;

    /// <inheritdoc/>
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("Tier", tier)];
}
