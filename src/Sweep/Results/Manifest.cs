using System.Text.Json.Serialization;

namespace WalSweep.Sweep.Results;

/// <summary>
/// Lists a results folder's parts and checksums. It is rebuilt from the receipts after each run, and is not needed to resume. Equal
/// sweeps have equal manifests.
/// </summary>
/// <param name="Sweep">What the rows depend on. Its counts format is the newest of any part.</param>
/// <param name="Complete">Whether all parts are finished.</param>
/// <param name="Count">Scenarios of the whole sweep.</param>
/// <param name="Scenarios">Scenarios in the finished parts.</param>
/// <param name="Rows">Rows stored.</param>
/// <param name="Bytes">Bytes of all parts.</param>
/// <param name="Parts">The finished parts, in order.</param>
internal sealed record Manifest(
    SweepIdentity Sweep, bool Complete, long Count, long Scenarios, long Rows, long Bytes, IReadOnlyList<ManifestPart> Parts)
{
    /// <summary>Makes the manifest from the receipts of the finished parts, in any order.</summary>
    public static Manifest Of(SweepIdentity sweep, PartPlan plan, IReadOnlyList<PartReceipt> receipts)
    {
        List<ManifestPart> parts = [.. receipts.OrderBy(receipt => receipt.Part).Select(ManifestPart.Of)];
        var newest = receipts.Select(receipt => receipt.Sweep).Distinct().MaxBy(one => CountsFormat.VersionOf(one.TallyFormat));
        long scenarios = parts.Sum(part => part.Scenarios);
        bool isComplete = parts.Count == plan.PartCount && scenarios >= plan.Count;
        return new(newest ?? sweep, isComplete, plan.Count, scenarios, parts.Sum(part => part.Rows), parts.Sum(part => part.Bytes), parts);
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
