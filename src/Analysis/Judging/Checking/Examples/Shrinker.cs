using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Checking;

/// <summary>
/// Simplifies an example while <paramref name="stillShows"/> accepts it: drops faults, restores defaults, and shortens and rounds
/// numbers. Every fault keeps its end, and none is shortened below a second.
/// </summary>
internal sealed class Shrinker(Example example, Func<Example, bool> stillShows)
{
    private const int _passes = 3;

    private static readonly double[] _roundTimesS = [1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600];

    private Example _example = example;

    public Example Shrink(bool keepsParameters)
    {
        for (var pass = 0; pass < _passes; pass++)
        {
            DropFaults();
            if (!keepsParameters)
            {
                SimplifyParameters();
            }

            for (var index = 0; index < _example.Episodes.Count; index++)
            {
                SimplifyFault(index);
            }
        }

        return _example;
    }

    /// <summary>Drops the faults that are not needed, and moves the first to 1 s.</summary>
    public Example DropFaults()
    {
        for (var index = _example.Episodes.Count - 1; index >= 0; index--)
        {
            Try(_example with { Episodes = _example.Episodes.RemoveAt(index) });
        }

        var firstS = _example.Episodes.Select(episode => episode.StartS).DefaultIfEmpty(1).Min();
        if (firstS != 1)
        {
            Try(With(episode => episode.At(episode.StartS - firstS + 1)));
        }

        return _example;
    }

    /// <summary>Rounds to significant digits in the value's display unit.</summary>
    public static double Rounded(double value, UnitKind unit, int digits)
    {
        var scale = unit is UnitKind.Duration ? (value >= 2 * Units.Hour ? Units.Hour : value >= 120 ? 60 : 1) : 1.0;
        while (unit is UnitKind.Size or UnitKind.ByteRate && double.IsFinite(value) && value >= 1000 * scale)
        {
            scale *= 1024;
        }

        var text = (value / scale).ToString($"E{digits - 1}", CultureInfo.InvariantCulture);
        var rounded = scale * double.Parse(text, CultureInfo.InvariantCulture);
        return unit is UnitKind.Size or UnitKind.Count ? Math.Round(rounded) : rounded;
    }

    /// <summary>Roundings to 1…9 digits, stopping at the first that equals the value.</summary>
    private static IEnumerable<double> Rounder(double value, UnitKind unit) =>
        Enumerable.Range(1, 9).Select(digits => Rounded(value, unit, digits))
            .TakeWhile(rounded => rounded != value && double.IsFinite(value));

    private bool Try(Example candidate)
    {
        var shows = stillShows(candidate);
        _example = shows ? candidate : _example;
        return shows;
    }

    private void TryFirst(IEnumerable<Example> candidates) => _ = candidates.Any(Try);

    private Example With(Func<Episode, Episode> change) => _example with { Episodes = _example.Episodes.ConvertAll(change) };

    private Example With(int index, Episode episode) => _example with { Episodes = _example.Episodes.SetItem(index, episode) };

    private void SimplifyParameters()
    {
        Try(_example with { Durability = Durability.SyncQuorum });

        // The two rates often matter only as a ratio.
        var (write, replay) = (VolumeParameters.WriteRate, VolumeParameters.CatchupRate);
        if (_example.Values.ContainsKey(write) && _example.Values.TryGetValue(replay, out var replayPerS))
        {
            var scaled = _example.With(replay, replayPerS / _example.WriteRatePerS * write.Field!.Value.Default);
            Try(scaled with { Values = scaled.Values.Remove(write) });
        }

        foreach (var parameter in _example.Set.ToList())
        {
            var rounder = Rounder(_example.Values[parameter], parameter.Unit).Select(value => _example.With(parameter, value));
            TryFirst(rounder.Prepend(_example with { Values = _example.Values.Remove(parameter) }));
        }
    }

    private void SimplifyFault(int index)
    {
        Episode Own() => _example.Episodes[index];
        if (Own().Start.Kind == FaultKind.DiskLoss)
        {
            Try(With(index, Own() with { Start = Own().Start with { Kind = FaultKind.Crash } }));
            Try(With(index, Own() with { End = FaultKind.RestartSameAddress }));
        }

        if (Own().Start.Kind == FaultKind.Crash)
        {
            var asLink = Own() with { Start = Own().Start with { Kind = FaultKind.LinkDown }, End = FaultKind.LinkUp };
            TryFirst([With(index, asLink), With(index, Own() with { End = FaultKind.RestartSameAddress })]);
        }

        // Faults of the same length change together first. Later faults may keep their distance from the end.
        var (episode, unit) = (Own(), Own().Start.Kind == FaultKind.WriteRate ? UnitKind.Ratio : UnitKind.Duration);
        var lengthsS = _roundTimesS.Where(lengthS => lengthS < episode.LengthS || (lengthS == 1 && episode.LengthS is > 0 and < 1));
        TryFirst(lengthsS.Concat(Rounder(episode.LengthS, UnitKind.Duration)).SelectMany(lengthS => new[]
        {
            With(other => Math.Abs(other.LengthS - episode.LengthS) < 1e-6 ? other with { LengthS = lengthS } : other),
            With(other => other == episode ? other with { LengthS = lengthS }
                : other.StartS >= episode.EndS ? other.At(other.StartS + lengthS - episode.LengthS)
                : other),
            With(index, episode with { LengthS = lengthS }),
        }));

        episode = Own();
        var earlierS = _example.Episodes.SelectMany(other => new[] { other.StartS, other.EndS, Math.Ceiling(other.EndS + 1) }).Append(1)
            .Where(timeS => timeS < episode.StartS && double.IsInteger(timeS)).Order();
        var roundedS = double.IsInteger(episode.StartS)
            ? []
            : new[] { Math.Round(episode.StartS), Math.Ceiling(episode.StartS), Math.Round(episode.StartS, 2) };
        TryFirst(earlierS.Concat(roundedS).Select(startS => With(index, episode.At(startS))));
        episode = Own();
        TryFirst(
            Rounder(episode.Start.Value, unit).Select(value => With(index, episode with { Start = episode.Start with { Value = value } })));
    }
}
