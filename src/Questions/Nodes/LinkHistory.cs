namespace WalSweep.Questions.Nodes;

/// <summary>The share of a node's link that a busy backlog or copy gets, in a few steps from the end of the outage.</summary>
internal sealed class LinkHistory
{
    /// <summary>A new step begins if the share is off the step's mean by this factor.</summary>
    private const double _clearChange = 1.5;

    /// <summary>A step lasts at least this long, and this share of the time before it. So their number grows with the logarithm.</summary>
    private const double _leastStepS = 5, _leastShareOfPast = 0.5;

    private readonly List<(double UntilS, double BytesPerS)> _steps = [];
    private double _stepFromS, _stepBytes;

    /// <summary>The share once the node is whole.</summary>
    public required double SpareBytesPerS { get; init; }

    /// <summary>When the last step ends.</summary>
    public double EndS => _steps.Count == 0 ? 0 : _steps[^1].UntilS;

    /// <summary>Adds the time from <see cref="EndS"/> to a later moment. A step has the mean share of its time.</summary>
    public void Extend(double untilS, double bytesPerS)
    {
        var fromS = EndS;
        if (_steps.Count == 0 || IsNewStep(bytesPerS))
        {
            _steps.Add(default);
            (_stepFromS, _stepBytes) = (fromS, 0);
        }

        _stepBytes += (untilS - fromS) * bytesPerS;
        _steps[^1] = (untilS, _stepBytes / (untilS - _stepFromS));
    }

    /// <summary>The share at a time, and when it next changes. <paramref name="backS"/> is when the outage ends.</summary>
    public (double BytesPerS, double UntilS) At(double nowS, double backS)
    {
        foreach (var (untilS, bytesPerS) in _steps)
        {
            if (nowS < backS + untilS)
            {
                return (bytesPerS, backS + untilS);
            }
        }

        return (SpareBytesPerS, double.PositiveInfinity);
    }

    private bool IsNewStep(double bytesPerS)
    {
        var meanBytesPerS = _steps[^1].BytesPerS;
        var isLongEnough = EndS - _stepFromS >= Math.Max(_leastStepS, _leastShareOfPast * _stepFromS);
        return isLongEnough && (bytesPerS > _clearChange * meanBytesPerS || meanBytesPerS > _clearChange * bytesPerS);
    }
}
