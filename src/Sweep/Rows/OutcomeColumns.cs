using WalSweep.Sweep.Parquet;

namespace WalSweep.Sweep.Rows;

/// <summary>Stores outcomes in rows. The arrays are looked up once, because this runs for every row.</summary>
internal sealed class OutcomeColumns(Func<RowColumn, ColumnBuffer> of)
{
    private readonly long[] _backlogEntries = of(RowColumns.BacklogEntries).Int64s;
    private readonly byte[] _ended = of(RowColumns.Ended).Bytes;
    private readonly double[] _recoveryS = of(RowColumns.RecoveryS).Doubles;
    private readonly double[] _holdS = of(RowColumns.HoldS).Doubles;
    private readonly double[] _worstRecoveryS = of(RowColumns.WorstRecoveryS).Doubles;
    private readonly byte[] _path = of(RowColumns.Path).Bytes;
    private readonly int[] _catchups = of(RowColumns.Catchups).Int32s;
    private readonly int[] _rebuilds = of(RowColumns.Rebuilds).Int32s;
    private readonly int[] _aborts = of(RowColumns.Aborts).Int32s;
    private readonly byte[] _explicit = of(RowColumns.Explicit).Bytes;
    private readonly byte[] _reason = of(RowColumns.Reason).Bytes;
    private readonly double[] _catchupTimeS = of(RowColumns.CatchupTimeS).Doubles;
    private readonly double[] _rebuildTimeS = of(RowColumns.RebuildTimeS).Doubles;
    private readonly double[] _blockedS = of(RowColumns.BlockedS).Doubles;
    private readonly double[] _exposedS = of(RowColumns.ExposedS).Doubles;
    private readonly double[] _walPeakBytes = of(RowColumns.WalPeakBytes).Doubles;
    private readonly double[] _walPinnedByteS = of(RowColumns.WalPinnedByteS).Doubles;
    private readonly double[] _transferredBytes = of(RowColumns.TransferredBytes).Doubles;
    private readonly int[] _reconnects = of(RowColumns.Reconnects).Int32s;
    private readonly long[] _staleAddressRetries = of(RowColumns.StaleAddressRetries).Int64s;
    private readonly int[] _events = of(RowColumns.Events).Int32s;
    private readonly byte[] _needlessRebuild = of(RowColumns.NeedlessRebuild).Bytes;
    private readonly double[] _bestRecoveryS = of(RowColumns.BestRecoveryS).Doubles;
    private readonly ulong[] _hasBacklog = of(RowColumns.BacklogEntries).Validity;
    private readonly FailoverColumns _failover = new(of);

    /// <summary>Stops skipping the failover columns. Call it if other code may have changed them.</summary>
    public void StopSkipping() => _failover.AreInUse = true;

    /// <exception cref="ArgumentException">A number of entries lost or leaked is not whole.</exception>
    public void Store(ReadOnlySpan<Outcome> outcomes, int firstRow)
    {
        // This comes first because it also detects failovers.
        StoreConverted(outcomes, firstRow);
        if (_failover.AreInUse)
        {
            _failover.Store(outcomes, firstRow);
        }

        var fields = new Fields<Outcome>(outcomes, firstRow);
        ref readonly var first = ref outcomes[0];
        fields.Copy(in first.Ended, _ended);
        fields.Copy(in first.RecoveryS, _recoveryS);
        fields.Copy(in first.HoldS, _holdS);
        fields.Copy(in first.WorstRecoveryS, _worstRecoveryS);
        fields.Copy(in first.Path, _path);
        fields.Copy(in first.Catchups, _catchups);
        fields.Copy(in first.Rebuilds, _rebuilds);
        fields.Copy(in first.Aborts, _aborts);
        fields.Copy(in first.Explicit, _explicit);
        fields.Copy(in first.CatchupTimeS, _catchupTimeS);
        fields.Copy(in first.RebuildTimeS, _rebuildTimeS);
        fields.Copy(in first.BlockedS, _blockedS);
        fields.Copy(in first.ExposedS, _exposedS);
        fields.Copy(in first.WalPeakBytes, _walPeakBytes);
        fields.Copy(in first.WalPinnedByteS, _walPinnedByteS);
        fields.Copy(in first.TransferredBytes, _transferredBytes);
        fields.Copy(in first.Reconnects, _reconnects);
        fields.Copy(in first.Events, _events);
        fields.Copy(in first.NeedlessRebuild, _needlessRebuild);
        fields.Copy(in first.BestRecoveryS, _bestRecoveryS);
    }

