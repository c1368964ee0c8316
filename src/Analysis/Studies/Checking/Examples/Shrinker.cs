namespace WalSweep.Analysis.Checking;

/// <summary>
/// Simplifies an example while <paramref name="stillShows"/> accepts it: drops faults, restores defaults, and shortens and rounds
/// numbers. Every fault keeps its end, and none is shortened below a second.
/// </summary>
internal sealed class Shrinker(Example example, Func<Example, bool> stillShows)
{
    private const int _passes = 3, _mostDigits = 9;

    /// <summary>Faults whose lengths differ by less than this count as equally long.</summary>
    private const double _sameLengthS = 1e-6;

    private static readonly double[] _roundTimesS = [1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600];

    private Example _example = example;

    /// <summary>Whether each fault stays what it is. Otherwise a crash may become a cut link, for example.</summary>
    public bool KeepsKinds { get; init; }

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
                if (!KeepsKinds)
                {
                    SimplifyKind(index);
                }

                SimplifyLength(index);
                SimplifyStart(index);
                SimplifyValue(index);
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

        var firstS = _example.Episodes.IsEmpty ? 1 : _example.Episodes.Min(episode => episode.StartS);
        if (firstS != 1)
        {
            Try(WithEach(episode => episode.At(episode.StartS - firstS + 1)));
        }

