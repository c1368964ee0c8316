using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Regions;

/// <summary>The trials whose missed WAL ÷ retention is above <c>From</c> and at most <c>To</c>. <c>Ratio</c> is their median.</summary>
internal sealed record CliffPoint(double From, double To, double Ratio, OutcomeCounts Outcomes);

/// <summary>A version's outcomes over missed WAL ÷ retention, for the sweep's retentions within a range.</summary>
internal sealed record CliffCurve(VersionRegions Source, double FromBytes, double ToBytes, List<CliffPoint> Points)
{
    private const int _leastTrialsPerPoint = 20;
    private const int _mostCurves = 6;
    private const int _partsOfRange = 3;

    /// <summary>They are close together around 1, so that a cliff looks like one.</summary>
    private static readonly double[] _edges =
        [0, 1e-4, 1e-3, 0.003, 0.01, 0.03, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 2, 4, 10, 30, 100, 1e3, 1e4, double.PositiveInfinity];

    internal static CliffCurve OverAllRetentions(VersionRegions version) => Count(version, 0, double.PositiveInfinity);

    /// <summary>The main version's curve for each retention, or for each third of their range.</summary>
    internal static List<CliffCurve> ByRetention(RegionSample sample)
    {
        if (!VersionRegions.UsesSweptRetention(sample.Main.Version))
        {
            return [OverAllRetentions(sample.Main)];
        }

        if (sample.Retentions.Count is > 0 and <= _mostCurves)
        {
            return sample.Retentions.ConvertAll(retention => Count(sample.Main, retention, retention));
        }

        double[] retentions = [.. sample.Main.Trials.ConvertAll(trial => trial.RetentionBytes).Distinct()];
        Array.Sort(retentions);
        var parts = retentions.Chunk((retentions.Length + _partsOfRange - 1) / _partsOfRange);
        return [.. parts.Select(part => Count(sample.Main, part[0], part[^1]))];
    }

    private static CliffCurve Count(VersionRegions version, double fromBytes, double toBytes)
    {
        var trials = version.TrialsWith(new(fromBytes, toBytes));
        var byUpperEdge = Enumerable.Range(0, trials.Count).ToLookup(place => UpperEdgeOf(trials[place]));
        List<CliffPoint> points = [];
        for (var edge = 1; edge < _edges.Length; edge++)
        {
            var places = byUpperEdge[edge].ToList();
            if (places.Count >= _leastTrialsPerPoint)
            {
                var ratio = RegionSample.Median(places.ConvertAll(place => trials[place].MissedOverRetention));
                points.Add(new(_edges[edge - 1], _edges[edge], ratio, RegionTrial.Count(places.Select(place => trials[place]))));
            }
        }

        return new(version, fromBytes, toBytes, points);
    }

    private static int UpperEdgeOf(RegionTrial trial)
    {
        var found = Array.BinarySearch(_edges, trial.MissedOverRetention);
        return found >= 0 ? found : ~found;
    }
}
