using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>Something that speaks against a version. A headline names one flaw at most, and warnings name the other urgent ones.</summary>
/// <param name="Words">What follows the version's name in a sentence, such as "can lose acknowledged writes".</param>
/// <param name="IsUrgent">Whether it gets a warning if the headline does not name it.</param>
/// <param name="Price">The measure in which a rival does better; null if the flaw does not depend on a rival.</param>
internal sealed record VersionFlaw(string Words, bool IsUrgent, Contrast? Price = null)
{
    /// <summary>A version that fails to recover in this share of the scenarios has a flaw, whatever its rivals do.</summary>
    internal const double LeastStrandedShare = 0.01;

    /// <summary>The shares at which "some" becomes "many", and "many" becomes "most".</summary>
    private const double _shareOfMany = 0.2, _shareOfMost = 0.5;

    private const string _losesVolume = "can overwrite the last replica and lose the volume";

    /// <summary>Whether the flaw is that the version leaves replicas unrecovered.</summary>
    internal bool IsStranding { get; private init; }

    /// <summary>The words for a sentence of its own, if the price's numbers would mislead.</summary>
    internal string? WithNumbers { get; init; }

    /// <summary>Whether we know the flaw from a longer search than the report's.</summary>
    internal bool IsFromLongerSearch { get; private init; }

    /// <summary>What is wrong with a version whatever its rivals do, the worst first.</summary>
    internal static List<VersionFlaw> FindAll(SweepFindings findings, ProtocolVersion version)
    {
        // Trials that the simulator cut off are no fault of the version.
        var strandedShare = VersionMeasure.Of(findings, Measure.NotRecovered, version).Value - findings.ShareCutOff(version);

        var flaws = BrokenPromises(findings, version, Kept.No, condition: "");
        if (strandedShare >= LeastStrandedShare)
        {
            flaws.Add(new($"leaves {HowMany(strandedShare)} replicas unrecovered", IsUrgent: false) { IsStranding = true });
        }

        // Losing the whole volume is worth a warning even if the search found a smaller loss.
        var loss = CanLoseVolume(version, findings.Config.Specs) ? _losesVolume : findings.MissedLoss(version);
        if (loss is not null)
        {
            flaws.Add(new(loss, IsUrgent: true) { IsFromLongerSearch = true });
        }

        flaws.AddRange(BrokenPromises(findings, version, Kept.UnlessDiskDies, condition: " if a disk dies"));
        return flaws;
    }

    /// <summary>The loss that a longer search finds, although a short one said that writes are safe. Null if there is none.</summary>
    /// <param name="version">The version or variant.</param>
    /// <param name="found">What the short search found.</param>
    /// <param name="specs">The settings that it searched.</param>
    internal static string? MissedLoss(ProtocolVersion version, Kept found, SpaceSpecs specs)
    {
        if (found != Kept.Yes)
        {
            return null;
        }

        if (CanLoseVolume(version, specs))
        {
            return _losesVolume;
        }

        var isV2WithoutBudget = HasRulesOf(version, ProtocolVersion.V2WithoutConvergenceBudget);
        return isV2WithoutBudget && RebuildsInPlace(version, specs) ? "can lose writes if a disk dies during a rebuild in place" : null;
    }

    /// <summary>Whether a version has V2's loss during a rebuild in place. The budget for catching up does not change it.</summary>
    internal static bool HasLossOfV2(ProtocolVersion version, SpaceSpecs specs) => RebuildsInPlace(version, specs)
        && (HasRulesOf(version, ProtocolVersion.V2) || HasRulesOf(version, ProtocolVersion.V2WithoutConvergenceBudget));

    /// <summary>Whether the rules match, apart from <see cref="Rule.Turns"/>, which does not affect the loss.</summary>
    private static bool HasRulesOf(ProtocolVersion version, ProtocolVersion other) =>
        version.Rules?.With(Rule.Turns, Behaviour.V2) == other.Rules;

    /// <summary>
    /// A short search rarely finds this flaw of V2.1 and V2.2. A mix of rules has it if it has their rule for choosing a copy.
    /// </summary>
    private static bool CanLoseVolume(ProtocolVersion version, SpaceSpecs specs) =>
        version.Rules?[Rule.Convergence] is Behaviour.V21 or Behaviour.V22 && RebuildsInPlace(version, specs);

    private static bool RebuildsInPlace(ProtocolVersion version, SpaceSpecs specs) => version.Rules?.CopiesLive != true
        && specs.For(version).Support(RecoveryParameters.RebuildTarget).Min == (double)RebuildTarget.InPlace;

    /// <summary>A share above 0, in a word.</summary>
    internal static string HowMany(double share) => share switch
    {
        1 => "all",
        > _shareOfMost => "most",
        >= _shareOfMany => "many",
        _ => "some",
    };

    private static List<VersionFlaw> BrokenPromises(SweepFindings findings, ProtocolVersion version, Kept how, string condition)
    {
        List<VersionFlaw> flaws = [];
        foreach (var promise in Promises.In(Promises.OfSafety))
        {
            var kept = findings.Keeps(version, promise);
            if (kept == how)
            {
                var hasRowInTable = Promises.Has(Promises.OfWrites, promise);
                flaws.Add(new($"can {CheckText.Harm(promise)}{condition}", IsUrgent: !hasRowInTable));
            }
        }

        return flaws;
    }
}