    private void StoreConverted(ReadOnlySpan<Outcome> outcomes, int firstRow)
    {
        var backlogs = _backlogEntries.AsSpan(firstRow, outcomes.Length);
        var retries = _staleAddressRetries.AsSpan(firstRow, outcomes.Length);
        var reasons = _reason.AsSpan(firstRow, outcomes.Length);
        Prefetch.NextBlock<long>(backlogs);
        Prefetch.NextBlock<long>(retries);
        for (int index = 0, row = firstRow; index < outcomes.Length; index++, row++)
        {
            // NaN converts to 0, and the row becomes NULL because its bit is not set.
            ref readonly var outcome = ref outcomes[index];
            ulong bit = 1UL << (row & 63);
            ref ulong word = ref _hasBacklog[row >> 6];
            word = double.IsNaN(outcome.BacklogEntries) ? word & ~bit : word | bit;
            backlogs[index] = (long)outcome.BacklogEntries;
            retries[index] = (long)outcome.StaleAddressRetries;
            reasons[index] = (byte)Causes.NumberOf(outcome.Reason);
            if (outcome.ShowsFailover)
            {
                _failover.AreInUse = true;
            }
        }
    }

    /// <summary>These columns start with the values of a trial without a failover, so most sweeps never have to write them.</summary>
    private sealed class FailoverColumns(Func<RowColumn, ColumnBuffer> of)
    {
        private readonly byte[] _committedSafe = AllTrue(of(RowColumns.CommittedSafe).Bytes);
        private readonly long[] _lostEntries = of(RowColumns.LostEntries).Int64s;
        private readonly byte[] _lineageClean = AllTrue(of(RowColumns.LineageClean).Bytes);
        private readonly long[] _leakedEntries = of(RowColumns.LeakedEntries).Int64s;
        private readonly double[] _unavailableS = of(RowColumns.UnavailableS).Doubles;
        private readonly int[] _promotions = of(RowColumns.Promotions).Int32s;

        /// <summary>Whether the columns may hold other values, so that every row has to be written from now on.</summary>
        public bool AreInUse { get; set; }

        public void Store(ReadOnlySpan<Outcome> outcomes, int firstRow)
        {
            Prefetch.NextBlock<long>(_lostEntries.AsSpan(firstRow, outcomes.Length));
            Prefetch.NextBlock<long>(_leakedEntries.AsSpan(firstRow, outcomes.Length));
            for (int index = 0, row = firstRow; index < outcomes.Length; index++, row++)
            {
                long lost = RowBuffer.Whole(outcomes[index].LostEntries, "lost_entries");
                long leaked = RowBuffer.Whole(outcomes[index].LeakedEntries, "leaked_entries");
                (_lostEntries[row], _committedSafe[row]) = (lost, lost == 0 ? (byte)1 : (byte)0);
                (_leakedEntries[row], _lineageClean[row]) = (leaked, leaked == 0 ? (byte)1 : (byte)0);
            }

            var fields = new Fields<Outcome>(outcomes, firstRow);
            fields.Copy(in outcomes[0].UnavailableS, _unavailableS);
            fields.Copy(in outcomes[0].Promotions, _promotions);
        }

        private static byte[] AllTrue(byte[] flags)
        {
            Array.Fill(flags, (byte)1);
            return flags;
        }
    }
}
