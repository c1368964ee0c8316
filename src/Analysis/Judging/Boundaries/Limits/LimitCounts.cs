using WalSweep.Analysis.Counting;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Boundaries;

/// <summary>What lifting one limit does: in the scenarios that it decides, and along its ratio.</summary>
internal sealed class LimitCounts(V2Limit limit)
{
    /// <summary>A linear axis runs from 0 to 1.6, and a logarithmic one from 0.01 to a million. Both have an edge at 1.</summary>
    private const int _ranges = 32, _rangesPerUnit = 20, _rangesPerDecade = 4, _rangesBelowOne = 2 * _rangesPerDecade;

    private static readonly double _logOfTen = DeterministicMath.Log(10);

    private readonly PairedMeans[] _lifted = new PairedMeans[_ranges], _ofV15 = new PairedMeans[_ranges];
    private PairedMeans _decided;

    /// <summary>With the limit (before) and without it (after).</summary>
    public PairedMeans Decided => _decided;

    /// <summary>The first scenarios that it decides.</summary>
    public List<long> Cases { get; } = [];

    private bool IsLinear => limit.Kind == BoundaryKind.ReplayRate;

    public void AddDecided(long scenario, in MeasureValues with, in MeasureValues without)
    {
        _decided.Add(in with, in without);
        Cases.Add(scenario);
    }

    public void AddToChart(double ratio, in MeasureValues with, in MeasureValues without, in MeasureValues ofV15)
    {
        var place = IsLinear ? ratio * _rangesPerUnit : (DeterministicMath.Log(ratio) / _logOfTen * _rangesPerDecade) + _rangesBelowOne;
        if (place is >= 0 and < _ranges)
        {
            _lifted[(int)place].Add(in with, in without);
            _ofV15[(int)place].Add(in with, in ofV15);
        }
    }

    public void Add(LimitCounts other)
    {
        _decided.Add(in other._decided);
        Cases.AddRange(other.Cases.Take(SettingSearch.MostCases - Cases.Count));
        for (var range = 0; range < _ranges; range++)
        {
            _lifted[range].Add(in other._lifted[range]);
            _ofV15[range].Add(in other._ofV15[range]);
        }
    }

    /// <summary>Neighbouring ranges are joined until they have enough scenarios, but never across 1.</summary>
    public LimitPoint[] Points()
    {
        const int LeastScenarios = 30;
        var (points, lifted, ofV15, places) = (new List<LimitPoint>(), default(PairedMeans), default(PairedMeans), 0.0);
        for (var range = 0; range < _ranges; range++)
        {
            lifted.Add(in _lifted[range]);
            ofV15.Add(in _ofV15[range]);
            places += (range + 0.5) * _lifted[range].Scenarios;
            if (lifted.Scenarios >= LeastScenarios)
            {
                points.Add(new(RatioAt(places / lifted.Scenarios), lifted, ofV15));
            }

            if (lifted.Scenarios >= LeastScenarios || RatioAt(range + 1) == 1)
            {
                (lifted, ofV15, places) = (default, default, 0);
            }
        }

        return [.. points];
    }

    private double RatioAt(double place) =>
        IsLinear ? place / _rangesPerUnit : DeterministicMath.Exp((place - _rangesBelowOne) / _rangesPerDecade * _logOfTen);
}

/// <summary>A point of a limit's chart: V2 against V2 without the limit, and against V1.5.</summary>
internal readonly record struct LimitPoint(double Ratio, PairedMeans Lifted, PairedMeans OfV15);
