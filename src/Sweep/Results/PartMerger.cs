using System.Security.Cryptography;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;

namespace WalSweep.Sweep.Results;

/// <summary>Copies a sweep's parts from another machine's folder.</summary>
internal static class PartMerger
{
    private const int _pieceBytes = 1 << 20;

    /// <summary>Copies every part that is missing, and compares the checksums of the others.</summary>
    /// <returns>The number of parts that were copied.</returns>
    /// <exception cref="OtherSweepException">The source contains another sweep.</exception>
    /// <exception cref="DamagedResultsException">A part differs from its other copy or its receipt.</exception>
    /// <exception cref="StorageException">Something could not be read or written. Parts that were copied are kept.</exception>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static int Take(SweepFolder folder, string from, string tallyFormat, CancellationToken stop)
    {
        var other = new ResultsLayout(from);
        RequireSameConfig(folder.Config, SweepFolder.ReadLocked(other)
            ?? throw new ResultsFolderException(FolderProblem.NotEmpty, $"{from} is not a results folder"), from);

        // An audit also accepts parts of an earlier model, which must not mix with current ones.
        FolderAudit.RequireThisModel(other);
        var (here, there) = (Audit(folder.Layout), Audit(other));
        RequireSameLength(here, there, from);
        var present = here.Finished.ToDictionary(receipt => receipt.Part);
        if (there.Finished.FirstOrDefault(receipt =>
            present.TryGetValue(receipt.Part, out var own) && own.Sha256 != receipt.Sha256) is { } different)
        {
            var difference =
                new InvalidDataException($"{folder.Layout.RowsPath(different.Part)} has different bytes for the same scenarios");
            throw new DamagedResultsException(other.RowsPath(different.Part), difference) { IsDisagreement = true };
        }

        var missing = there.Finished.Where(receipt => !present.ContainsKey(receipt.Part)).ToList();
        foreach (var parts in missing.GroupBy(receipt => ReceiptBundle.Of(receipt.Part)))
        {
            // A bundle also describes parts whose rows its folder has lost, and these have not been compared yet.
            var bundle = ReceiptFile.ReadBundle(other, parts.Key, withTally: false);
            Require(bundle, other, ReceiptBundle.PartsOf(parts.Key).Where(present.ContainsKey).Select(part => present[part]));
            Require(ReceiptFile.ReadBundle(folder.Layout, parts.Key, withTally: false), folder.Layout, parts);
            foreach (var receipt in parts)
            {
                Copy(receipt, other, folder.Layout, withReceipt: bundle is null, stop);
            }

            // Copying the bundle makes all its parts count as finished, so first delete any unverified rows.
            if (bundle is not null)
            {
                foreach (string path in ReceiptBundle.PartsOf(parts.Key).Except(present.Keys).Except(parts.Select(receipt => receipt.Part))
                    .Select(folder.Layout.RowsPath))
                {
                    StorageException.Guard(path, () => BusyFile.Delete(path));
                }

                CopyFile(other.BundlePath(parts.Key), folder.Layout.BundlePath(parts.Key));
            }
        }

        return missing.Count;

        FolderAudit Audit(ResultsLayout layout) => FolderAudit.Of(
            layout, folder.Plan, SweepIdentity.Of(folder.Config, tallyFormat), folder.Config.Protocols.Count, Shard.Whole, null, stop);
    }

    /// <summary>Checks that another folder contains the same sweep.</summary>
    /// <exception cref="OtherSweepException">That folder has another config or count.</exception>
    public static void RequireSameConfig(SweepConfig config, SweepConfig found, string from)
    {
        List<string> changes = [.. ConfigDifference.Between(found, config).Changes];
        if (found.Count != config.Count)
        {
            changes.Add(string.Create(CultureInfo.InvariantCulture, $"count was {found.Count} and is now {config.Count}"));
        }

        if (changes.Count > 0)
        {
            throw new OtherSweepException(from, changes);
        }
    }

    /// <summary>Part lengths differ if one folder began as a smaller sweep.</summary>
    private static void RequireSameLength(FolderAudit here, FolderAudit there, string from)
    {
        var (wanted, found) = (here.Plan[0].ScenarioCount, there.Plan[0].ScenarioCount);
        if (here.Finished.Count > 0 && there.Finished.Count > 0 && found != wanted)
        {
            throw new OtherSweepException(
                from, [string.Create(CultureInfo.InvariantCulture, $"parts had {found} scenarios and now have {wanted}")]);
        }
    }

    private static void Require(ReceiptFile? bundle, ResultsLayout layout, IEnumerable<PartReceipt> parts)
    {
        if (bundle is not null && parts.FirstOrDefault(part => !bundle.Describes(part)) is { } other)
        {
            throw bundle.Refuse(other, layout);
        }
    }

    /// <summary>Uses the same order as a run: write the rows, write the receipt, rename the rows.</summary>
    private static void Copy(PartReceipt receipt, ResultsLayout from, ResultsLayout to, bool withReceipt, CancellationToken stop)
    {
        var (source, target) = (from.RowsPath(receipt.Part), to.RowsPath(receipt.Part));
        using var copy = AtomicFile.CreateShared(target);
        StorageException.Guard(source, () =>
        {
            using var rows = SharedFile.OpenRead(source);
            using var digest = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
            byte[] piece = new byte[_pieceBytes];
            for (int length; (length = rows.Read(piece)) > 0;)
            {
                stop.ThrowIfCancellationRequested();
                digest.AppendData(piece, 0, length);
                StorageException.Guard(target, () => FileSizeLimit.Write(copy.Content, piece.AsSpan(0, length)));
            }

            if (Convert.ToHexStringLower(digest.GetHashAndReset()) != receipt.Sha256)
            {
                throw new DamagedResultsException(source, new InvalidDataException("its bytes are not those of its receipt"));
            }
        });
        copy.Flush();
        if (withReceipt)
        {
            CopyFile(from.ReceiptPath(receipt.Part), to.ReceiptPath(receipt.Part));
        }

        copy.Publish();
    }

    private static void CopyFile(string from, string to) =>
        AtomicFile.WriteShared(to, StorageException.Guard(from, () => SharedFile.ReadAllBytes(from)));
}
