using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// A sweep's first scenarios, simulated again for the report's map. They give its edges and the scenarios to replay, because stored counts
/// lack the values of single scenarios.
/// </summary>
/// <param name="Config">The sweep.</param>
/// <param name="Swept">The terms of each scenario, without any variant's settings.</param>
/// <param name="Versions">The trials of those versions that this program can simulate.</param>
internal sealed record RegionSample(SweepConfig Config, FormulaTerms[] Swept, List<VersionRegions> Versions)
{
    /// <summary>How many ran. Those without an outage are on no map.</summary>
    internal int Scenarios => Swept.Length;

    /// <summary>Null if too few scenarios have an outage, or if this program can simulate none of the versions.</summary>
    internal static RegionSample? Simulate(SweepConfig config, List<ProtocolVersion> versions, Lab lab)
    {
        var known = versions.FindAll(config.CanRepeat);
        var terms = known.Count == 0 ? [] : FormulaTerms.Draw(config, version: null, lab.Get(new SampleStudy(config)).Count);
        if (terms.Count(one => one.IsOnMap) < Sample.Least)
        {
            return null;
        }

        var trials = lab.Map(known, version => VersionRegions.Simulate(config, version, terms, lab));
        return new(config, terms, [.. trials]);
    }

    /// <summary>The distinct values in ascending order, or none if there are too many.</summary>
    internal static List<double> FewValues(IEnumerable<double> values, int most)
    {
        List<double> distinct = [.. values.Distinct().Take(most + 1).Order()];
        return distinct.Count > most ? [] : distinct;
    }

    internal static double Median(List<double> values) => values.Order().ElementAt(values.Count / 2);

    /// <summary>The numbers of the scenarios that belong on a row of the map.</summary>
    internal int[] ScenariosWith(RetentionRange? retention) =>
        [.. Enumerable.Range(0, Scenarios).Where(at => Swept[at].IsOnMap && retention?.Has(Swept[at].RetentionBytes) != false)];

    /// <summary>The values of some scenarios, for each of some columns: the first outage, the load, or a parameter that varies.</summary>
    internal List<double[]> ValuesOf(int[] scenarios, List<(string Column, AxisUnit Unit)> columns)
    {
        var (drawn, varied) = (new ScenarioBuffer(Config.CreateSource()), Config.Specs.Varied.ToList());
        Func<int, double> ReaderOf((string Column, AxisUnit Unit) wanted)
        {
            var index = varied.FindIndex(parameter => parameter.Column == wanted.Column);
            var isInBytes = wanted.Unit == AxisUnit.BytesPerSecond && index >= 0 && varied[index].Unit == UnitKind.EntryRate;
            return wanted.Column switch
            {
                MapPlan.LoadColumn => scenario => Swept[scenario].WriteBytesPerS / Swept[scenario].ReplayBytesPerS,
                _ when wanted.Column == WeatherParameters.Outage.Column => scenario => Swept[scenario].OutageS,
                _ when wanted == (VolumeParameters.WriteRate.Column, AxisUnit.BytesPerSecond) => scenario => Swept[scenario].WriteBytesPerS,
                _ => _ => drawn.Varied[index] * (isInBytes ? drawn.Parameters.EntryBytes : 1),
            };
        }

        var (readers, values) = (columns.ConvertAll(ReaderOf), columns.ConvertAll(_ => new double[scenarios.Length]));
        foreach (var (place, scenario) in scenarios.Index())
        {
            drawn.Draw(scenario);
            for (var column = 0; column < readers.Count; column++)
            {
                values[column][place] = readers[column](scenario);
            }
        }

        return values;
    }

    /// <summary>Each version's first trials on a row of a map.</summary>
    internal Dictionary<ProtocolVersion, List<PlacedTrial>> Place(RetentionRange? retention, Axis x, Axis y, int most = int.MaxValue)
    {
        int[] scenarios = [.. ScenariosWith(retention).Take(most)];
        var values = ValuesOf(scenarios, [(x.Column, x.Unit), (y.Column, y.Unit)]);
        List<PlacedTrial> TrialsOf(VersionRegions version) =>
            [.. scenarios.Select((scenario, place) => new PlacedTrial(version.TrialOf(scenario), values[0][place], values[1][place]))];
        return Versions.ToDictionary(version => version.Version, TrialsOf);
    }
}
