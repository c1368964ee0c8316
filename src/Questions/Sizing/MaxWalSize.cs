using WalSweep.Readers;

namespace WalSweep.Questions.Sizing;

/// <summary>PostgreSQL's max_wal_size: the WAL that checkpoints need on top of what is kept.</summary>
internal sealed class MaxWalSize(ClusterNumbers cluster)
{
    private const double _gibibyte = 1 << 30;

    /// <summary>
    /// Checkpoints this far apart show that max_wal_size was raised. PostgreSQL starts a checkpoint after
    /// max_wal_size / (1 + checkpoint_completion_target) of WAL. With the defaults that is 528 MiB, or 672 MiB in versions 11 to 13.
    /// The rest is a margin for a checkpoint that starts late.
    /// </summary>
    private const double _leastRaisedDistanceBytes = 0.75 * _gibibyte;

    /// <summary>0 for other systems.</summary>
    public double Bytes { get; } = cluster.System?.Store == LogStore.Segments ? cluster.MaxWalBytes ?? Guess(cluster.History) : 0;

    /// <summary>The setting within a sentence, with its origin unless the user gave it.</summary>
    public string Text
    {
        get
        {
            var (unit, suffix) = Bytes % _gibibyte == 0 ? (_gibibyte, "GB") : (1 << 20, "MB");
            var origin = Bytes > _gibibyte ? " (a guess from your checkpoints: --max-wal-size)" : " (the default: --max-wal-size)";
            return FormattableString.Invariant($"a max_wal_size of {Bytes / unit:0}{suffix}{(cluster.MaxWalBytes is null ? origin : "")}");
        }
    }

    /// <summary>
    /// The default, unless a log of checkpoints shows more. A checkpoint is spread over most of the next interval and frees WAL only when
    /// it ends, so pg_wal holds up to two intervals.
    /// </summary>
    private static double Guess(WriteHistory? history)
    {
        var (mostBytes, timeS) = (0.0, 0.0);
        while (history is not null && history.Reading.Contains("cumulative distance", StringComparison.Ordinal) && timeS < history.SpanS)
        {
            var lengthS = Math.Max(history.RestOfPeriod(timeS), 1e-3);
            (mostBytes, timeS) = (Math.Max(mostBytes, history.BytesIn(timeS, lengthS)), timeS + lengthS);
        }

        return mostBytes < _leastRaisedDistanceBytes ? _gibibyte : Math.Ceiling(2 * mostBytes / _gibibyte) * _gibibyte;
    }
}
