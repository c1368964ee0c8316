using System.Text.Json.Serialization;

namespace WalSweep.Sweep.Results;

/// <summary>
/// Lists a results folder's parts and checksums. It is rebuilt from the receipts after each run, and is not needed to resume. Equal
/// sweeps have equal manifests.
/// </summary>
internal sealed record Manifest
{
    /// <summary>What the rows depend on. Its counts format is the newest of any part.</summary>
    public required SweepIdentity Sweep { get; init; }

    /// <summary>Whether all parts are finished.</summary>
    public required bool Complete { get; init; }

    /// <summary>Scenarios of the whole sweep.</summary>
    public required long Count { get; init; }

    /// <summary>Scenarios in the finished parts.</summary>
    public required long Scenarios { get; init; }

    /// <summary>Rows stored.</summary>
    public required long Rows { get; init; }

    /// <summary>Bytes of all parts.</summary>
    public required long Bytes { get; init; }

    /// <summary>The finished parts, in order.</summary>
    public required IReadOnlyList<ManifestPart> Parts { get; init; }

    /// <summary>Makes the manifest from the receipts of the finished parts, in any order.</summary>
    public static Manifest Of(SweepIdentity sweep, PartPlan plan, IReadOnlyList<PartReceipt> receipts)
    {
        List<ManifestPart> parts = [.. receipts.OrderBy(receipt => receipt.Part).Select(ManifestPart.Of)];
        return new Manifest
        {
            Sweep = receipts.Select(receipt => receipt.Sweep).Distinct().MaxBy(one => CountsFormat.VersionOf(one.TallyFormat)) ?? sweep,
            Complete = parts.Count == plan.PartCount && parts.Sum(part => part.Scenarios) >= plan.Count,
            Count = plan.Count,
            Scenarios = parts.Sum(part => part.Scenarios),
            Rows = parts.Sum(part => part.Rows),
            Bytes = parts.Sum(part => part.Bytes),
            Parts = parts,
        };
    }
}

/// <summary>A part's entry in the <see cref="Manifest"/>. Its path is relative to the results folder.</summary>
internal sealed record ManifestPart(string File, long FirstScenario, long Scenarios, long Rows, long Bytes, string Sha256)
{
    internal static ManifestPart Of(PartReceipt receipt) =>
        new(ResultsLayout.RelativeRowsPath(receipt.Part), receipt.FirstScenario, receipt.Scenarios, receipt.Rows, receipt.Bytes,
            receipt.Sha256);
}

/// <summary>The JSON of a results folder. Unknown and missing members are refused.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    WriteIndented = true,
    NewLine = "\n",
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(PartReceipt))]
[JsonSerializable(typeof(ReceiptBundle))]
[JsonSerializable(typeof(Manifest))]
[JsonSerializable(typeof(RunRecord), GenerationMode = JsonSourceGenerationMode.Serialization)]
internal sealed partial class ResultsJson : JsonSerializerContext
{
    /// <summary>Prepares these types, which takes 0.1 s.</summary>
    public static void WarmUp() => _ = (Default.Manifest, Default.PartReceipt, Default.RunRecord);
}
