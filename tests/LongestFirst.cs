using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer<WalSweep.Tests.LongestFirst>]

namespace WalSweep.Tests;

/// <summary>Starts the comparison with the naive simulator first. It takes longest, and at the end it would run alone.</summary>
public sealed class LongestFirst : ITestCollectionOrderer
{
    /// <inheritdoc/>
    public IReadOnlyCollection<TCollection> OrderTestCollections<TCollection>(IReadOnlyCollection<TCollection> testCollections)
        where TCollection : notnull, ITestCollection =>
    [
        .. testCollections.OrderByDescending(collection =>
            collection.TestCollectionDisplayName.Contains(nameof(Engine.Naive.GridComparison), StringComparison.Ordinal)),
    ];
}
