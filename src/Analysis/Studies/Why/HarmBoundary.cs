using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Why;

/// <summary>
/// Says in one sentence where a version has a harm. It tries three known boundaries, and then the patterns of <c>why</c>, but not their
/// products of parameters.
/// </summary>
internal sealed class HarmBoundary
{
    /// <summary>The answer has one sentence for the cause, which would mislead if it left out more of the cases.</summary>
    private const double _leastCoverage = 0.9;

    /// <summary>Below this, the harm is not the rule beyond the boundary.</summary>
    private const double _leastPrecision = 0.9;

    private static readonly Feature _outage = new("outage", UnitKind.Duration, (mixer, _) => mixer.Weather.FirstOutageS);

    private static readonly Feature _writes = OfCluster("write_rate", UnitKind.ByteRate, (in p) => p.WriteRatePerS * p.EntryBytes);
    private static readonly Feature _replay = OfCluster("catchup_rate", UnitKind.ByteRate, (in p) => p.CatchupRatePerS * p.EntryBytes);
    private static readonly Feature _link = OfCluster("rebuild_rate", UnitKind.ByteRate, (in p) => p.RebuildRateBytesPerS);

    private static readonly Feature _retention = OfCluster("retention_bytes", UnitKind.Size, RetainedWal.Bytes);

    private readonly List<Feature> _ofWhy;
    private readonly Dictionary<Feature, double[]> _values;
    private readonly bool[] _isCase;

    private HarmBoundary(SweepConfig config, Question question, int scenarios, ParallelOptions options)
    {
        // A write stall keeps the backlog small, so the backlog is its effect and not its cause.
        _ofWhy = Feature.AllOf(config, question.Version)
            .FindAll(feature => question.Event.Share != Measure.WriteStall || !feature.IsOfBacklog);
        _values = _ofWhy.Concat([_outage, _writes, _replay, _link, _retention]).ToDictionary(one => one, _ => new double[scenarios]);
        _isCase = new bool[scenarios];
        ScenarioMixer.For(scenarios, config, options, (mixer, scenario) =>
        {
            var trials = mixer.Begin(scenario).Run(question);
            _isCase[scenario] = question.SeverityOf(trials) > 0;
            foreach (var (feature, values) in _values)
            {
                values[scenario] = feature.Of(mixer, trials.Own);
            }
        });
    }

    private delegate double ClusterValue(in ScenarioParameters cluster);

    /// <summary>Such as "V2 rebuilds when outage × write rate exceeds the retention: after 137 s." Empty if nothing explains it.</summary>
    public static string Find(ScenarioSet scenarios, ProtocolVersion version, Measure harm, CancellationToken stop)
    {
        var options = new ParallelOptions { MaxDegreeOfParallelism = InParallel.Threads, CancellationToken = stop };
        var question = new Question(version, EventOf(harm), Than: null);
        var survey = new HarmBoundary(scenarios.Config, question, scenarios.Count, options);
        var formula = FormulasFor(scenarios.Config, version, harm).FirstOrDefault(survey.Explains);
        if (formula is not null)
        {
            return $"{question.Text} {When(survey.IsSharp(formula))} {formula.Text}{survey.ThresholdOf(formula)}.";
        }

        var patterns =
            new PatternFinder(survey._ofWhy, [.. survey._ofWhy.Select(one => survey._values[one])], survey._isCase, options).Find();
        if (patterns is not [{ Coverage: >= _leastCoverage } first, ..])
        {
            return "";
        }

        var isSharp = first.Precision >= _leastPrecision && Edge.AreSharp(first.Edges, survey._isCase);
        return $"{question.Text} {When(isSharp)} {first.Text}.";
    }

    /// <summary>A bare "when" reads as a threshold.</summary>
    private static string When(bool isSharp) => isSharp ? "when" : "mostly when";

    private static Feature OfCluster(string key, UnitKind unit, ClusterValue valueOf) =>
        new(key, unit, (mixer, _) => valueOf(in mixer.Scenario.Parameters));

    /// <summary>The sentence follows a headline that has defined the harm, so its verb is short.</summary>
    private static BadEvent EventOf(Measure harm) => harm switch
    {
        _ when harm == Measure.NoRebuild => BadEvent.Of(Measure.Rebuilt),
        _ when harm == Measure.WriteStall => BadEvent.Of(harm) with { Verb = "stalls writes" },
        _ => BadEvent.Of(harm),
    };

    /// <summary>Only the boundaries that this version has, and that can cause this harm.</summary>
    private static IEnumerable<Formula> FormulasFor(SweepConfig config, ProtocolVersion version, Measure harm)
    {
        if (harm == Measure.NotRecovered && config.Specs.RebuildTailOf(version) == RebuildTail.Shared)
        {
            yield return new("the writes fill the link", [_writes], _link);
        }

        if (harm == Measure.NoRebuild || (harm == Measure.NotRecovered && !config.Specs.Streams(version)))
        {
            yield return new("writes outrun the catch-up", [_writes], _replay);
        }

        if (harm == Measure.NoRebuild && RetainedWal.UsesSweptRetention(version))
        {
            var specs = config.Specs.For(version);
            var isCapped = specs.Support(VolumeParameters.WalCapacityBytes).Max < specs.Support(VolumeParameters.RetentionBytes).Min;
            yield return new($"outage × write rate exceeds the {(isCapped ? "WAL device" : "retention")}", [_outage, _writes], _retention);
        }
    }

    private double ProductIn(int scenario, IEnumerable<Feature> factors) =>
        factors.Aggregate(1.0, (product, factor) => product * _values[factor][scenario]);

    private bool Explains(Formula formula)
    {
        bool IsBeyond(int scenario) => ProductIn(scenario, formula.Factors) >= _values[formula.Limit][scenario];
        var beyond = Enumerable.Range(0, _isCase.Length).Where(IsBeyond).ToList();
        var explained = beyond.Count(scenario => _isCase[scenario]);
        return explained > 0 && explained >= _leastCoverage * _isCase.Count(isCase => isCase)
            && explained >= _leastPrecision * beyond.Count;
    }

    private bool IsSharp(Formula formula)
    {
        double ShareOfLimit(int scenario) => ProductIn(scenario, formula.Factors) / _values[formula.Limit][scenario];
        double[] shares = [.. Enumerable.Range(0, _isCase.Length).Select(ShareOfLimit)];

        // Reaching the limit is enough, as when the writes exactly fill the link.
        return Edge.AreSharp([new(shares, Math.BitDecrement(1.0), IsLower: true)], _isCase);
    }

    /// <summary>Solves the formula for the one input that varies. If none does, it takes the outage, or else the limit.</summary>
    private string ThresholdOf(Formula formula)
    {
        var varying = formula.Factors.Append(formula.Limit).Where(input => _values[input].Distinct().Skip(1).Any()).ToList();
        if (varying.Count > 1)
        {
            return "";
        }

        var input = varying.FirstOrDefault(formula.Factors.Contains(_outage) ? _outage : formula.Limit);
        if (input == formula.Limit)
        {
            return $": {input.Name} must exceed the {SpecText.Brief(ProductIn(0, formula.Factors), input.Unit)} that are written";
        }

        var threshold = _values[formula.Limit][0] / ProductIn(0, formula.Factors.Except([input]));
        return input == _outage
            ? $": after {NumberText.Duration(threshold)}"
            : $": above {SpecText.Brief(threshold, input.Unit)} of writes";
    }

    /// <summary>A boundary at which the product of some inputs reaches a limit.</summary>
    private sealed record Formula(string Text, Feature[] Factors, Feature Limit);
}
