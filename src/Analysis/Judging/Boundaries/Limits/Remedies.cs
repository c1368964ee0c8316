using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Boundaries;

/// <summary>What a <see cref="LimitStudy"/> can recommend. An effect is null if that change is not worth recommending.</summary>
/// <param name="Settings">The values to set on the version as it is.</param>
/// <param name="OfSettings">Their effect.</param>
/// <param name="OfStreaming">The effect of only streaming WAL during a copy.</param>
internal sealed record Remedies(List<Move> Settings, ConfirmedEffect? OfSettings = null, ConfirmedEffect? OfStreaming = null)
{
    /// <summary>The settings are <paramref name="withCure"/> if that shows a clear gain, and otherwise the study's limits.</summary>
    public static Remedies Confirm(LimitStudy study, Tuning confirming, List<Move> withCure)
    {
        var curePays = LimitCost.IsWorthChanging(confirming.Simulate([]), confirming.Simulate(withCure));
        var settings = curePays ? withCure : study.Moves;

        var trials = confirming.ForEffects();
        var now = trials.Simulate([]);
        double StrandedWith(List<Move> moves) => trials.Simulate(moves)[Measure.NotRecovered];
        List<Move> streaming = [FourChoices.Streaming];
        var streamingHelps = study.Cure is not null && StrandingCure.Helps(StrandedWith([]), StrandedWith(streaming));
        return new(settings)
        {
            OfSettings = settings.Count > 0 ? ConfirmedEffect.Of(now, trials.Simulate(settings)) : null,
            OfStreaming = streamingHelps ? ConfirmedEffect.Of(now, trials.Simulate(streaming)) : null,
        };
    }
}
