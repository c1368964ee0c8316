using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Regions;

/// <summary>A value of <c>retention_bytes</c>, or a range of them.</summary>
internal sealed record RetentionRange(double FromBytes, double ToBytes);

/// <summary>One panel of a map of outcomes. Without a <c>Retention</c>, it mixes several.</summary>
internal sealed record RegionPanel(ProtocolVersion Version, OutcomeGrid Cells, RetentionRange? Retention = null)
{
    /// <summary>Those of its trials that are in the <see cref="RegionSample"/>.</summary>
    internal List<RegionTrial> Sampled { get; private init; } = [];

    /// <summary>The median of the WAL that those trials really keep; NaN without any.</summary>
    internal double KeptBytes { get; private init; } = double.NaN;

    /// <summary>Null unless the formula describes where this panel's catch-ups end.</summary>
    internal FormulaEdge? Edge { get; init; }

    /// <summary>Null unless the timer drops WAL that would have fitted.</summary>
    internal WalTimer? Timer { get; private init; }

    /// <summary>A trial's values on the two axes. The counts have the outage and the write rate in entries.</summary>
    internal Func<RegionTrial, (double X, double Y)> PlaceOf { get; init; } =
        trial => (trial.OutageS, trial.WriteBytesPerS / (Cells.Y.EntryBytes ?? double.NaN));

    /// <summary>Whether its axes are the outage and a write rate that is known in bytes.</summary>
    internal bool IsOverWriteBytes =>
        Cells.X.Column == WeatherParameters.Outage.Column && Cells.Y.Column == VolumeParameters.WriteRate.Column
        && Cells.Y.EntryBytes is not null;

    /// <summary>Adds what only single trials can tell.</summary>
    internal RegionPanel WithSample(RegionSample? sample)
    {
        var version = sample?.Versions.Find(one => one.Version == Version);
        var trials = version?.TrialsWith(Retention);
        if (version is null || trials is not [_, ..])
        {
            return this;
        }

        var isInBytes = Cells.Y.Unit != AxisUnit.PerSecond || Cells.Y.EntryBytes is not null;
        var hasEdge = version.EndsAtFormula && isInBytes && Cells.X.Column == WeatherParameters.Outage.Column;
        var timerDecides = trials.Exists(trial => trial.IsTimedOut && trial.MissedOverRetention <= 1);
        var isFixed = trials.TrueForAll(trial => trial.TimerS == version.TimerS);
        return this with
        {
            Sampled = trials,
            KeptBytes = RegionSample.Median(trials.ConvertAll(trial => trial.KeptBytes)),
            Edge = hasEdge ? FormulaEdge.Of(trials, Cells.Y, version.TimerS) : null,
            Timer = timerDecides ? new(version.TimerS, isFixed) : null,
        };
    }
}

/// <summary>The median <c>retention_time</c> of a panel, and whether all its trials have exactly that.</summary>
internal sealed record WalTimer(double MedianS, bool IsFixed);

/// <summary>Where the formula says that catch-up ends on a panel. Each function takes a value of the vertical axis.</summary>
/// <param name="BytesPerSAt">The write rate.</param>
/// <param name="KeptBytesAt">The WAL that is kept.</param>
/// <param name="TimerS">The median <c>retention_time</c>; infinite if no outage reaches it.</param>
internal sealed record FormulaEdge(Func<double, double> BytesPerSAt, Func<double, double> KeptBytesAt, double TimerS)
{
    /// <summary>The median stands for a term if its quartiles are less than this factor apart.</summary>
    private const double _mostSpread = 2.5;

    /// <summary>The share that catches up must fall this much across the line, or the map would show no edge there.</summary>
    private const double _leastDrop = 0.4;

    private double WindowBytes { get; init; }

    /// <summary>
    /// Null if a term that is not on an axis varies too much for one line, or if catch-ups go on beyond the line. They do where V1.5's
    /// retention exceeds the WAL device, because it then slows the writes. It is also null if the timer leaves no trial that fits.
    /// </summary>
    internal static FormulaEdge? Of(List<RegionTrial> trials, Axis y, double timerS)
    {
        var kept = trials.ConvertAll(trial => trial.KeptBytes);
        var (leastBytes, typicalBytes, mostBytes) = (kept.Min(), Typical(kept), kept.Max());
        var isOverRate = y.Column == VolumeParameters.WriteRate.Column;
        var isOverRetention = y.Column == VolumeParameters.RetentionBytes.Column;
        var bytesPerS = isOverRate ? double.NaN : Typical(trials.ConvertAll(trial => trial.WriteBytesPerS));
        var edge = new FormulaEdge(
            value => isOverRate ? value * (y.EntryBytes ?? 1) : bytesPerS,
            value => isOverRetention ? Math.Clamp(value, leastBytes, mostBytes) : typicalBytes,
            timerS)
        {
            WindowBytes = RegionSample.Median(trials.ConvertAll(trial => trial.WindowBytes)),
        };
        var within = RegionTrial.Count(trials.Where(trial => trial.FormulaSaysCatchup));
        var beyond = RegionTrial.Count(trials.Where(trial => trial.MissedOverRetention > 1 && !trial.IsTimedOut));
        var goesOn = within.ShareOf(OutcomeKind.CaughtUp) - beyond.ShareOf(OutcomeKind.CaughtUp) < _leastDrop;
        return goesOn || within.Total == 0 || double.IsNaN(edge.OutageSAt(y.Max)) ? null : edge;
    }

    /// <summary>The longest outage whose WAL fits.</summary>
    internal double OutageSAt(double value) => KeptBytesAt(value) / BytesPerSAt(value);

    /// <summary>The outage after which the timer has dropped the WAL; NaN if it does not fit by then anyway.</summary>
    internal double TimedOutageSAt(double value)
    {
        var outageS = Math.Max(TimerS, WindowBytes / BytesPerSAt(value));
        return outageS < OutageSAt(value) ? outageS : double.NaN;
    }

    /// <summary>The median, or NaN if the values are spread too widely.</summary>
    private static double Typical(List<double> values)
    {
        values.Sort();
        var quarter = values.Count / 4;
        return values[^(quarter + 1)] < _mostSpread * values[quarter] ? values[values.Count / 2] : double.NaN;
    }
}
