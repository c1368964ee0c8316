using WalSweep.Analysis.Statistics;

namespace WalSweep.Questions.Sizing;

/// <summary>What a rebuild needs, under one of WalSweep's versions. Real servers have their own advice.</summary>
/// <param name="advice">The cluster.</param>
/// <param name="copy">The WAL written during the copy of the volume, and its duration.</param>
/// <param name="disk">Null if the free space is unknown.</param>
internal sealed class CopyAdvice(ClusterAdvice advice, (double Bytes, double TimeS) copy, DiskAdvice? disk)
{
    /// <summary>The device holds a tenth more than the WAL written during a copy.</summary>
    public const double DeviceMargin = 1.1;

    public static string Headroom => $"{NumberText.Percent(DeviceMargin - 1)} headroom";

    /// <summary>Whether a rebuild succeeds, given enough WAL.</summary>
    public bool CanSucceed { get; } = advice.Trials.CopySucceeds(copy) && (advice.Streams || KeepsUp(advice.Trials));

    /// <summary>The least retention for a copy during which the log is trimmed. Null if the version keeps that WAL by itself.</summary>
    public double? RetentionBytes { get; } = advice.Streams || advice.Trials.SizesDevice ? null : LeastWhileTrimmed(advice.Trials, copy);

    /// <summary>The space that a copy needs on the WAL device.</summary>
    public double DeviceBytes => advice.Streams ? 0 : RetentionBytes ?? HeldBytes;

    /// <summary>The link for a streamed copy at its full rate, with the writes beside it; null if the copy is held.</summary>
    public double? LinkBytesPerS => advice.Streams ? advice.Trials.Parameters.RebuildRateBytesPerS + (copy.Bytes / copy.TimeS) : null;

    /// <summary>The parts of <see cref="DeviceBytes"/>, with a leading space; empty if it has no headroom.</summary>
    public string Breakdown => RetentionBytes is null ? $" ({advice.CopySize(copy.Bytes)} plus {Headroom})" : "";

    /// <summary>Whether only the free space prevents a copy.</summary>
    public bool ExceedsDisk => CanSucceed && DeviceBytes > disk?.RoomBytes;

    /// <summary>It is rounded, or 1.1 × 400 GB would not fit in 440 GB.</summary>
    private double HeldBytes => Math.Round(DeviceMargin * copy.Bytes);

    private string WithLessRoom => advice.Trials.SizesDevice
        ? $" With less room, {advice.Name} slows writes during the rebuild, or refuses it."
        : $" {advice.Name} reserves that beyond its retention.";

    /// <summary>Without --disk, the device is taken to be a config's default, or to hold today's size.</summary>
    public bool ExceedsDevice(double bytes) =>
        disk is null && bytes > Math.Max(new ScenarioParameters().WalCapacityBytes, advice.TodayBytes);

    /// <summary>Whether a rebuild can fail although the advice on the outage is followed.</summary>
    public bool NeedsMoreThan(SizeDecision? decision)
    {
        var isSizeForCopy = advice.Trials.SizesDevice || RetentionBytes is not null;
        var isMore = DeviceBytes > KeptBytes(decision);
        var hasSize = decision is { SetsSize: true } || advice.Today is not null;
        return CanSucceed && hasSize && (isSizeForCopy ? isMore : ExceedsDisk || (isMore && ExceedsDevice(DeviceBytes)));
    }

    /// <summary>What a rebuild needs, where <see cref="NeedsMoreThan"/> is true.</summary>
    public string NeedsMoreLine(SizeDecision? decision)
    {
        var (needed, fit) = (advice.Unit.Text(DeviceBytes), ExceedsDisk ? $" That does not fit in {disk!.Space}." : "");
        if (RetentionBytes is null)
        {
            return $"A rebuild needs {needed} on the WAL device{Breakdown}.{fit}{WithLessRoom}";
        }

        var than = decision?.Action switch
        {
            SizeAction.Raise => "the outage needs",
            SizeAction.Lower => "the advised size",
            _ => $"today's {advice.Today?.Text}",
        };
        var device = ExceedsDevice(DeviceBytes) ? " The WAL device must be larger still." : "";
        return $"A rebuild needs {needed} of WAL, which is more than {than}.{fit}{device} "
            + "With less, a system that trims its WAL during the copy restarts the rebuild over and over.";
    }

    /// <summary>How long the copy takes, and what it needs unless the answer has opened with that.</summary>
    public string Line(SizeDecision? decision, bool isNeedSaid)
    {
        var takes = $"Copying the volume takes {SizeText.Duration(copy.TimeS)}";
        if (LinkBytesPerS is { } linkPerS)
        {
            var link = advice.Trials.Cluster.TypedRebuildRate?.Text(linkPerS) ?? ClusterAdvice.Rate(linkPerS);
            return $"{takes}. {advice.Name} streams new writes beside the copy, so the link must carry {link}. {IfHeld()}";
        }

        var rest = !CanSucceed ? " Even with that much WAL, the replica cannot catch up after the copy."
            : RetentionBytes > KeptBytes(decision)
                ? $" If your system trims its WAL during the copy, keep {advice.Unit.Text(DeviceBytes)}, or the rebuild restarts."
            : advice.Trials.SizesDevice ? WithLessRoom
            : $" The WAL device must hold that{(RetentionBytes is null ? $", plus {Headroom}," : "")} until the copy ends.";
        return isNeedSaid ? $"{takes}." : $"{takes} and needs {advice.CopySize(copy.Bytes)} of WAL.{rest}";
    }

    /// <summary>A version that sizes the device slows writes until the replay keeps up.</summary>
    private static bool KeepsUp(OutageTrials trials) => trials.SizesDevice || trials.WriteBytesPerS < trials.ReplayBytesPerS;

    private static double? LeastWhileTrimmed(OutageTrials trials, (double Bytes, double TimeS) copy)
    {
        var trimming = trials.With(parameters => parameters with { RebuildTail = RebuildTail.Rolling });
        var windowBytes = trials.Parameters.CheckpointWindowBytes;
        bool IsEnough(double bytes) => trimming.CopySucceeds(copy, bytes);
        var needsSize = KeepsUp(trials) && !IsEnough(windowBytes) && IsEnough(LeastRetention.MostBytes);
        return needsSize ? Bisection.Least(windowBytes, LeastRetention.MostBytes, IsEnough) : null;
    }

    /// <summary>What is kept once the advice is followed.</summary>
    private double KeptBytes(SizeDecision? decision) => decision is { SetsSize: true } ? decision.Bytes : advice.TodayBytes;

    private string IfHeld()
    {
        var holding = advice.Trials.With(parameters => parameters with { RebuildTail = RebuildTail.Held });

        // For a small copy, the headroom is less than the checkpoint window and the snapshot's lag.
        var bytes = Math.Max(HeldBytes, copy.Bytes + holding.Parameters.CheckpointWindowBytes + holding.Parameters.SnapshotLagBytes);
        return advice.Trials.Cluster.Version.CopiesLive ? "The rebuild needs no WAL."
            : !holding.CopySucceeds(copy) ? "A held copy (rebuild_tail=held) would never catch up."
            : $"A held copy (rebuild_tail=held) would instead need {advice.CopySize(bytes)} on the WAL device.";
    }
}
