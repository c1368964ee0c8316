namespace WalSweep.Analysis.Sizing;

/// <summary>A copy that ends much sooner than an outage's catch-up.</summary>
/// <param name="Outage">The outage, with what its catch-up needs.</param>
/// <param name="RecoveryS">How long the replica takes to be back with a copy.</param>
/// <param name="BestBytes">The retention for the copy, and for the shorter outages that replay faster.</param>
internal sealed record FasterCopy(SizedOutage Outage, double RecoveryS, double BestBytes);

/// <summary>What a copy of the volume means for the size, under one of WalSweep's versions. Real servers have their own advice.</summary>
internal sealed class CopyAdvice
{
    /// <summary>A copy loads the primary and discards the replica's data, so it must save both half of the time and a minute.</summary>
    private const double _leastTimesFaster = 2, _leastSavedS = 60;

    /// <summary>A version reserves a tenth more than a copy's WAL.</summary>
    private const double _deviceMargin = 1.1;

    private readonly ClusterAdvice _advice;
    private readonly OutageTrials _trials;
    private readonly (double Bytes, double TimeS) _copy;
    private readonly SizeDecision? _decision;
    private readonly KeptToday? _today;

    /// <summary>The least retention for a copy during which the log is trimmed; null if the size has no say in that.</summary>
    private readonly double? _whileTrimmedBytes;

    private CopyAdvice(ClusterAdvice advice, (double Bytes, double TimeS) copy, SizeDecision? decision, KeptToday? today)
    {
        (_advice, _trials, _copy, _decision, _today) = (advice, advice.Trials, copy, decision, today);
        _whileTrimmedBytes = Obstacle() is null ? LeastWhileTrimmed() : null;
    }

    /// <summary>Null unless the user gave the volume's size, and a copy is much faster.</summary>
    public FasterCopy? Faster { get; private set; }

    /// <summary>The retention that a copy needs, if today's or the advised one is less; otherwise null.</summary>
    public double? MissingRetentionBytes => HasSize && _whileTrimmedBytes > KeptBytes ? _whileTrimmedBytes : null;

    private bool HasSize => _decision is { SetsSize: true } || _today is not null;

    private double TodayBytes => _today is null ? 0 : _advice.Kept(_today);

    /// <summary>What is kept once the advice is followed.</summary>
    private double KeptBytes => _decision is { SetsSize: true } ? _decision.Bytes : TodayBytes;

    private string KeptName => _decision is { SetsSize: true } ? "the advised size" : $"the {_today?.Text} you keep";

    /// <summary>Null for a real server, and if the user did not ask about a copy.</summary>
    public static CopyAdvice? For(ClusterAdvice advice, SizeDecision? decision, SizedOutage? deciding, KeptToday? today)
    {
        if (advice.System is not null || advice.Copy is not { } copy)
        {
            return null;
        }

        var found = new CopyAdvice(advice, copy, decision, today);
        found.Faster = deciding is { } outage ? found.FindFaster(outage) : null;
        return found;
    }

    /// <summary>How long a copy takes, and what it needs unless the answer has opened with that.</summary>
    public string Line(SizeFinding? opening)
    {
        var takes = $"A copy of the volume takes {SizeText.Duration(_copy.TimeS)}";
        return opening == SizeFinding.CopyNeedsMore
            ? $"{takes}."
            : $"{takes} and needs {_advice.CopySize(_copy.Bytes)} of WAL. {Obstacle() ?? WhatToKeep()}";
    }

    /// <summary>The opening for <see cref="SizeFinding.CopyNeedsMore"/>.</summary>
    public string NeedsMore(double roomBytes)
    {
        var neededBytes = MissingRetentionBytes!.Value;
        var than = _decision is { SetsSize: true } ? "the outage does" : KeptName;
        var disk = neededBytes > roomBytes ? " That much does not fit on the disk." : "";
        return $"A copy needs {_advice.Unit.Text(neededBytes)} of WAL, which is more than {than}. "
            + $"If your system trims its log during a copy, copies repeat with less.{disk}";
    }

    /// <summary>The opening for <see cref="SizeFinding.CopyIsFaster"/>: the two times, and then what to keep.</summary>
    public string[] IsFaster()
    {
        var (outage, recoveryS, bestBytes) = Faster!;
        var guess = _trials.Cluster.RebuildRate is null ? ", if the guess of --rebuild-rate is right" : "";
        var times = $"A copy is faster than a catch-up{guess}: after an outage of {SizeText.Duration(outage.LengthS)}, "
            + $"the replica is back in {SizeText.Duration(recoveryS)} instead of {SizeText.Duration(outage.CatchUpS)}.";
        var needed = _advice.Unit.Text(_decision!.NeededBytes);
        if (_decision.Action == SizeAction.Keep)
        {
            return [times, $"Today's {_today!.Text} avoids the copy all the same. Only {needed} is needed for that."];
        }

        var keep = TodayBytes >= bestBytes ? "So keep the retention as it is." : $"So keep only {_advice.Unit.Text(bestBytes)} of WAL.";
        var deviceBytes = _deviceMargin * _copy.Bytes;
        var device = deviceBytes > Math.Max(new ScenarioParameters().WalCapacityBytes, TodayBytes)
            ? $" The WAL device must hold {_advice.Unit.Text(deviceBytes)} for the copy."
            : "";
        return [times, $"{keep}{device} To avoid the copy anyway, keep {needed}."];
    }

    /// <summary>Why the retention does not decide whether a copy succeeds; null if it may.</summary>
    private string? Obstacle()
    {
        if (!_trials.CopySucceeds(_copy))
        {
            return _advice.RoundsForCopy is { } rounds
                ? FormattableString.Invariant($"The replay after it needs a max_rounds of {rounds}.")
                : "Even with that much WAL, the replica cannot catch up after the copy.";
        }

        if (_trials.SizesDevice)
        {
            return $"With less room, {_advice.Name} slows writes during the copy, or refuses it.";
        }

        return _trials.WriteBytesPerS >= _trials.ReplayBytesPerS ? "The replay after it cannot keep up with the writes." : null;
    }

    private string WhatToKeep()
    {
        var more = HasSize && KeptBytes < _copy.Bytes ? $"That is more than {KeptName}. " : "";
        return _whileTrimmedBytes is { } least && least > KeptBytes
            ? $"{more}If your system trims its log during a copy, copies repeat unless you keep {_advice.Unit.Text(least)}."
            : $"{more}It must be kept until the copy ends.";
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

    /// <summary>Simulates the outage with just enough WAL for a copy. Versions that size the device choose a copy by themselves.</summary>
    private FasterCopy? FindFaster(SizedOutage outage)
    {
        if (_trials.Cluster.VolumeSize is null || _trials.SizesDevice)
        {
            return null;
        }

        var forCopyBytes = _whileTrimmedBytes ?? _trials.Parameters.CheckpointWindowBytes;
        var copied = _trials.Run(outage, forCopyBytes);
        var recoveryS = copied.WorstRecoveryS;
        var isMuchFaster = outage.CatchUpS >= Math.Max(_leastTimesFaster * recoveryS, recoveryS + _leastSavedS);
        if (copied is not { Ended: Ending.Completed, Rebuilds: 1 } || !isMuchFaster)
        {
            return null;
        }

        var breakEvenS = ClusterAdvice.Bisect(0, outage.LengthS, lengthS => _advice.Worst(lengthS).CatchUpS <= recoveryS);
        var forReplayBytes = Math.Min(_advice.Worst(breakEvenS).Bytes, outage.Bytes);
        return new(outage, recoveryS, Math.Max(forCopyBytes, forReplayBytes));
    }
}