        return _example;
    }

    /// <summary>Rounds to significant digits in the value's display unit.</summary>
    public static double Rounded(double value, UnitKind unit, int digits)
    {
        var scale = DisplayScale(value, unit);
        var text = (value / scale).ToString($"E{digits - 1}", CultureInfo.InvariantCulture);
        var rounded = scale * double.Parse(text, CultureInfo.InvariantCulture);
        return unit is UnitKind.Size or UnitKind.Count ? Math.Round(rounded) : rounded;
    }

    /// <summary>The size of the unit in which a value is shown, such as 60 for minutes or 1024 for KiB.</summary>
    private static double DisplayScale(double value, UnitKind unit)
    {
        const double Minute = 60;
        if (unit is UnitKind.Duration)
        {
            return value switch
            {
                >= 2 * Units.Hour => Units.Hour,
                >= 2 * Minute => Minute,
                _ => 1,
            };
        }

        var scale = 1.0;
        if (unit is UnitKind.Size or UnitKind.ByteRate && double.IsFinite(value))
        {
            while (value >= 1000 * scale)
            {
                scale *= 1024;
            }
        }

        return scale;
    }

    /// <summary>A value rounded to one digit, then to two, and so on, until rounding no longer changes it.</summary>
    private static IEnumerable<double> Roundings(double value, UnitKind unit)
    {
        for (var digits = 1; digits <= _mostDigits; digits++)
        {
            var rounded = Rounded(value, unit, digits);
            if (rounded == value || !double.IsFinite(value))
            {
                yield break;
            }

            yield return rounded;
        }
    }

    /// <summary>Takes a candidate if it still shows the flaw.</summary>
    private void Try(Example candidate) => TryFirst([candidate]);

    /// <summary>Takes the first candidate that still shows the flaw, and tries no later one.</summary>
    private void TryFirst(IEnumerable<Example> candidates) => _example = candidates.FirstOrDefault(stillShows, _example);

    private Example WithEach(Func<Episode, Episode> change) => _example with { Episodes = _example.Episodes.ConvertAll(change) };

    private Example With(int index, Episode episode) => _example with { Episodes = _example.Episodes.SetItem(index, episode) };

    private void SimplifyParameters()
    {
        Try(_example with { Durability = Durability.SyncQuorum });

        // The two rates often matter only as a ratio.
        var write = VolumeParameters.WriteRate;
        var replay = VolumeParameters.CatchupRate;
        if (_example.Values.ContainsKey(write) && _example.Values.TryGetValue(replay, out var replayPerS))
        {
            var scaled = _example.With(replay, replayPerS / _example.WriteRatePerS * write.Field!.Value.Default);
            Try(scaled with { Values = scaled.Values.Remove(write) });
        }

        foreach (var parameter in _example.Set.ToList())
        {
            var withDefault = _example with { Values = _example.Values.Remove(parameter) };
            var rounded = Roundings(_example.Values[parameter], parameter.Unit).Select(value => _example.With(parameter, value));
            TryFirst(rounded.Prepend(withDefault));
        }
    }

    /// <summary>Tries a crash for a lost disk, a cut link for a crash, and a restart at the old address.</summary>
    private void SimplifyKind(int index)
    {
        // Each try can change the episode, so it is read anew each time.
        Episode Current() => _example.Episodes[index];
        Episode StartingWith(FaultKind kind) => Current() with { Start = Current().Start with { Kind = kind } };
        Episode AtOldAddress() => Current() with { End = FaultKind.RestartSameAddress };

        if (Current().Start.Kind == FaultKind.DiskLoss)
        {
            Try(With(index, StartingWith(FaultKind.Crash)));
            Try(With(index, AtOldAddress()));
        }

        if (Current().Start.Kind == FaultKind.Crash)
        {
            var asCutLink = StartingWith(FaultKind.LinkDown) with { End = FaultKind.LinkUp };
            TryFirst([With(index, asCutLink), With(index, AtOldAddress())]);
        }
    }

    /// <summary>Tries the shorter round lengths, and then roundings of the length. A fault of under a second may grow to one.</summary>
    private void SimplifyLength(int index)
    {
        var oldS = _example.Episodes[index].LengthS;
        var isUnderSecond = oldS is > 0 and < 1;
        var roundS = Array.FindAll(_roundTimesS, lengthS => lengthS < oldS || (lengthS == 1 && isUnderSecond));
        double[] lengthsS = [.. roundS, .. Roundings(oldS, UnitKind.Duration)];
        TryFirst(lengthsS.SelectMany(lengthS => WaysToResize(index, lengthS)));
    }

    /// <summary>
    /// First, all faults of the same length change together. Then later faults keep their distance from this one's end. Last, it changes
    /// alone.
    /// </summary>
    private Example[] WaysToResize(int index, double lengthS)
    {
        var episode = _example.Episodes[index];

        Episode ResizeIfAsLong(Episode other) =>
            Math.Abs(other.LengthS - episode.LengthS) < _sameLengthS ? other with { LengthS = lengthS } : other;

        Episode ResizeOrShift(Episode other)
        {
            if (other == episode)
            {
                return other with { LengthS = lengthS };
            }

            return other.StartS >= episode.EndS ? other.At(other.StartS + lengthS - episode.LengthS) : other;
        }

        return [WithEach(ResizeIfAsLong), WithEach(ResizeOrShift), With(index, episode with { LengthS = lengthS })];
    }

    /// <summary>Tries earlier whole seconds, namely 1 s and those around other faults, and then roundings of the start.</summary>
    private void SimplifyStart(int index)
    {
        var episode = _example.Episodes[index];
        var aroundFaultsS = _example.Episodes.SelectMany(other => new[] { other.StartS, other.EndS, Math.Ceiling(other.EndS + 1) });
        List<double> landmarksS = [1, .. aroundFaultsS];

        var startsS = landmarksS.FindAll(timeS => timeS < episode.StartS && double.IsInteger(timeS));
        startsS.Sort();
        if (!double.IsInteger(episode.StartS))
        {
            startsS.Add(Math.Round(episode.StartS));
            startsS.Add(Math.Ceiling(episode.StartS));
            startsS.Add(Math.Round(episode.StartS, 2));
        }

        TryFirst(startsS.Select(startS => With(index, episode.At(startS))));
    }

    private void SimplifyValue(int index)
    {
        var episode = _example.Episodes[index];
        var unit = episode.Start.Kind == FaultKind.WriteRate ? UnitKind.Ratio : UnitKind.Duration;
        Example WithValue(double value) => With(index, episode with { Start = episode.Start with { Value = value } });
        TryFirst(Roundings(episode.Start.Value, unit).Select(WithValue));
    }
}
