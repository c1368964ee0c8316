namespace WalSweep.Sweep.Results;

/// <summary>A results folder contains a different sweep. Nothing was changed.</summary>
public sealed class OtherSweepException : ResultsFolderException
{
    /// <summary>Lists all differences.</summary>
    public OtherSweepException(string folder, IReadOnlyList<string> changes)
        : this($"{folder} contains another sweep, which was not changed", changes, isOtherVersion: false) => Folder = folder;

    private OtherSweepException(string refusal, IReadOnlyList<string> changes, bool isOtherVersion)
        : base(FolderProblem.OtherSweep, $"{refusal}:\n{string.Join('\n', changes.Select(change => "  " + change))}") =>
        (Changes, IsOtherVersion) = (changes, isOtherVersion);

    /// <summary>One message per difference.</summary>
    public IReadOnlyList<string> Changes { get; }

    /// <summary>Null unless the folder's config differs.</summary>
    internal string? Folder { get; }

    /// <summary>Whether another walsweep version wrote the same sweep.</summary>
    internal bool IsOtherVersion { get; }

    /// <summary>Whether a receipt does not match its folder's config.</summary>
    internal bool IsOfReceipt { get; private init; }

    /// <summary>The lowest count that the folder would accept; null if that is its own.</summary>
    internal long? LeastCount { get; init; }

    /// <summary>Whether only the count differs.</summary>
    internal bool IsOfCount => Changes is [var change] && change.StartsWith("count was ", StringComparison.Ordinal);

    /// <summary>For results of an earlier version of a protocol.</summary>
    internal static OtherSweepException OfOtherVersion(string folder, IReadOnlyList<string> changes) =>
        new($"{folder} contains results of an earlier version, which were not changed", changes, isOtherVersion: true);

    internal static OtherSweepException OfOtherModel(string folder, StoredModel model) => OfOtherProgram(
        folder,
        [FormattableString.Invariant($"{model.Source} has model version {model.Version}, and this program has {Simulation.ModelVersion}")]);

    internal static OtherSweepException OfOtherProgram(string folder, IReadOnlyList<string> changes) =>
        new($"{folder} was written by another version of walsweep, and was not changed", changes, isOtherVersion: true);

    internal static OtherSweepException OfOtherProcess(string folder, IReadOnlyList<string> changes) =>
        new($"another process has begun another sweep in {folder}", changes, isOtherVersion: false);

    /// <summary>For a receipt with another identity.</summary>
    internal static OtherSweepException Of(string folder, string receipt, SweepIdentity found, SweepIdentity expected)
    {
        bool countsAddUp = CountsFormat.AddUp(found.TallyFormat, expected.TallyFormat);
        (string What, object Found, object Expected, bool IsVersion)[] facts =
        [
            ("config SHA-256", found.ConfigSha256, expected.ConfigSha256, false),
            ("seed", found.Seed, expected.Seed, false),
            ("model version", found.ModelVersion, expected.ModelVersion, true),
            ("schema version", found.SchemaVersion, expected.SchemaVersion, true),
            ("counts", found.TallyFormat, countsAddUp ? found.TallyFormat : expected.TallyFormat, true),
        ];
        var others = facts.Where(fact => !fact.Found.Equals(fact.Expected)).ToList();
        string[] changes = [.. others.Select(fact => string.Create(
            CultureInfo.InvariantCulture,
            $"{receipt} has {fact.What} {fact.Found}, and this {(fact.IsVersion ? "program" : "config")} has {fact.Expected}"))];
        return others.TrueForAll(fact => fact.IsVersion)
            ? OfOtherProgram(folder, changes)
            : new(folder, changes) { IsOfReceipt = true };
    }
}
