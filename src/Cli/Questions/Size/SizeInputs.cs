using WalSweep.Analysis.Text;
using WalSweep.Questions.Sizing;
using WalSweep.Readers;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Cli;

/// <summary>One way to read the files of <c>size</c>: what it means, its answer, and the request that chooses it.</summary>
internal sealed record SizeOffer(string Meaning, Answer Answer, SizeRequest Request, bool NeedsConsent = false);

/// <summary>The files of <c>size</c> have several readings with different answers.</summary>
internal sealed class SizeQuestion(string doubt, IReadOnlyList<SizeOffer> offers, bool hasMore)
    : UsageException(Text(doubt, offers, hasMore))
{
    public IReadOnlyList<SizeOffer> Offers => offers;

    /// <summary>The offer with the largest answer, if there is nothing to ask because all agree with it; otherwise null.</summary>
    public SizeOffer? Agreed => !hasMore && offers.MaxBy(offer => offer.Answer.Numbers[0]) is { } largest
        && offers.All(offer => !offer.NeedsConsent && offer.Answer.AgreesWith(largest.Answer)) ? largest : null;

    public SizeQuestion With(IEnumerable<SizeOffer> others) => new(doubt, [.. others], hasMore);

    private static string Text(string doubt, IReadOnlyList<SizeOffer> offers, bool hasMore) =>
        $"{doubt}. Run {(offers.Any(offer => offer.NeedsConsent) ? "a command only if its reading is right" : "the command that fits")}:"
        + string.Concat(offers.Select(offer =>
            $"\n\n  Read {offer.Meaning}: {offer.Answer.Text}\n    {CommandText.Of(offer.Request.Words)}"))
        + (hasMore ? $"\n\nThere are more readings. To choose one, see {CommandText.Of("help", "size")}" : "");
}

/// <summary>The outage log and the write history of <c>size</c>.</summary>
internal sealed record SizeInputs(ObservedValues? Log, WriteHistory? History, IReadOnlyList<string> Notes)
{
    private const int _starts = 500;

    /// <summary>What was understood of the files, in figures by which a person can spot a misreading; null without files.</summary>
    public string? Understood
    {
        get
        {
            List<string> parts = [];
            if (History is { } history)
            {
                var (mean, peak) = (ClusterAdvice.Rate(history.MeanPerS), ClusterAdvice.Rate(history.Peak.BytesPerS));
                parts.Add($"The history has writes of {mean} on average, and {peak} at the peak.");
            }

            if (Log is { Values: [_, ..] lengthsS })
            {
                var median = SizeText.Duration(lengthsS.Order().Skip((lengthsS.Count - 1) / 2).Take(2 - (lengthsS.Count % 2)).Average());
                var longest = SizeText.Duration(lengthsS.Max());
                parts.Add(lengthsS.Count == 1
                    ? $"The log has one outage, of {longest}."
                    : $"The log has {NumberText.Count(lengthsS.Count)} outages: the median lasts {median}, and the longest {longest}.");
            }

            return parts.Count > 0 ? string.Join(' ', parts) : null;
        }
    }

    /// <exception cref="ConfigException">A file is refused.</exception>
    /// <exception cref="SizeQuestion">The user must choose a reading.</exception>
    public static SizeInputs Read(SizeRequest request)
    {
        var log = ReadLog(request);
        var outageS = log.Log is null ? request.OutageS : DecidingS(request, log.Log);
        var writes = ReadWrites(request, outageS);
        AskForKibibytes(request, outageS);
        return new(log.Log, writes.History, [.. log.Notes, .. writes.Notes]);
    }

    public static string CountOf(ObservedValues log) => NumberText.Counted(log.Values.Count, "outage");

    private static SizeInputs ReadLog(SizeRequest request)
    {
        if (request.Log is not { } path)
        {
            return new(null, null, []);
        }

        SizeOffer ToCommand(Offer offer) => new(offer.Meaning, offer.Answer, request with { Columns = offer.Choice }, offer.NeedsConsent);
        var verdict = OutageLog.Decide(path, request.Columns, read => AnswerOf(request, read));
        if (verdict.IsDecided)
        {
            return new(verdict.Value, null, verdict.Notes);
        }

        // The first pairs of readings are those that pass over the fewest earlier ones.
        var pairs = verdict.Question.Offers.Select(ToCommand).SelectMany((offer, rank) =>
            Completed(offer).Select((both, next) => (Offer: both, Rank: rank + next))).OrderBy(pair => pair.Rank).ToList();
        var hasMore = verdict.Question.HasMore || pairs.Count > FileQuestion.MostOffers;
        throw Ask(path, verdict.Question, pairs.Take(FileQuestion.MostOffers).Select(pair => pair.Offer), hasMore);
    }

    private static SizeInputs ReadWrites(SizeRequest request, double outageS)
    {
        if (request.WritesPath is not { } path)
        {
            return new(null, null, []);
        }

        SizeOffer ToCommand(Offer one) => new(one.Meaning, one.Answer, request with { WritesChoice = one.Choice }, one.NeedsConsent);
        var choice = request.WritesChoice with { Spell = (option, value) => OutageLog.OnCommandLine($"writes-{option}", value) };
        choice = choice with { SegmentBytes = request.Cluster.System?.SegmentBytes ?? choice.SegmentBytes };
        var verdict = OutageLog.Guard(path, () => FileReader.ReadWrites(path, choice, one => AnswerOf(request, one, outageS)));
        return verdict.IsDecided
            ? new(null, verdict.Value, verdict.Notes)
            : throw Ask(path, verdict.Question, verdict.Question.Offers.Select(ToCommand), verdict.Question.HasMore);
    }

