using WalSweep.Analysis.Text;
using WalSweep.Questions.Sizing;
using WalSweep.Slides;

namespace WalSweep.Cli;

/// <summary>The slide of <c>size</c>. <paramref name="isDecimal"/> selects decimal units for its axis.</summary>
internal sealed class SizePicture(SizeRequest request, RetentionUnit unit, bool isDecimal, Streams streams)
{
    public const string Name = "sizing.png";

    /// <summary>The slide advises on the newest generation, or else the first version.</summary>
    public static RetentionCurve Asked(IReadOnlyList<RetentionCurve> curves) =>
        curves.LastOrDefault(curve => ProtocolVersion.Generations.Contains(curve.Version)) ?? curves[0];

    /// <summary>
    /// Writes the slide if requested. <paramref name="neededFor"/> gives a version's recommended size, or +∞ if none is enough.
    /// </summary>
    public void Write(IReadOnlyList<RetentionCurve> curves, Func<RetentionCurve, double> neededFor, KeptToday? today, string origin)
    {
        if (request.OutPath is not { } folder)
        {
            return;
        }

        var asked = Asked(curves);
        var needed = neededFor(asked);
        var helps = needed < double.PositiveInfinity;
        var size = helps ? unit.Text(needed) : "";
        var share = asked.Within(needed) == asked.Sizes.Count ? "all outages" : $"{NumberText.ExactPercent(request.Target)} of the outages";
        var having = asked.SizesDevice ? $"a WAL device of {size}" : $"{size} of WAL";
        var drawn = curves.Where(curve => curve.MostShare > 0 || curve == asked);
        var content = new SizingSlideContent(
            helps ? $"With {having}, {LabelOf(asked)} catches up after {share}"
                : $"{LabelOf(asked)} catches up after at most {NumberText.Percent(asked.MostShare)} of outages, {asked.AtAnySize}",
            [.. drawn.Select(curve => new SizingCurve(LabelOf(curve) + (curve.SizesDevice ? ", device" : ""), curve.Sizes))],
            request.Target,
            today is null ? null : new(today.Bytes, $"today: {today.Text}"),
            helps ? new(needed, size) : null)
        {
            Origin = origin,
            HasDecimalUnits = isDecimal,
        };
        new AnswerFolder(folder, streams).Write(Name, SizingSlide.Draw(content));
    }

    /// <summary>Draws the write history and the deciding outage, if requested.</summary>
    public void WriteHistory(ClusterAdvice advice, SizeAnswer answer)
    {
        if (request.OutPath is not { } folder)
        {
            return;
        }

        var history = advice.Trials.Cluster.History!;
        var outage = answer.Deciding ?? advice.Worst(request.Log is null ? request.OutageS : history.Peak.LengthS);
        var (length, share) = (SizeText.Duration(outage.LengthS), NumberText.ExactPercent(answer.Share));
        var title = answer.Deciding is null
            ? $"No {(advice.Trials.SizesDevice ? "WAL device" : "retention")} covers an outage of {length} at every start"
            : request.Log is not null ? $"{unit.Text(outage.Bytes)} of WAL covers {share} of the outages"
            : $"An outage of {length} needs {unit.Text(outage.Bytes)} of WAL "
                + $"at {(answer.Share == 1 ? "its worst start" : $"{share} of its starts")}";
        var origin = $"{Path.GetFileName(request.WritesPath)}, {advice.System?.Label ?? advice.Trials.Cluster.Version.Label}";
        var mark = (outage.StartS, outage.LengthS, $"{length} from {history.TimeAt(outage.StartS)}");
        new AnswerFolder(folder, streams).Write(Name, HistorySlide.Draw(title, origin, history, mark));
    }

    private string LabelOf(RetentionCurve curve) => request.Cluster.System?.Label ?? curve.Version.Label;
}
