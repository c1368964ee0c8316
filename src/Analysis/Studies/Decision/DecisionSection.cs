using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Studies;

/// <summary>The first slide: when V2 should rebuild, what it gains and costs, and how much of that a patched V1.5 gets too.</summary>
internal sealed class DecisionSection
{
    internal const string Id = "decision";

    private readonly SweepFindings _findings;
    private readonly DecidingFindings _table;
    private readonly ProtocolVersion _version;
    private readonly VersionGains? _gains;

    /// <summary>The best row on the config's hardware, which the curves are about too.</summary>
    private readonly DecidingRow _tuned;

    /// <summary>The version's values in that row.</summary>
    private readonly SpaceSpecs _specs;

    private DecisionSection(SweepFindings findings, DecidingFindings table)
    {
        (_findings, _table, _version) = (findings, table, table.Advised);
        _gains = VersionGains.Of(findings, _version);
        _tuned = table.Tuned(_version);
        _specs = findings.Config.Specs.With(Design.Of(_version).With(_tuned.Changes).Settings);
    }

    /// <summary>Null unless the sweep can advise a version with V2's limits.</summary>
    internal static ReportSection? Of(SweepFindings findings)
    {
        if (findings is not { Limits.HasLimits: true, Deciding: { } table } || Distrust.IfUntrustworthy(findings) is not null)
        {
            return null;
        }

        var section = new DecisionSection(findings, table);
        var picture = new WordTable([], [.. section.Rules(), .. section.Changes(), .. section.Comparison()]);
        return ReportSection.Of(Id, new(Id, section.Title(), picture, section.Line())) with { Remarks = [.. section.Remarks()] };
    }

    private static string Listed(IEnumerable<Change> changes) => string.Join(
        "; ", changes.Select(change => change is SettingChange value ? LimitText.SettingOf(value) : change.Text));

    private string Title() =>
        _gains?.IsWorthIt == true ? $"Build {_version.Label}, with two rules" : $"If you build {_version.Label}, use these two rules";

    private IEnumerable<string[]> Rules()
    {
        string ValueOf(ParameterDefinition setting) => LimitText.ValueOf(new(setting, _specs[setting], _specs[setting].Text(setting.Unit)));
        var before = _specs[RetentionBytes] == AutoSpec.Instance
            ? $"replay if that beats a rebuild (needs up to {_tuned.Result.TextOf(Measure.PeakWal)})"
            : $"rebuild beyond {ValueOf(RetentionBytes)} of missed WAL";
        yield return ["Rule 1", before];

        var longest = _specs[ReservationTtl] switch
        {
            AutoSpec { Unit: null } => $"a rebuild ({NumberText.Duration(AutoRule.LeastReservationS)} minimum)",
            AutoSpec { Times: 1 } => "a rebuild",
            AutoSpec multiple => $"{NumberText.Plain(multiple.Times)} times a rebuild's time",
            _ => ValueOf(ReservationTtl),
        };
        var onTime = _specs.HasLimit(ReservationTtl) ? $"outlast {longest} or " : "";
        yield return ["Rule 2", $"stop replays that {onTime}fill the device"];
    }

    /// <summary>The rest of the advice.</summary>
    private IEnumerable<string[]> Changes()
    {
        bool IsRule(Change change) => change.Sets(RetentionBytes) || change.Sets(ReservationTtl) || change == LimitTuner.NoCheck;
        if (_tuned.Changes.FindAll(change => !IsRule(change)) is [_, ..] others)
        {
            yield return ["Set", Listed(others)];
        }

        if (_table.Advice is { Kind: RowRole.Hardware } hardware)
        {
            yield return ["Upgrade", Listed(hardware.Changes.Except(_tuned.Changes))];
        }
    }

    private IEnumerable<string[]> Comparison()
    {
        if (_gains is not null)
        {
            string Say(ScoreRow row) => row.Name == Scorecard.ControlPlaneRow
                ? VersionGains.NounOf(row)
                : $"{VersionGains.NounOf(row)} {DisplayText.Unbroken(NumberText.FromTo(row.TextOf(ProtocolVersion.V15), TextOf(row)))}";
            string SayAll(List<ScoreRow> rows) => string.Join("; ", rows.Select(Say).DefaultIfEmpty("nothing clear here"));

            yield return ["V2 gains", SayAll(_gains.Gains)];
            if (_gains.Gains.Count > 0 && _findings.Patched is { } patched)
            {
                var behind = VersionGains.LeadOver(_findings, _version, patched, except: _gains.Gains);
                var but = behind is null
                    ? ""
                    : $"; worse in {VersionGains.NounOf(behind)} ({DisplayText.Unbroken(behind.TextOf(patched))})";
                yield return [patched.Label, $"{_gains.SayPartOf(patched, _version)} of that{but}"];
            }

            yield return ["V2 costs", SayAll(_gains.Costs)];
        }

        // Other advice comes first, and takes the room.
        if (_findings.RecommendsChoices && !Changes().Any())
        {
            yield return ["Later", $"more changes (“{_findings.ToBuild!.Label}”)"];
        }
    }

    private bool HidesLoss(ScoreRow row) => row.Measure == Measure.Lost && new ProposalQuestions(_findings).HidesLoss(_version);

    private string TextOf(ScoreRow row) => row.TextOf(_version) + (HidesLoss(row) ? "*" : "");

    private string Line()
    {
        var sample = NumberText.Counted(_table.Scenarios.Count, _findings.Noun);
        if (_gains is null)
        {
            return $"From {sample}.";
        }

        var needsDeadDisk = _findings.Scores.ByVersion[_version].KeepsWrites == Kept.UnlessDiskDies;
        var exception = needsDeadDisk ? "unless a disk dies" : "other faults lose writes";
        return $"Against V1.5, both untuned, in {sample}{(_gains.Gains.Exists(HidesLoss) ? $"; *\u00a0{exception}" : "")}.";
    }

    private IEnumerable<string> Remarks()
    {
        if (_tuned.Changes.Count > 0)
        {
            var effect = new BeforeAndAfter(_table.ResultOf(_version)!, _tuned.Result);
            yield return $"The rules and settings are {RowText.Label(_tuned)}. "
                + $"Against this config's own: {effect.TextOf(Measure.CompletedRecovery, Measure.MeanPeakWal, Measure.PeakWal)}.";
        }

        yield return "Any budget that the advice does not lift can stop a replay too. The table of limits says how often.";
        yield return "The gains and costs are the most important clear differences in the proposal's five questions below. "
            + "Lost writes and the failover's time without a primary are those of the scenarios in which the primary fails.";
    }
}