    private static SizeQuestion Ask(string path, FileQuestion question, IEnumerable<SizeOffer> offers, bool hasMore)
    {
        var (line, message, column, _) = question.Problem;
        return new(new ConfigError(new(path, line), column, message).ToString(), [.. offers], hasMore);
    }

    /// <summary>A command for the log must also settle the write history, or it would end in the next question.</summary>
    private static IEnumerable<SizeOffer> Completed(SizeOffer offer)
    {
        try
        {
            _ = offer.Request.WritesPath is null ? null : Read(offer.Request);
            return [offer];
        }
        catch (SizeQuestion next)
        {
            return next.Offers.Select(both => new SizeOffer(
                $"{offer.Meaning}, and the writes {both.Meaning}", both.Answer, both.Request, offer.NeedsConsent || both.NeedsConsent));
        }
    }

    /// <summary>Elsewhere kbps are kilobits, but Redis' INFO reports KiB/s under that name.</summary>
    private static void AskForKibibytes(SizeRequest request, double outageS)
    {
        var words = request.OtherWords.ToList();
        var at = words.IndexOf("--write-rate") + 1;
        if (request.Cluster.System?.Store != LogStore.Memory || at == 0 || !words[at].EndsWith("kbps", StringComparison.OrdinalIgnoreCase))
        {
            return;
        }

        SizeOffer In(string unit, string meaning)
        {
            var rate = words[at][..^"kbps".Length].Trim() + unit;
            var other = request with
            {
                OtherWords = [.. words[..at], rate, .. words[(at + 1)..]],
                Cluster = request.Cluster with { WriteRate = SizeValues.Parse(rate, UnitKind.ByteRate)!.Value.Text },
            };
            var trials = new OutageTrials(other.Cluster);
            var answer = outageS > 0
                ? About(trials, trials.Size(new(outageS)).Bytes, trials.WriteBytesPerS * outageS)
                : new($"{ClusterAdvice.Rate(trials.WriteBytesPerS)} written");
            return new(meaning, answer, other);
        }

        SizeOffer[] both = [In("KiB/s", "as KiB/s, which INFO calls kbps"), In("kbit/s", "as kilobits a second")];
        throw new SizeQuestion($"--write-rate: {QuotedText.Of(words[at])} may be kilobits or KiB a second", both, hasMore: false);
    }

    /// <summary>The length of the outage that decides the size.</summary>
    private static double DecidingS(SizeRequest request, ObservedValues log)
    {
        var sorted = log.Values.Order().ToList();
        var share = request.WritesPath is null && sorted.Count < LogAnswer.OutagesFor(request.Target) ? 1 : request.Target;
        return sorted.Take((int)Math.Ceiling(share * sorted.Count)).LastOrDefault(lengthS => lengthS <= SizedOutage.LongestS);
    }

    private static Answer AnswerOf(SizeRequest request, ObservedValues log)
    {
        var outageS = DecidingS(request, log);
        if (request.Cluster.WriteRate is null)
        {
            return new($"{CountOf(log)}, to be covered up to {SizeText.Duration(outageS)}", outageS);
        }

        var trials = new OutageTrials(request.Cluster);
        var answer = About(trials, trials.Size(new(outageS)).Bytes, trials.WriteBytesPerS * outageS);
        return answer with { Text = $"{answer.Text} for {CountOf(log)}" };
    }

    /// <summary>Null if the history is too short, or its rates are out of range.</summary>
    private static Answer? AnswerOf(SizeRequest request, WriteHistory history, double outageS)
    {
        try
        {
            var trials = new OutageTrials(request.Cluster with { History = history });
            var (mean, peak) = (history.MeanPerS, history.Peak.BytesPerS);
            if (request.OutageS > history.SpanS || outageS == 0)
            {
                return outageS == 0 ? new($"mean {ClusterAdvice.Rate(mean)}, busiest {ClusterAdvice.Rate(peak)}", mean, peak) : null;
            }

            var outages = request.HasTarget
                ? Enumerable.Range(0, _starts).Select(at => new SizedOutage(outageS, at * Math.Max(0, history.SpanS - outageS) / _starts))
                    .OrderBy(trials.Estimate).Skip((int)(request.Target * _starts)).Take(1).ToArray()
                : SizedOutages.LikelyWorstStarts(trials, outageS);
            return About(trials, outages.Max(outage => trials.Size(outage, tolerance: 1e-3).Bytes), outages.Max(trials.Estimate));
        }
        catch (ConfigException)
        {
            return null;
        }
    }

    /// <summary>Where no size helps, readings are compared by the bytes missed.</summary>
    private static Answer About(OutageTrials trials, double bytes, double missedBytes) => double.IsFinite(bytes)
        ? new($"about {trials.Cluster.System?.TextFor(bytes) ?? SizeText.RoundedUp(bytes, isDecimal: false)}", bytes)
        : new($"a backlog of {SizeText.RoundedUp(missedBytes, isDecimal: false)}, and no catch-up", missedBytes);
}
