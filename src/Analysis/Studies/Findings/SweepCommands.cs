using System.Security.Cryptography;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// The commands that a report suggests for its own sweep. Each has the sweep's id, so it fails if <paramref name="Folder"/> holds
/// another sweep.
/// </summary>
internal sealed record SweepCommands(SweepConfig Config, string Folder)
{
    private const int _tagBytes = 2;

    /// <summary>The number of finished scenarios, so that the commands still work if the sweep is ended where it stopped.</summary>
    internal long Scenarios { get; init; } = Config.Count;

    /// <summary>The length of the tag that keeps the commands' folders apart.</summary>
    internal int TagBytes { get; init; } = _tagBytes;

    internal string Lock => $"{Folder}/{ConfigLock.FileName}";

    /// <summary>The start of a command that replays one of the sweep's trials.</summary>
    internal string Replay => LineOf(Words("replay", Folder));

    /// <summary>A sweep that stores a "compare" would answer that again, instead of writing a report.</summary>
    private string[] WithoutComparison => Config.Compare.Count == 0 ? [] : [CompareTerm.Option, Units.None];

    /// <summary>The page has the same bytes in every folder, so it names the default one. Its script fills in the real one.</summary>
    internal static SweepCommands OnPage(SweepConfig config) => new(config, $"results/{config.Name}");

    /// <summary>The page is the same on every system, so its commands are always quoted for a POSIX shell.</summary>
    internal static string LineOf(IEnumerable<string> words) => string.Join(' ', words.Select(ShellText.QuoteForPosix));

    /// <summary>A few hex digits for a folder's name. Another sweep gets other digits, so it does not find its folder taken.</summary>
    internal static string TagOf(SweepConfig sweep, IEnumerable<string> changes, int bytes = _tagBytes)
    {
        var identity = FormattableString.Invariant($"{ConfigLock.Digest(sweep)} {sweep.Count} {string.Join(' ', changes)}");
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(identity)), 0, bytes);
    }

    /// <summary>The option that sweeps a variant in place of the config's versions.</summary>
    internal static string[] OnlyVariant(Variant variant) =>
        ["--set", $"{ConfigKeys.Protocols}=[{ConfigLock.ToJson(variant, withLabel: false).ToJsonString()}]"];

    internal string InReport(string fileName) => $"{Folder}/report/{fileName}";

    /// <summary><paramref name="source"/> is the folder, or a config in it.</summary>
    internal string[] Words(string verb, string source, params IEnumerable<string> options) =>
        ["walsweep", verb, source, SweepId.Option, $"{SweepId.Of(Config) with { Count = Scenarios }}", .. options];

    internal ReportCommand Of(string purpose, string verb, string source, params IEnumerable<string> options) =>
        new(purpose, LineOf(Words(verb, source, options)));

    /// <summary>A new folder beside the sweep's own. No other sweep's command writes to it.</summary>
    internal string Beside(string suffix, params string[] changes) => Beside(suffix, Config, changes);

    /// <summary>Runs the sweep with some changes.</summary>
    internal string[] RunChanged(string suffix, params string[] changes) =>
        Words("run", Lock, [.. changes, .. WithoutComparison, "--out", Beside(suffix, changes)]);

    /// <summary>Compares values, as in "retention_bytes=1GiB,2GiB", on the first scenarios. It can take one version only.</summary>
    internal ReportCommand Compare(string purpose, string values, int scenarios, ProtocolVersion? version = null)
    {
        string[] only = version is null ? [] : [ConfigChange.ProtocolsOption, version.Name];
        string[] options = [CompareTerm.Option, values, .. only, "--count", FormattableString.Invariant($"{scenarios}")];
        return Of(purpose, "run", Lock, [.. options, "--out", Beside("compared", options)]);
    }

    /// <summary>Runs a sweep that the report has saved, in a new folder beside its own.</summary>
    internal ReportCommand RunSaved(string purpose, ReportConfig file) =>
        Of(purpose, "run", InReport(file.FileName), "--out", Beside(Path.GetFileNameWithoutExtension(file.FileName), file.Sweep, []));

    private string Beside(string suffix, SweepConfig sweep, string[] changes) => $"{Folder}-{suffix}-{TagOf(sweep, changes, TagBytes)}";
}
