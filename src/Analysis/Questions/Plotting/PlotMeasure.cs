using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Text;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Plotting;

/// <summary>What a plot shows in each cell: the value of <c>--show</c>.</summary>
/// <param name="Name">As it is typed.</param>
/// <param name="Label">For the colour bar or the vertical axis.</param>
/// <param name="Title">The start of the plot's title.</param>
internal sealed record PlotMeasure(string Name, string Label, string Title)
{
    internal static readonly PlotMeasure CaughtUp = new("caught_up", "caught up", "How often the replica catches up");
    internal static readonly PlotMeasure Rebuilt = Of(TableMeasure.Rebuilt, "How often the replica is rebuilt");
    internal static readonly PlotMeasure NotRecovered = Of(TableMeasure.NeverRecovers, "How often a replica never recovers");

    /// <summary>Each trial has exactly one of these.</summary>
    internal static readonly PlotMeasure[] Outcomes = [CaughtUp, Rebuilt, NotRecovered];

    /// <summary>All three outcomes at once.</summary>
    internal static readonly PlotMeasure Outcome = new("outcome", "share of scenarios", "What happens to the replica");

    internal static readonly PlotMeasure NoRebuild =
        Of(TableMeasure.NoRebuild, "How often all replicas recover with no rebuild") with { Flag = TrialValues.HasNoRebuild };

    /// <summary>The measures that need no column: the outcomes, and those of the tables.</summary>
    internal static readonly PlotMeasure[] Named =
    [
        Outcome, .. Outcomes, NoRebuild,
        Of(TableMeasure.WriteStall, "How often writes stall for over a minute") with { Flag = TrialValues.HasLongStall },
        Of(TableMeasure.LostWrites, "How often acknowledged writes are lost") with { Flag = TrialValues.LosesWrites },
        Of(TableMeasure.Failover, "How often there is a failover") with { Flag = TrialValues.HasFailover },
        Of(TableMeasure.RecoveryP99) with { Field = TrialValues.SlowestRecovery, PerMille = 990 },
        Of(TableMeasure.MeanRecovery) with { Field = TrialValues.SlowestRecovery },
        new("recovery_median", "median recovery", "Median recovery") { Field = TrialValues.SlowestRecovery, PerMille = 500 },
        Of(TableMeasure.PeakWal) with { Field = new(RowColumns.WalPeakBytes, null), PerMille = Largest },
        Of(TableMeasure.MeanStall) with { Field = TrialValues.StallTime },
        Of(TableMeasure.MeanSent) with { Field = new(RowColumns.TransferredBytes, null) },
    ];

    /// <summary>The quantile that is the maximum.</summary>
    internal const int Largest = 1000;

    private const string _option = "--show";

    private static readonly (string Word, int? PerMille)[] _statistics = [("mean", null), ("median", 500), ("p99", 990)];

    /// <summary>The column of a mean or a quantile; null for a share.</summary>
    internal RowField? Field { get; private init; }

    /// <summary>Null unless it is a quantile.</summary>
    internal int? PerMille { get; private init; }

    /// <summary>For a share that is no outcome: it is 1 in the trials that count.</summary>
    internal RowField? Flag { get; private init; }

    /// <summary>Whether it is the share of something that should be rare.</summary>
    internal bool IsFailure => this == NotRecovered || (Flag is not null && this != NoRebuild);

    /// <summary>Whether it tells catch-ups from rebuilds. Its plot must then also show the replicas that do not recover.</summary>
    internal bool IsOfRegions => this == Outcome || this == CaughtUp || this == Rebuilt;

    /// <summary>A share's counter: its index in <see cref="Outcomes"/>, or the next one for a flag.</summary>
    internal int Kind => Flag is null ? Array.IndexOf(Outcomes, this) : Outcomes.Length;

    /// <exception cref="ConfigException">There is no such measure.</exception>
    internal static PlotMeasure Parse(string? typed, SweepFields fields)
    {
        var name = SweepFields.Normalised(typed ?? CaughtUp.Name);
        bool HasName(PlotMeasure one) => one.Name == name || one.Label.Replace(' ', '_').Equals(name, StringComparison.OrdinalIgnoreCase);
        if (Array.Find(Named, HasName) is { } found)
        {
            return found;
        }

        List<string> known = [.. Named.Select(share => share.Name)];
        foreach (var field in fields.All.Where(one => one.Names is null))
        {
            foreach (var (word, perMille) in _statistics)
            {
                string[] spellings =
                    [$"{field.Key}_{word}", $"{field.Column.Name}_{word}", $"{word}_{field.Key}", $"{word}_{field.Column.Name}"];
                if (spellings.Contains(name))
                {
                    var label = $"{word} {field.Label}";
                    return new(name, label, DisplayText.Capital(label)) { Field = field, PerMille = perMille };
                }

                known.AddRange(spellings);
            }
        }

        throw PlotRequest.Refusal(_option, $"expected {string.Join(", ", known.Take(Named.Length))}, or a numeric column with _mean, "
            + $"_median or _p99, found {QuotedText.Of(name)}. {SweepFields.Suggestion(name, known, "An example is blocked_p99.")}"
            + fields.ReportHint(name));
    }

    private static PlotMeasure Of(TableMeasure measure, string? title = null) =>
        new(measure.Key, measure.Heading, title ?? DisplayText.Capital(measure.Heading));
}
