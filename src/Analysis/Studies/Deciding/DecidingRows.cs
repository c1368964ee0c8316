using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Studies;

internal enum RowRole
{
    AsConfigured,
    Settings,
    Hardware,

    /// <summary>Without a fault or the latency. Nobody can choose that, so it is never advised.</summary>
    Cause,

    /// <summary>What a version does if the writes and the copy share one link.</summary>
    SharedLink,

    /// <summary>A design that only serves for comparison.</summary>
    Reference,
}

/// <summary>A row of the answer's table: a version with some changes, on the same scenarios as every other row.</summary>
internal sealed record DecidingRow(ProtocolVersion Version, RowRole Kind, List<Change> Changes, ExperimentResult Result)
{
    /// <summary>Null unless the curves of V2's limits have chosen its changes.</summary>
    internal TunedLimits? Tuning { get; init; }

    /// <summary>Whether it clearly helps, in the table or on a curve, and does no harm.</summary>
    internal bool IsAdvisable(DecidingRow asConfigured)
    {
        var helps = RowRules.Helps(Result, asConfigured.Result) || Tuning is { LessLate: not null } or { DropsCheck: true };
        return helps && !RowRules.DoesHarm(Result, asConfigured.Result);
    }
}

/// <summary>Picks the rows of the answer, and so its advice. It simulates each row on the report's sample.</summary>
/// <param name="sweep">It ends where the sweep has got to.</param>
/// <param name="lab">Keeps the results, so any study may ask for the same rows again.</param>
internal sealed class DecidingRows(SweepConfig sweep, Lab lab)
{
    /// <summary>A sample that long trials have shrunk shrinks the search as much, but only to this many.</summary>
    private const int _leastGlanced = 512;

    public ScenarioSet Scenarios { get; } = lab.Get(new SampleStudy(sweep));

    /// <summary>The best of a version's rows of one kind that can be advised. A tuned one comes first. Null if there is none.</summary>
    public static DecidingRow? BestOf(List<DecidingRow> rows, RowRole kind)
    {
        DecidingRow? best = null;
        foreach (var row in rows.Where(row => row.Kind == kind && row.IsAdvisable(rows[0])))
        {
            if (row.Tuning is not null)
            {
                return row;
            }

            if (best is null || RowRules.IsBetter(row.Result, best.Result))
            {
                best = row;
            }
        }

        return best;
    }

    /// <summary>Settings, unless they cut no harm of the table, or leave a severe one that hardware cures. Null without either.</summary>
    public static DecidingRow? AdviceAmong(List<DecidingRow> rows)
    {
        var settings = BestOf(rows, RowRole.Settings);
        var hardware = BestOf(rows, RowRole.Hardware);
        if (settings is null || hardware is null)
        {
            return settings ?? hardware;
        }

        var isEnough = RowRules.Helps(settings.Result, rows[0].Result) && !RowRules.CutsSevereHarm(hardware.Result, settings.Result);
        return isEnough ? settings : hardware;
    }

    /// <summary>The version as configured, and then the changes worth showing. A sweep that is too small gets no changes.</summary>
    public List<DecidingRow> RowsOf(ProtocolVersion version)
    {
        var list = new ChangeList(sweep, version);
        var shareAffordable = (double)Scenarios.Count / ReportSample.WantedFor(sweep.Count);
        var glanced = Math.Max(_leastGlanced, (int)(shareAffordable * ReportSample.Glanced));
        var found = sweep.Count < Sample.Least ? [] : lab.Get(new RowChoice(Scenarios, version, glanced));
        List<List<Change>> listed = [[], .. found];
        List<DecidingRow> rows = [.. lab.Map(listed, changes => Simulate(version, KindOf(changes, list), changes))];
        if (sweep.Count < Sample.Least)
        {
            return rows;
        }

        if (CurveLab.HasLimits(version))
        {
            // The tuned row keeps the cure of a rare loss, even if its own sample has none. It may also have one of its own.
            StopRareLoss(BestOf(rows, RowRole.Settings) ?? AdviceAmong(rows), rows, list);
            rows = TunedRows.Of(rows, this, new(Scenarios, version, lab));
        }

        StopRareLoss(AdviceAmong(rows), rows, list);
        return rows;
    }

    /// <summary>The <c>rebuild_rate</c> at which a version strands no more replicas on a shared link. Empty if none is enough.</summary>
    public string FindSharedLink(DecidingRow onOwnLink)
    {
        var config = ChangeList.With(sweep, onOwnLink.Version, [RecommendedChanges.StreamOnSharedLink]);
        var mostStranded = onOwnLink.Result.TotalOf(Measure.NotRecovered).Count;
        return lab.Get(new LinkStudy(new(config, Scenarios.Count), mostStranded));
    }

    public DecidingRow Simulate(ProtocolVersion version, RowRole kind, params List<Change> changes) =>
        new(version, kind, changes, lab.Get(ExperimentOn(version, changes)));

    /// <summary>A version with some changes. Null if they make the config invalid.</summary>
    public ExperimentResult? TrySimulate(ProtocolVersion version, List<Change> changes) =>
        ChangeList.Allows(sweep, version, changes) ? lab.Get(ExperimentOn(version, changes)) : null;

    /// <summary>The changes become a design, as in the steps. So those find this result.</summary>
    private Experiment ExperimentOn(ProtocolVersion version, List<Change> changes)
    {
        if (changes.Count == 0)
        {
            return new(version, Scenarios, Measure.OfReport);
        }

        if (version.Rules is not null)
        {
            var (variant, changed) = Design.Of(version).With(changes).In(Scenarios.Config);
            return new(variant, Scenarios with { Config = changed }, Measure.OfReport);
        }

        var config = ChangeList.With(sweep, version, changes);
        return new(config.Protocols[0], Scenarios with { Config = config }, Measure.OfReport);
    }

    private static RowRole KindOf(List<Change> changes, ChangeList list)
    {
        bool HasAnyOf(List<Change> group) => changes.Exists(change => group.Exists(listed => listed.Key == change.Key));
        if (changes.Count == 0)
        {
            return RowRole.AsConfigured;
        }

        if (HasAnyOf(list.Causes))
        {
            return RowRole.Cause;
        }

        return HasAnyOf(list.Hardware) ? RowRole.Hardware : RowRole.Settings;
    }

    /// <summary>The search passes over a rare loss. If the best row has one that keeping the old data stops, it gets that change.</summary>
    private void StopRareLoss(DecidingRow? best, List<DecidingRow> rows, ChangeList list)
    {
        best ??= rows[0];
        var losesWrites = best.Result[Measure.Lost] > 0;
        if (list.Beside is not { } beside || !losesWrites || best.Changes.Exists(change => change.Key == beside.Key))
        {
            return;
        }

        List<Change> changes = [.. best.Changes, beside];
        var safer = Simulate(best.Version, KindOf(changes, list), changes) with { Tuning = best.Tuning };
        var isNew = !rows.Exists(row => row.Changes.Select(change => change.Key).SequenceEqual(changes.Select(change => change.Key)));
        if (!isNew || !RowRules.LosesLess(safer.Result, best.Result) || RowRules.DoesHarm(safer.Result, best.Result))
        {
            return;
        }

        rows.Insert(rows.IndexOf(best) + 1, safer);
        if (best.Kind != RowRole.AsConfigured)
        {
            rows.Remove(best);
        }
    }
}
