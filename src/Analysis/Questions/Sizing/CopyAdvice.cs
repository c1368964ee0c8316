using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Sizing;

/// <summary>What a copy of the volume needs, under one of WalSweep's versions. Real servers have their own advice.</summary>
internal sealed class CopyAdvice
{
    /// <summary>The device holds a tenth more than the WAL written during a copy.</summary>
    public const double DeviceMargin = 1.1;

    private readonly ClusterAdvice _advice;
    private readonly OutageTrials _trials;
    private readonly (double Bytes, double TimeS) _copy;
    private readonly KeptToday? _today;

    /// <summary>Why the size does not decide whether a copy succeeds, as a sentence; null if it does.</summary>
    private readonly string? _obstacle;

    /// <param name="advice">The cluster.</param>
    /// <param name="copy">The WAL written during a copy, and its duration.</param>
    /// <param name="today">Today's size, if the user gave it.</param>
    /// <param name="disk">Null if the free space is unknown.</param>
    public CopyAdvice(ClusterAdvice advice, (double Bytes, double TimeS) copy, KeptToday? today, DiskAdvice? disk)
    {
        (_advice, _trials, _copy, _today, Disk) = (advice, advice.Trials, copy, today, disk);
        _obstacle = FindObstacle();
        RetentionBytes = _obstacle is null && !_trials.SizesDevice ? LeastWhileTrimmed() : null;
    }

    public static string Headroom => $"{NumberText.Percent(DeviceMargin - 1)} headroom";

    public DiskAdvice? Disk { get; }

    /// <summary>The least retention for a copy during which the log is trimmed. Null if the version keeps that WAL by itself.</summary>
    public double? RetentionBytes { get; }

    /// <summary>The space that a copy needs on the WAL device. It is rounded, or 1.1 × 400 GB would not fit in 440 GB.</summary>
    public double DeviceBytes => IsStreamed ? 0 : RetentionBytes ?? Math.Round(DeviceMargin * _copy.Bytes);

    /// <summary>The parts of that space, with a leading space; empty if it has no headroom.</summary>
    public string Breakdown => RetentionBytes is null ? $" ({_advice.CopySize(_copy.Bytes)} plus {Headroom})" : "";

    /// <summary>Whether only the free space prevents a copy.</summary>
    public bool ExceedsDisk => CanSucceed && DeviceBytes > Disk?.RoomBytes;

    /// <summary>0 if today's size is unknown.</summary>
    public double TodayBytes => _today is null ? 0 : _advice.Kept(_today);

    /// <summary>Whether a copy succeeds, given enough WAL.</summary>
    public bool CanSucceed => _obstacle is null;

    private bool IsStreamed => _trials.Cluster.Version.CopiesLive;

    private string WithLessRoom => $"With less room, {_advice.Name} slows writes during the rebuild, or refuses it.";

    /// <summary>Without --disk, the device is taken to be a config's default, or to hold today's size.</summary>
    public bool ExceedsDevice(double bytes) => Disk is null && bytes > Math.Max(new ScenarioParameters().WalCapacityBytes, TodayBytes);

    /// <summary>Whether a copy can fail although the advice on the outage is followed.</summary>
    public bool NeedsMoreThan(SizeDecision? decision)
    {
        if (_obstacle is not null || !HasSize(decision))
        {
            return false;
        }

        var keptBytes = KeptBytes(decision);
        var isSizeForCopy = _trials.SizesDevice || RetentionBytes is not null;
        return isSizeForCopy ? DeviceBytes > keptBytes : ExceedsDisk || (ExceedsDevice(DeviceBytes) && DeviceBytes > keptBytes);
    }

    /// <summary>What a copy needs, where <see cref="NeedsMoreThan"/> is true.</summary>
    public string NeedsMoreLine(SizeDecision? decision)
    {
        var (needed, disk) = (_advice.Unit.Text(DeviceBytes), ExceedsDisk ? $" That does not fit in {Disk!.Space}." : "");
        if (_trials.SizesDevice)
        {
            return $"A rebuild needs {needed} on the WAL device{Breakdown}.{disk} {WithLessRoom}";
        }

        if (RetentionBytes is null)
        {
            return $"A rebuild needs {needed} on the WAL device{Breakdown}, which {_advice.Name} reserves beyond its retention.{disk}";
        }

        var than = decision is { Action: SizeAction.Raise } ? "the outage needs" : KeptName(decision);
        var device = ExceedsDevice(DeviceBytes) ? " The WAL device must be larger still." : "";
        return $"A rebuild needs {needed} of WAL, which is more than {than}.{disk}{device} "
            + "With less, a system that trims its WAL during the copy restarts the rebuild over and over.";
    }

    /// <summary>How long a copy takes, and what it needs unless the answer has opened with that.</summary>
    public string Line(SizeDecision? decision, bool isNeedSaid)
    {
        var takes = $"Copying the volume takes {SizeText.Duration(_copy.TimeS)}";
        if (IsStreamed)
        {
            return $"{takes}, and keeps no WAL. {FourChoices.Condition}";
        }

        return isNeedSaid ? $"{takes}." : $"{takes} and needs {_advice.CopySize(_copy.Bytes)} of WAL. {_obstacle ?? WhatToKeep(decision)}";
    }

    private bool HasSize(SizeDecision? decision) => decision is { SetsSize: true } || _today is not null;

    /// <summary>What is kept once the advice is followed.</summary>
    private double KeptBytes(SizeDecision? decision) => decision is { SetsSize: true } ? decision.Bytes : TodayBytes;

    private string KeptName(SizeDecision? decision) => decision is { SetsSize: true } ? "the advised size" : $"today's {_today?.Text}";

    private string? FindObstacle()
    {
        if (!_trials.CopySucceeds(_copy))
        {
            return _advice.RoundsForCopy is { } rounds
                ? FormattableString.Invariant($"The replay after the copy needs a max_rounds of {rounds}.")
                : "Even with that much WAL, the replica cannot catch up after the copy.";
        }

        // A version that sizes the device slows writes until the replay keeps up.
        var isReplayTooSlow = !_trials.SizesDevice && _trials.WriteBytesPerS >= _trials.ReplayBytesPerS;
        return isReplayTooSlow ? "The replay after the copy cannot keep up with the writes." : null;
    }

    private string WhatToKeep(SizeDecision? decision)
    {
        if (RetentionBytes is { } least && least > KeptBytes(decision))
        {
            return $"If your system trims its WAL during the copy, keep {_advice.Unit.Text(least)}, or the rebuild restarts.";
        }

        var headroom = RetentionBytes is null ? $", plus {Headroom}," : "";
        return _trials.SizesDevice ? WithLessRoom : $"The WAL device must hold that{headroom} until the copy ends.";
    }

    private double? LeastWhileTrimmed()
    {
        var trimming = _trials.With(parameters => parameters with { RebuildTail = RebuildTail.Rolling });
        var windowBytes = _trials.Parameters.CheckpointWindowBytes;
        bool IsEnough(double bytes) => trimming.CopySucceeds(_copy, bytes);
        if (IsEnough(windowBytes) || !IsEnough(LeastRetention.MostBytes))
        {
            return null;
        }

        return ClusterAdvice.Least(windowBytes, LeastRetention.MostBytes, IsEnough);
    }
}
