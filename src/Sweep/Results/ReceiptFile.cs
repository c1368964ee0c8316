using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using WalSweep.Readers.Files;

namespace WalSweep.Sweep.Results;

/// <summary>
/// The receipts of consecutive parts, with their tallies summed. Only sweeps of billions of scenarios use bundles; their single
/// receipts would take hundreds of gigabytes, and hours to add up.
/// </summary>
internal sealed record ReceiptBundle(SweepIdentity Sweep, IReadOnlyList<ManifestPart> Parts, byte[] Tally)
{
    /// <summary>A sweep's last parts stay unbundled, because a larger count can change them.</summary>
    public const int PartCount = 64;

    public static int Of(int part) => part / PartCount;

    public static IEnumerable<int> PartsOf(int bundle) => Enumerable.Range(bundle * PartCount, PartCount);
}

/// <summary>The contents of a single receipt or a bundle.</summary>
/// <param name="First">The first part's number, from the file name.</param>
/// <param name="Parts">The receipts in it, without their tallies.</param>
/// <param name="Tally">Their summed counts; empty if not read.</param>
internal sealed record ReceiptFile(int First, IReadOnlyList<PartReceipt> Parts, byte[] Tally)
{
    private const int _largestBytes = 16 << 20;

    /// <summary>More than enough for everything before the tally, even in a bundle.</summary>
    private const int _headBytes = 1 << 16;

    /// <summary>One receipt for all parts.</summary>
    public PartReceipt Sum => Parts[0] with
    {
        Scenarios = Parts.Sum(part => part.Scenarios),
        Rows = Parts.Sum(part => part.Rows),
        Bytes = Parts.Sum(part => part.Bytes),
        Tally = Tally,
    };

    /// <summary>Whether this file agrees with a part's own receipt.</summary>
    public bool Describes(PartReceipt part)
    {
        var own = Parts[part.Part - First];
        return own.Sweep.GoesWith(part.Sweep) && own == part with { Sweep = own.Sweep, Tally = [] };
    }

    /// <summary>The error for a bundle that contradicts a part.</summary>
    public DamagedResultsException Refuse(PartReceipt part, ResultsLayout layout) => new(
        layout.BundlePath(ReceiptBundle.Of(First)),
        new InvalidDataException($"what it says about part {part.Part} does not match the rows"));

    /// <summary>Null if missing or damaged. The tally is nearly all of the file, so skip it when possible.</summary>
    public static ReceiptFile? Read(ResultsLayout layout, int part, bool withTally)
    {
        string path = PartSwitch.ReceiptPath(layout, part);
        var receipt = Read(path, withTally, ResultsJson.Default.PartReceipt);
        if (receipt is null && path != layout.ReceiptPath(part))
        {
            // Its writer has just given the pending receipt its final name.
            receipt = Read(layout.ReceiptPath(part), withTally, ResultsJson.Default.PartReceipt);
        }

        return receipt is null ? null : new(part, [receipt with { Tally = [] }], receipt.Tally);
    }

    /// <summary>Null if missing or damaged.</summary>
    public static ReceiptFile? ReadBundle(ResultsLayout layout, int bundle, bool withTally)
    {
        string path = layout.BundlePath(bundle);
        return File.Exists(path)
            && Read(path, withTally, ResultsJson.Default.ReceiptBundle) is { Parts.Count: ReceiptBundle.PartCount } found
            ? new(bundle * ReceiptBundle.PartCount, [.. found.Parts.Select(part => ReceiptOf(part, found.Sweep))], found.Tally) : null;
    }

    /// <summary>Null if missing or damaged.</summary>
    public static Manifest? ReadManifest(ResultsLayout layout) => Read(layout.ManifestPath, withTally: true, ResultsJson.Default.Manifest);

    /// <summary>The receipts in a file of either kind, without their tallies.</summary>
    public static IEnumerable<PartReceipt> ReadAny(string path) =>
        Read(path, withTally: false, ResultsJson.Default.PartReceipt) is { } receipt ? [receipt]
        : Read(path, withTally: false, ResultsJson.Default.ReceiptBundle) is { } bundle
            ? bundle.Parts.Select(part => ReceiptOf(part, bundle.Sweep))
        : [];

    /// <summary>The part number is −1 if the file name is invalid.</summary>
    private static PartReceipt ReceiptOf(ManifestPart part, SweepIdentity sweep) => new()
    {
        Part = ResultsLayout.PartOfFile(Path.GetFileName(part.File)) ?? -1,
        FirstScenario = part.FirstScenario,
        Scenarios = part.Scenarios,
        Rows = part.Rows,
        Bytes = part.Bytes,
        Sha256 = part.Sha256,
        Sweep = sweep,
        Tally = [],
    };

    private static T? Read<T>(string path, bool withTally, JsonTypeInfo<T> type)
        where T : class
    {
        try
        {
            byte[] text = (withTally ? null : ReadHead(path)) ?? BoundedFile.Read(path, _largestBytes);
            return text.Length > _largestBytes ? null : JsonSerializer.Deserialize(text, type);
        }
        catch (Exception damage) when (damage is JsonException or IOException)
        {
            return null;
        }
    }

    /// <summary>Reads a long receipt without its tally, which comes last; null for a short receipt.</summary>
    private static byte[]? ReadHead(string path)
    {
        BoundedFile.RequireRegular(path);
        using var file = SharedFile.OpenHandle(path);
        long length = RandomAccess.GetLength(file);
        if (length <= _headBytes)
        {
            return null;
        }

        Span<byte> head = new byte[_headBytes];
        head = head[..RandomAccess.Read(file, head, 0)];
        Span<byte> end = stackalloc byte[3];
        RandomAccess.Read(file, end, length - end.Length);
        int tally = head.IndexOf("\"tally\": \""u8);
        return tally >= 0 && end.SequenceEqual("\"\n}"u8) ? [.. head[..tally], .. "\"tally\": \"\"}"u8] : null;
    }
}
