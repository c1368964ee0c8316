using WalSweep.Analysis.Text;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Plotting;

/// <summary>What a plot shows in each cell: the value of <c>--show</c>.</summary>
/// <param name="Name">As it is typed.</param>
/// <param name="Label">For the colour bar or the vertical axis.</param>
/// <param name="Title">The start of the plot's title.</param>
internal sealed record PlotMeasure(string Name, string Label, string Title)
{
    internal static readonly PlotMeasure CaughtUp = new("caught_up", "share caught up", "How often the replica catches up");
    internal static readonly PlotMeasure Rebuilt = new("rebuilt", "share rebuilt", "How often the replica is rebuilt");
    internal static readonly PlotMeasure NotRecovered = new("not_recovered", "share not recovered", "How often a replica does not recover");
    internal static readonly PlotMeasure LostWrites =
        new("lost_writes", "share with lost writes", "How often acknowledged writes are lost");

    /// <summary>Each trial has exactly one of the first three.</summary>
    internal static readonly PlotMeasure[] Shares = [CaughtUp, Rebuilt, NotRecovered, LostWrites];

    /// <summary>All three outcomes at once.</summary>
    internal static readonly PlotMeasure Outcome = new("outcome", "share of scenarios", "What happens to the replica");

    internal static readonly PlotMeasure[] Outcomes = [CaughtUp, Rebuilt, NotRecovered];

    /// <summary>The measures that need no column.</summary>
    internal static readonly PlotMeasure[] Named = [Outcome, .. Shares];

    private const string _option = "--show";

    private static readonly (string Word, int? PerMille)[] _statistics = [("mean", null), ("median", 500), ("p99", 990)];

    /// <summary>The column of a mean or a quantile; null for a share.</summary>
    internal RowField? Field { get; private init; }

    /// <summary>Null unless it is a quantile.</summary>
    internal int? PerMille { get; private init; }

    /// <summary>Whether it is the share of something that should be rare.</summary>
    internal bool IsFailure => this == NotRecovered || this == LostWrites;

    /// <summary>Whether it tells catch-ups from rebuilds. Its plot must then also show the replicas that do not recover.</summary>
    internal bool IsOfRegions => Field is null && !IsFailure;

    /// <summary>A share's index in <see cref="Shares"/>.</summary>
    internal int Kind => Array.IndexOf(Shares, this);

    /// <exception cref="ConfigException">There is no such measure.</exception>
    internal static PlotMeasure Parse(string? typed, SweepFields fields)
    {
        var name = SweepFields.Normalised(typed ?? CaughtUp.Name);
        if (Array.Find(Named, share => share.Name == name) is { } found)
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
            + $"_median or _p99, found {QuotedText.Of(name)}. {SweepFields.Suggestion(name, known, "An example is recovery_p99.")}"
            + fields.ReportHint(name));
    }
}
