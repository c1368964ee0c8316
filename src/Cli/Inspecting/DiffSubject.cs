using WalSweep.Questions.Comparison;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Space;

namespace WalSweep.Cli;

/// <summary>The stored results that <c>diff</c> compares: two sweeps, or two versions of one.</summary>
internal sealed record DiffSubject(StoredSweep Before, StoredSweep After, List<VersionPair> Versions)
{
    /// <summary>The versions that have no partner; none if the user named a pair.</summary>
    public List<ProtocolVersion> LeftOut { get; private init; } = [];

    public bool IsOneSweep => ReferenceEquals(Before, After);

    /// <summary>Null if the sweeps are paired.</summary>
    public string? WhyNotPaired => SweepPairs.FindUnpairingKey(Before.Config, After.Config) is { } key ? $"they differ in {key}" : null;

    /// <summary>Whether the words after the source start with a second results folder, even if one of the two is misspelt.</summary>
    public static bool HasSecondFolder(string? source, IReadOnlyList<string> words)
    {
        static bool IsResults(string? path) => Directory.Exists(path) && File.Exists(new ResultsLayout(path).ConfigLockPath);
        return words switch
        {
            [var other] when ProtocolVersion.Find(other, Variant.Named) is null => Directory.Exists(source) || Directory.Exists(other),
            [var other, _, _] when ProtocolVersion.Find(other, Variant.Named) is null => IsResults(source) || IsResults(other),
            [_] or [_, _, _] => IsResults(words[0]),
            _ => false,
        };
    }

    /// <summary>The words are two versions, a second folder, or a second folder and a version of each.</summary>
    /// <exception cref="UsageException">A path is not a results folder, or there are no versions to compare.</exception>
    public static DiffSubject Find(string source, string[] words, Streams streams, CancellationToken stop)
    {
        var before = StoredSweep.Look(new(source), streams, stop);
        var after = HasSecondFolder(source, words) ? StoredSweep.Look(new(words[0]), streams, stop) : before;
        if (words is [var folder, _] && Directory.Exists(folder) && ProtocolVersion.Find(folder, before.Config.Protocols) is null)
        {
            throw new UsageException("VERSION: after two folders, name a version of each, or none");
        }

        if (words is [.., var old, var now])
        {
            return new(before, after, [new(VersionIn(before.Config, old), VersionIn(after.Config, now))]);
        }

        var versions = SweepPairs.VersionsOf(before.Config, after.Config);
        if (versions.Count == 0)
        {
            var example = CommandText.Of(["diff", source, words[0], before.Config.Protocols[^1].Name, after.Config.Protocols[^1].Name]);
            throw new UsageException($"{source} has {string.Join(", ", before.Config.Protocols)} and {words[0]} has "
                + $"{string.Join(", ", after.Config.Protocols)}. Name the two versions to compare, as in: {example}");
        }

        var dropped = before.Config.Protocols.Except(versions.Select(pair => pair.Before));
        var added = after.Config.Protocols.Except(versions.Select(pair => pair.After));
        return new(before, after, versions) { LeftOut = [.. dropped, .. added] };
    }

    /// <summary>Refuses an option that needs paired sweeps, if these are not.</summary>
    public void RequirePaired(string option)
    {
        if (WhyNotPaired is { } reason)
        {
            throw new UsageException($"{option}: needs the same scenarios in both sweeps, but {reason}");
        }
    }

    /// <summary>A new variant is probably the change under test, so a gate must not pass without it.</summary>
    public void RequireNoNewVariant(DiffGate gate)
    {
        if (LeftOut.Intersect(After.Config.Protocols).FirstOrDefault(version => !Variant.IsShipped(version)) is { } added)
        {
            var older = Before.Config.Protocols.Contains(added.Origin) ? added.Origin : Before.Config.Protocols[^1];
            var example = CommandText.Of(["diff", Before.Layout.Root, After.Layout.Root, older.Name, added.Name, .. gate.Arguments()]);
            throw new UsageException(
                $"{gate.OptionName}: only {After.Layout.Root} has {added}. Name the two versions to compare, as in: {example}");
        }
    }

    /// <summary>The first sweep's last version is probably the one that a gate guards, so the gate must not pass without it.</summary>
    public void RequireLastVersion(DiffGate gate)
    {
        var last = Before.Config.Protocols[^1];
        if (gate.OptionName is null || !LeftOut.Contains(last))
        {
            return;
        }

        var pair = Versions[^1];
        string[] folders = [Before.Layout.Root, After.Layout.Root];
        var example = CommandText.Of(["diff", .. folders, pair.Before.Name, pair.After.Name, .. gate.Arguments()]);
        throw new UsageException($"{gate.OptionName}: {last.Label} was not compared, because only {Before.Layout.Root} has it. "
            + $"Run the second sweep with {last.Name}, or name the two versions to compare, as in: {example}");
    }

    /// <summary>What to call the two sides in a table.</summary>
    public (string Before, string After) NamesOf(VersionPair pair) =>
        IsOneSweep ? (pair.Before.Label, pair.After.Label) : (Before.Layout.Root, After.Layout.Root);

    /// <summary>The command that shows where a scenario's two trials part.</summary>
    public string CommandFor(long scenario, VersionPair pair)
    {
        string[] folders = IsOneSweep ? [Before.Layout.Root] : [Before.Layout.Root, After.Layout.Root];
        var number = scenario.ToString(CultureInfo.InvariantCulture);
        return CommandText.Of(["diff", .. folders, "--scenario", number, pair.Before.Name, pair.After.Name]);
    }

    private static ProtocolVersion VersionIn(SweepConfig config, string name) =>
        ProtocolVersion.Find(name, config.Protocols) ?? throw new UsageException(CommandSyntax.NotOneOf("VERSION", config.Protocols, name));
}
