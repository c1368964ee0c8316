using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Deciding;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Why;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Reports;

/// <summary>Puts the answer's table together: every version, the changes that help V1.5 and V2, and the rows for comparison.</summary>
internal static class AnswerStudy
{
    /// <summary>The sweep must end where it has got to. Null if this program cannot simulate one of its versions.</summary>
    internal static DecidingFindings? Run(SweepConfig sweep, SavedTrials saved, CancellationToken stop)
    {
        var advised = DecidingStudy.AdvisedIn(sweep);
        var versions = VersionsOf(sweep);
        if (!CanRun(sweep))
        {
            return null;
        }

        var study = new DecidingStudy(sweep, saved, stop);
        var isV2 = advised.Base == ProtocolVersion.V2;
        if (isV2 && !versions.Exists(version => version.Origin == ProtocolVersion.V2Recommended))
        {
            versions.Add(RecommendedChanges.MadeBy(advised, sweep.Protocols));
        }

        List<DecidingRow> RowsOf(ProtocolVersion version)
        {
            if (version.Equals(advised))
            {
                var rows = study.RowsOf(version);
                rows.InsertRange(1, OnSharedLink(study, version));
                return rows;
            }

            return version == ProtocolVersion.V15
                ? [.. study.RowsOf(version), .. isV2 ? Patched(study) : []]
                : [study.Simulate(version, RowRole.AsConfigured)];
        }

        var byVersion = InParallel.Map(versions, RowsOf, stop);
        var ofAdvised = byVersion[versions.IndexOf(advised)];
        var shared = ofAdvised.Find(row => row.Kind == RowRole.SharedLink);
        var strandsMore = shared is not null && RowRules.StrandsMore(shared.Result, ofAdvised[0].Result);
        var table = new DecidingFindings(study.Scenarios, [.. byVersion.SelectMany(rows => rows)], advised)
        {
            SharedLink = strandsMore ? study.FindSharedLink(ofAdvised[0]) : null,
            Where = FindWhere(study.Scenarios, ofAdvised[0], saved, stop),
        };
        return DecidingStudy.AdviceAmong(ofAdvised) is { } advice ? WithAdvice(table, advice, study) : table;
    }

    internal static bool CanRun(SweepConfig sweep) => VersionsOf(sweep).TrueForAll(sweep.CanRepeat);

    private static List<ProtocolVersion> VersionsOf(SweepConfig sweep) =>
        [.. sweep.Shown.Union([DecidingStudy.AdvisedIn(sweep)]).OrderBy(ProtocolList.ReadingPlaceOf)];

    /// <summary>Empty unless the version streams on a link of its own.</summary>
    private static List<DecidingRow> OnSharedLink(DecidingStudy study, ProtocolVersion version) =>
        study.Scenarios.Config.Specs.StreamsOnOwnLink(version) ? [study.Simulate(version, RowRole.SharedLink, ChangeList.SharedLink)] : [];

    /// <summary>Empty if the sweep lists V1.5 patched itself, or has taken its name.</summary>
    private static List<DecidingRow> Patched(DecidingStudy study)
    {
        var sweep = study.Scenarios.Config;
        return PatchedV15.In(sweep) is { } patched && !sweep.Shown.Contains(patched) ? [study.Simulate(patched, RowRole.Reference)] : [];
    }

    /// <summary>V1.5 patched gets the same advice, so that V2 gets no credit for what a setting achieves.</summary>
    private static DecidingFindings WithAdvice(DecidingFindings table, DecidingRow advice, DecidingStudy study)
    {
        var patched = table.Patched?.Version;
        var isRival = patched is not null && !patched.Equals(advice.Version);
        return table with
        {
            Advice = advice,
            AdviceCosts = AdviceCosts.Find(study, advice, table.ResultOf(advice.Version)!),
            PatchedAsAdvised = isRival ? study.TrySimulate(patched!, advice.Changes) : null,
        };
    }

    private static string? FindWhere(ScenarioSet scenarios, DecidingRow row, SavedTrials saved, CancellationToken stop)
    {
        var worst = Array.Find(RowRules.Harms, harm => Harm.IsNotable(harm, row.Result[harm]));
        if (worst is null || scenarios.Count < Statistics.Sample.Least)
        {
            return null;
        }

        var surveyed = scenarios.Take(ReportSample.Usual);
        var key = new SavedKey(Study.BoundaryOfTheHarm, scenarios.Config, surveyed.Count, row.Version)
        {
            Options = [worst.Key, row.Version.Label],
        };
        var sentence = saved.GetOrSimulate(key, () => HarmBoundary.Find(surveyed, row.Version, worst, stop));
        return sentence.Length > 0 ? sentence : null;
    }
}
