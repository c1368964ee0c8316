using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Checking;

/// <summary>
/// V1.5's share of lost writes. Ours lacks two gates that SeaweedFS built, so the real one's share comes first. A version that promotes
/// nobody loses nothing, so that share comes with its cost.
/// </summary>
internal sealed record LossesOfV15(double AsBuilt, double NeverResumeAsBuilt, double WithoutGates, bool IsOfSafetyTest)
{
    public const string Gates = "its lag limit and lease";

    public static string ShareText(double share) => TableMeasure.LostWrites.Format(share);

    /// <summary>Null if our V1.5 loses no write in these scenarios.</summary>
    public static LossesOfV15? Simulate(ScenarioSet scenarios, ExperimentRunner runner)
    {
        var ours = runner.Run(ProtocolVersion.V15, scenarios)[TrialMeasures.Lost];
        if (!(ours > 0))
        {
            return null;
        }

        var asBuilt = runner.Run(Variant.V15AsBuilt, scenarios);
        var (lost, trials) = asBuilt.CountOf(TrialMeasures.Lost);
        var neverResume = asBuilt.CountOf(TrialMeasures.NeverResumes).Count;
        return new((double)lost / trials, (double)neverResume / trials, ours, scenarios.IsSafetyTest);
    }

    /// <summary>For a chart or a table that has our V1.5's share.</summary>
    public string Caveat => $"As SeaweedFS built it, V1.5 loses writes in {ShareText(AsBuilt)}, and writes never resume in "
        + $"{ShareText(NeverResumeAsBuilt)}. Here it is without {Gates}.";

    /// <summary>Two sentences. The second ends with a rival's share, if one is given.</summary>
    public string Say(string scenarios, string? rival = null)
    {
        var condition = IsOfSafetyTest ? $"If {SafetyTest.Fault}, " : "";
        var lost = AsBuilt == 0 ? "loses no writes" : $"loses writes in {ShareText(AsBuilt)} of {scenarios}";
        var cost = NeverResumeAsBuilt == 0
            ? ""
            : $"{(AsBuilt == 0 ? ", but its" : ". Its")} writes never resume in {ShareText(NeverResumeAsBuilt)}";
        var ofRival = rival is null ? "" : $", and {rival}";
        return $"{condition}V1.5 as SeaweedFS built it {lost}{cost}. "
            + $"Without {Gates}, it loses writes in {ShareText(WithoutGates)}{ofRival}.";
    }
}
