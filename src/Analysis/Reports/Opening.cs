using System.Text.Json.Nodes;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// The first screen of a report: a question, its answer in one sentence, a short table and a few remarks. The question depends on the
/// sweep: which version to build, which setting to choose, or which rule of V2 matters most. <c>NextSection</c> backs the answer up, so
/// it comes first and is not folded.
/// </summary>
internal sealed record Opening(string Question, string Heading, ReportTable? Numbers, IReadOnlyList<string> Findings, string NextSection)
{
    /// <summary>The name of the key numbers' table, which has no file.</summary>
    internal const string TableName = "opening";

    /// <summary>The most rows of a table on the first screen.</summary>
    internal const int MostRows = 6;

    /// <summary>The answer of a sweep with fewer than <see cref="Sample.Least"/> scenarios.</summary>
    internal const string NoVerdict = "Too few scenarios to tell.";

    /// <summary>The name of the figure that shows the answer; null for the first map.</summary>
    internal string? Picture { get; init; }

    /// <summary>What must be said wherever the answer is.</summary>
    internal IReadOnlyList<string> Cautions { get; init; } = [];

    /// <summary>The cautions that are not about the answer itself. The page and the slides keep them apart from it.</summary>
    internal IReadOnlyList<string> Asides { get; init; } = [];

    /// <summary>The verdict's sentences, and a shorter form for the last slide, which follows those on safety.</summary>
    internal (List<string> Whole, List<string> Shorter)? AfterSafety { get; init; }

    /// <summary>What the answer rests on, for verdict.json; null if it compares no alternatives.</summary>
    internal JsonObject? Verdict { get; init; }

    /// <summary>The same for the choice of a version, if that comes before the advice on a setting; otherwise null.</summary>
    internal JsonObject? VersionsVerdict { get; init; }

    /// <summary>Whether its table compares versions by all measures, and so may have more than <see cref="MostRows"/>.</summary>
    internal bool HasLongTable { get; init; }

    /// <summary>The version that the advice on a setting is for; null for V2 or the sweep's only version.</summary>
    internal ProtocolVersion? Subject { get; init; }

    /// <summary>The heading as two sentences, of which the first is short; null if it cannot be split.</summary>
    internal (string Advice, string Reason)? InTwo { get; init; }

    /// <summary>Whether the trials that the simulator cut off could change the answer; null if that is not known.</summary>
    internal bool? DependsOnCutOff { get; init; }

    /// <summary>The limits of the simulator that must be raised before the answer can be trusted.</summary>
    internal IReadOnlyList<string> SettingsToRaise { get; init; } = [];

    internal static Opening Of(SweepFindings findings)
    {
        if (findings.Scenarios == 0)
        {
            return new Opening(findings.Config.Title, "No results yet", null, [], "");
        }

        var advice = VersionsOpening.IsCalm(findings) || VersionsOpening.NothingRecovers(findings) ? null
            : (IsOfVersions(findings) ? null : SafetyFirst.Of(findings)) ?? RulesOpening.Of(findings);
        var opening = SafetyTestSection.AddTo(advice ?? VersionsOpening.Of(findings), findings);
        return findings.Scenarios >= Sample.Least ? CutOffRemarks.AddSafetyTestTo(CutOffRemarks.AddTo(opening, findings), findings)
            : opening with
            {
                Heading = advice is null ? opening.Heading : NoVerdict,
                Verdict = null,
                VersionsVerdict = null,
                Cautions =
                [
                    $"{NumberText.Counted(findings.Scenarios, "scenario")} can mislead. Run at least {Sample.Least}.", .. opening.Cautions,
                ],
            };
    }

    /// <summary>The content of verdict.json.</summary>
    internal JsonObject Json()
    {
        static JsonNode Plain(string text) => text.Replace('\u00a0', ' ');
        return new()
        {
            ["format"] = 1,
            ["question"] = Plain(Question),
            ["answer"] = Plain(Heading),
            ["remarks"] = new JsonArray([.. Cautions.Select(Plain)]),
            ["raise"] = new JsonArray([.. SettingsToRaise.Select(Plain)]),
            ["verdict"] = Verdict?.DeepClone(),
            ["versions"] = VersionsVerdict?.DeepClone(),
        };
    }

    /// <summary>
    /// Whether a sweep is about its versions even if it varies a setting: it has a variant, crosses most of V2's boundaries, or tries a
    /// successor of V2 at many write rates.
    /// </summary>
    private static bool IsOfVersions(SweepFindings findings) => findings.Config.Protocols.Count > 1 && !RulesOpening.IsOfRules(findings)
        && (findings.Config.Protocols.Any(version => version.IsVariant) || findings.Verdicts.Count >= 3
            || (findings.MapOf(MapPlan.OutageByWriteRate) is not null
            && findings.Config.Protocols.Any(version => version.ComparedWith == ProtocolVersion.V2)));
}
