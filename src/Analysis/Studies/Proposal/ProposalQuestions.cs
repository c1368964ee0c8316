using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>The proposal's five questions in its own words, and V2's two costs. A row that the scorecard has is taken from it.</summary>
internal sealed class ProposalQuestions(SweepFindings findings)
{
    private const string _costs = "What does it cost?";

    private readonly Scorecard _card = new(findings);

    /// <summary>Each row's group is its question.</summary>
    internal List<ScoreRow> Rows => field ??= [.. ListRows()];

    internal ScoreRow Losses => Rows.Single(row => row.Measure == Measure.Lost);

    internal ScoreRow Accidents => Rows.Single(row => row.Measure == Measure.ByAccident);

    /// <summary>Whether a version loses no write in these scenarios, but does with other faults. "None" must not read as "safe".</summary>
    internal bool HidesLoss(ProtocolVersion version) =>
        Losses.Of(version).Value == 0 && findings.Scores.ByVersion[version].KeepsWrites is Kept.No or Kept.UnlessDiskDies;

    /// <summary>Whether the rival is clearly worse in each of the five questions.</summary>
    internal bool WinsAll(ProtocolVersion version, ProtocolVersion rival) =>
        Rows.TrueForAll(row => row.Group == _costs || _card.IsWorse(row, rival, version));

    internal ScoreTable PictureOf(List<ProtocolVersion> versions)
    {
        ScoreCell CellOf(ScoreRow row, ProtocolVersion version)
        {
            var star = row == Losses && HidesLoss(version) ? "*" : "";
            return new(row.TextOf(version) + star, RankOf(row, version, versions));
        }

        List<ScoreLine> lines = [];
        foreach (var question in Rows.GroupBy(row => row.Group))
        {
            lines.Add(new(question.Key, IsHeading: true, Cells: []));
            foreach (var row in question)
            {
                var cells = versions.ConvertAll(version => CellOf(row, version));
                lines.Add(new(row.Label, IsHeading: false, cells) { HasBoldCells = row == Accidents });
            }
        }

        return new(versions.ConvertAll(version => version.Label), lines) { Signs = ("best", "clearly worse") };
    }

    /// <summary>A cross goes to every clearly worse number, not only to the worst. So a worse rival cannot hide a cost of V2.</summary>
    private Rank RankOf(ScoreRow row, ProtocolVersion version, List<ProtocolVersion> among)
    {
        if (among.Exists(other => _card.IsWorse(row, version, other)))
        {
            return Rank.Worst;
        }

        // A failure can be too rare for a cross, but it is not the best if another version never has it.
        var hasRareFailure = row.Of(version).Value > 0 && among.Exists(other => row.Of(other).Value == 0);
        return !hasRareFailure && among.Exists(other => _card.IsWorse(row, other, version)) ? Rank.Best : Rank.Between;
    }

    private IEnumerable<ScoreRow> ListRows()
    {
        ScoreRow Scored(string question, string name, string label) =>
            _card.Rows.Single(row => row.Name == name) with { Group = question, Label = label };
        ScoreRow Counted(string question, Measure failure, string label) =>
            new(failure.Key, question, label, Noun: "", failure, version => ScoreOf(version, failure));

        var inFailover = findings.SafetyTest is null ? "" : " in a failover";

        // The map's slide shows one retention, and so has another share.
        var catchesUp = findings.Config.Specs[VolumeParameters.RetentionBytes] is DrawnSpec ? "catches up, all retentions" : "catches up";
        yield return Scored("Does committed data remain safe?", Measure.Lost.Key, $"lost{inFailover}");
        yield return Scored("Does uncommitted data stay out of committed lineage?", Measure.Leaked.Key, $"leaked{inFailover}");
        yield return Scored("Does recovery complete or stall?", Measure.NotRecovered.Key, "never recovers");
        yield return Counted("Does the protocol choose catch-up or rebuild?", Measure.CaughtUp, catchesUp);
        yield return Counted("Is the outcome explicit or accidental?", Measure.ByAccident, "rebuilds for no stated reason");
        yield return Scored(_costs, Measure.WithoutPrimary.Key, "mean failover time");
        yield return Scored(_costs, Scorecard.ControlPlaneRow, "control plane down: writes stall");
    }

    private Score ScoreOf(ProtocolVersion version, Measure failure)
    {
        var share = ProposalShares.Of(findings, version, failure);
        return new(share.Value, share.IsBeyondSample);
    }
}
