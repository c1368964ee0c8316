namespace WalSweep.Tests.Sweep.Space;

/// <summary>The uniform of one draw under the default sampling, with the dimensions that docs/statistics.md lists.</summary>
internal static class DocumentedDraws
{
    private const int _correlated = 67, _durability = 87, _restart = 65, _addressChange = 66, _burst = 68;

    private static readonly List<int> _ofDimensions =
    [
        Of("outage"), Of("write_rate"), Of("retention_bytes"), Of("volume_bytes"), Of("catchup_rate"), Of("rebuild_rate"), _correlated,
        _durability, _restart, _addressChange, Of("outages"), _burst, Of("replicas"), Of("primary_losses"), Of("retention_time"),
        Of("wal_capacity_bytes"),
    ];

    public static double Uniform(ulong seed, long scenario, uint purpose, int ordinal)
    {
        var dimension = ordinal == 0 ? _ofDimensions.IndexOf((int)purpose) : -1;
        if (dimension < 0)
        {
            return CounterRandom.Uniform(seed, scenario, purpose, (uint)ordinal);
        }

        var point = new double[SobolSequence.Dimensions];
        new SobolSequence(seed).Fill(scenario, point);
        return point[dimension];
    }

    private static int Of(string key) => ParameterSpace.Find(key)!.Purpose;
}
