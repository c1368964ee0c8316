namespace WalSweep.Engine;

/// <summary>Finds what can be simulated but is probably a mistake. Configs give the same warnings.</summary>
internal static class ScenarioWarnings
{
    private const double _mib = 1024 * 1024;

    public static List<ScenarioProblem> Find(in ScenarioParameters p, ReadOnlySpan<Fault> timeline)
    {
        var (writePerS, catchupPerS, copyBytesPerS) = RatesOfRecovery(in p, timeline);
        var copyS = p.VolumeBytes / copyBytesPerS;
        var copiesAll = p.ChangedFraction == double.PositiveInfinity;
        var slowsDown = p.WalSlowBytes < double.PositiveInfinity;
        var writtenBytes = writePerS * p.EntryBytes * copyS;
        var lastS = timeline.IsEmpty ? 0 : timeline[^1].TimeS;
        var problems = new List<ScenarioProblem>();
        void Warn(bool isOdd, string text)
        {
            if (isOdd)
            {
                problems.Add(new(null, default, text));
            }
        }

        Warn(
            catchupPerS <= writePerS && !OneOutageBlocksWrites(in p),
            "no replica can catch up, not even after a rebuild, unless the copy is streamed: "
                + $"catchup_rate is {Number(catchupPerS)}/s, and clients write "
                + $"{Number(writePerS)}/s"
                + (p.MinWriteShare * writePerS < catchupPerS ? "; only pacing writes (see min_write_share) can help" : ""));
        Warn(
            p.RetentionBytes < p.CheckpointWindowBytes,
            "retention_bytes has no effect below checkpoint_window, which is always kept; retention_bytes is "
                + $"{UnitText.Bytes(p.RetentionBytes)} and checkpoint_window {UnitText.Bytes(p.CheckpointWindowBytes)}");
        Warn(
            writtenBytes > p.WalCapacityBytes && copiesAll && !slowsDown && p.RebuildTail == RebuildTail.Held,
            $"wal_capacity_bytes is too small: while the volume is copied, at least {UnitText.Bytes(writtenBytes)} of WAL are written, "
                + $"found {UnitText.Bytes(p.WalCapacityBytes)}; V2 never completes a copy, and V1 and V1.5 stop writes");
        Warn(p.VolumeBytes < _mib, $"volume_bytes is smaller than any volume; found {UnitText.Bytes(p.VolumeBytes)}");
        Warn(
            copyS >= p.HorizonS && copiesAll,
            $"horizon must be longer than a copy of the volume, or no rebuild ends; "
                + $"a copy takes {UnitText.Time(copyS)}, found {UnitText.Time(p.HorizonS)}");
        Warn(
            lastS >= p.HorizonS,
            $"horizon must be later than the last fault, at {UnitText.Time(lastS)}, found {UnitText.Time(p.HorizonS)}");
        return problems;
    }

    /// <summary>The lowest write rate and the highest catch-up and rebuild rates from the first outage on.</summary>
    private static (double WritePerS, double CatchupPerS, double CopyBytesPerS) RatesOfRecovery(
        in ScenarioParameters p, ReadOnlySpan<Fault> timeline)
    {
        var (writePerS, catchupPerS, copyBytesPerS, isQuiet) = (p.WriteRatePerS, p.CatchupRatePerS, p.RebuildRateBytesPerS, true);
        foreach (ref readonly var fault in timeline)
        {
            switch (fault.Kind)
            {
                case FaultKind.WriteRate:
                    writePerS = isQuiet ? fault.Value : Math.Min(writePerS, fault.Value);
                    break;
                case FaultKind.CatchupRate:
                    catchupPerS = isQuiet ? fault.Value : Math.Max(catchupPerS, fault.Value);
                    break;
                case FaultKind.RebuildRate:
                    copyBytesPerS = isQuiet ? fault.Value : Math.Max(copyBytesPerS, fault.Value);
                    break;
                default:
                    isQuiet = false;
                    break;
            }
        }

        return (writePerS, catchupPerS, copyBytesPerS);
    }

    /// <summary>If so, the replica can catch up at any rate, because clients wait for it.</summary>
    internal static bool OneOutageBlocksWrites(in ScenarioParameters p) =>
        p.Durability == Durability.SyncAll || (p.Durability == Durability.SyncQuorum && p.Replicas == 1);

    private static string Number(double value) => value.ToString("0.##", CultureInfo.InvariantCulture);
}
