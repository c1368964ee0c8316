using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>The main gains and costs of a version against V1.5. They are rows of the proposal's questions, with the same numbers.</summary>
/// <param name="Gains">The most important first.</param>
/// <param name="Costs">The most important first.</param>
internal sealed record VersionGains(List<ScoreRow> Gains, List<ScoreRow> Costs)
{
    /// <summary>A slide has room for so many of each.</summary>
    private const int _mostNamed = 2;

    /// <summary>The parts of a gain from which these words apply.</summary>
    private const double _nearlyAll = 0.9, _most = 0.5, _little = 0.1;

    /// <summary>The most important first, each with its words on the slide.</summary>
    private static readonly (Measure Measure, string Noun)[] _nouns =
    [
        (Measure.Lost, "lost writes"), (Measure.NotRecovered, "stranded replicas"), (Measure.ByAccident, "accidental rebuilds"),
        (Measure.Leaked, "leaked writes"), (Measure.WithoutPrimary, "failover time"),
        (Measure.WriteStall, "stalls without a control plane"), (Measure.CaughtUp, "catch-ups"),
    ];

    /// <summary>Whether it has a gain, and neither loses writes nor strands replicas more often.</summary>
    internal bool IsWorthIt => Gains.Count > 0 && !Costs.Exists(IsSevere);

    /// <summary>Null if the report has no V1.5.</summary>
    internal static VersionGains? Of(SweepFindings findings, ProtocolVersion version)
    {
        var older = ProtocolVersion.V15;
        if (!findings.Compared.Contains(older))
        {
            return null;
        }

        return new([.. Leads(findings, version, older).Take(_mostNamed)], [.. Leads(findings, older, version).Take(_mostNamed)]);
    }

    /// <summary>The most important other row in which a version is clearly better than a rival; null if there is none.</summary>
    internal static ScoreRow? LeadOver(SweepFindings findings, ProtocolVersion version, ProtocolVersion rival, List<ScoreRow> except) =>
        Leads(findings, version, rival).FirstOrDefault(row => !except.Exists(named => named.Name == row.Name));

    /// <summary>How much of the gains another version gets, such as "nearly all". The gain of which it gets least decides.</summary>
    internal string SayPartOf(ProtocolVersion other, ProtocolVersion version)
    {
        double GainOf(ScoreRow row, ProtocolVersion one) => row.Of(ProtocolVersion.V15).Value - row.Of(one).Value;
        var parts = Gains.ConvertAll(row => GainOf(row, other) / GainOf(row, version));
        return parts.Min() switch
        {
            >= 1 => "all",
            >= _nearlyAll => "nearly all",
            >= _most => "most",
            _ => parts.Max() >= _little ? "part" : "little or none",
        };
    }

    internal static string NounOf(ScoreRow row) => _nouns.Single(one => one.Measure == row.Measure).Noun;

    private static IEnumerable<ScoreRow> Leads(SweepFindings findings, ProtocolVersion version, ProtocolVersion rival)
    {
        var (card, rows) = (new Scorecard(findings), new ProposalQuestions(findings).Rows);
        return _nouns.SelectMany(one => rows.Where(row => row.Measure == one.Measure)).Where(row => card.IsWorse(row, rival, version));
    }

    private static bool IsSevere(ScoreRow row) => row.Measure == Measure.Lost || row.Measure == Measure.NotRecovered;
}
