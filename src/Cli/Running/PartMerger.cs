using System.Security.Cryptography;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;

namespace WalSweep.Cli;

/// <summary>Copies a sweep's parts from another machine's folder.</summary>
internal static class PartMerger
{
    private const int _pieceBytes = 1 << 20;

    /// <summary>Copies every part that is missing or shorter here, and compares the checksums of the others.</summary>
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
        bool Differs(PartReceipt receipt) =>
            present.TryGetValue(receipt.Part, out var own) && own.Scenarios == receipt.Scenarios && own.Sha256 != receipt.Sha256
            && !DifferByCorrections(own, receipt, folder, stop);
        if (there.Finished.FirstOrDefault(Differs) is { } different)
        {
            var difference =
                new InvalidDataException($"{folder.Layout.RowsPath(different.Part)} has different bytes for the same scenarios");
            throw new DamagedResultsException(other.RowsPath(different.Part), difference) { IsDisagreement = true };
        }

        var missing = there.Finished.Where(part => part.Scenarios > (present.GetValueOrDefault(part.Part)?.Scenarios ?? 0)).ToList();
        if (missing.Count > 0 && folder.Config.SharesLink)
        {
            CopyRecordsOfUncorrectedRuns(other, folder.Layout);
        }

        foreach (var parts in missing.GroupBy(receipt => ReceiptBundle.Of(receipt.Part)))
        {
            var whole = parts.Where(part => part.Range == there.Plan[part.Part]).ToList();
            var ownBundle = ReceiptFile.ReadBundle(folder.Layout, parts.Key, withTally: false);
            Require(ownBundle, folder.Layout, whole, folder, from, stop);
            if (whole.Count == parts.Count() && ReceiptFile.ReadBundle(other, parts.Key, withTally: false) is { } bundle)
            {
                CopyBundle(bundle, whole, present, other, folder, stop);
                continue;
            }

            // A bundle has already counted all scenarios of its parts, so it has no place for a short one.
            foreach (var receipt in ownBundle is null ? [.. parts] : whole)
            {
                using var rows = AtomicFile.CreateShared(folder.Layout.RowsPath(receipt.Part));
                CopyRows(receipt, other, folder.Layout, rows, stop);
                PartSwitch.Publish(folder.Layout, receipt.Part, rows, Read(PartSwitch.ReceiptPath(other, receipt.Part)));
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

    /// <summary>Without these records, no later report could warn that its parts mix two models of the shared link.</summary>
    private static void CopyRecordsOfUncorrectedRuns(ResultsLayout from, ResultsLayout to)
    {
        foreach (var record in RunRecord.WithUncorrectedLink(from))
        {
            StorageException.Guard(to.RunsFolder, () => FolderFlush.Create(to.RunsFolder));
            AtomicFile.WriteShared(Path.Combine(to.RunsFolder, Path.GetFileName(record)), Read(record));
        }
    }

    /// <summary>Part lengths differ if one folder began as a smaller sweep.</summary>
    private static void RequireSameLength(FolderAudit here, FolderAudit there, string from)
    {
        var (wanted, found) = (here.Plan[0].ScenarioCount, there.Plan[0].ScenarioCount);
        bool IsBound(FolderAudit audit) => audit.Finished.Any(receipt => receipt.EndScenario >= Math.Min(wanted, found));
        if (found != wanted && IsBound(here) && IsBound(there))
        {
            throw new OtherSweepException(
                from, [string.Create(CultureInfo.InvariantCulture, $"parts had {found} scenarios and now have {wanted}")]);
        }
    }

    /// <summary>Whether both copies of a part are intact, but one lacks some corrections of spec/model.md §24.</summary>
    private static bool DifferByCorrections(PartReceipt one, PartReceipt other, SweepFolder folder, CancellationToken stop)
    {
        SweepConfig[] configs = [folder.Config, .. folder.Config.AsInEarlierReleases()];
        var digests = configs.Select(config => PartSimulator.DigestOf(config, one.Range, folder.Layout.Root, stop));
        return one.Sha256 != other.Sha256 && folder.Config.Protocols.All(version => version.IsBuiltIn)
            && digests.ToHashSet().IsSupersetOf([one.Sha256, other.Sha256]);
    }

    private static void Require(
        ReceiptFile? bundle, ResultsLayout layout, IEnumerable<PartReceipt> parts, SweepFolder folder, string from, CancellationToken stop)
    {
        if (bundle is not null && parts.FirstOrDefault(part => !bundle.Describes(part)) is { } other)
        {
            if (DifferByCorrections(other, bundle.Parts[other.Part - bundle.First], folder, stop))
            {
                // A bundle has only the sum of its parts' counts, so one part cannot be exchanged.
                throw OtherSweepException.OfOtherProgram(
                    from, [FormattableString.Invariant($"part {other.Part} has corrected trials in only one of the folders")]);
            }

            throw bundle.Refuse(other, layout);
        }
    }

    /// <summary>A bundle is the receipt of all its parts. It is copied after new rows, but before rows that replace others.</summary>
    private static void CopyBundle(ReceiptFile bundle, List<PartReceipt> missing, Dictionary<int, PartReceipt> present,
        ResultsLayout from, SweepFolder folder, CancellationToken stop)
    {
        var to = folder.Layout;
        void Copy(PartReceipt receipt)
        {
            using var rows = AtomicFile.CreateShared(to.RowsPath(receipt.Part));
            CopyRows(receipt, from, to, rows, stop);
            rows.Publish();
        }

        // A bundle also describes parts whose rows its folder has lost, and these have not been compared yet.
        int number = ReceiptBundle.Of(bundle.First);
        var own = ReceiptBundle.PartsOf(number).ToLookup(present.ContainsKey);
        var whole = own[true].Select(part => present[part]).Where(part => part.Scenarios == missing[0].Scenarios);
        Require(bundle, from, whole, folder, from.Root, stop);

        // Rows without a receipt are unverified, and the bundle would make them count.
        foreach (int part in own[false])
        {
            Delete(to.RowsPath(part));
        }

        missing.FindAll(receipt => !present.ContainsKey(receipt.Part)).ForEach(Copy);
        AtomicFile.WriteShared(to.BundlePath(number), Read(from.BundlePath(number)));
        foreach (var longer in missing.Where(receipt => present.ContainsKey(receipt.Part)))
        {
            Copy(longer);
            Delete(to.ReceiptPath(longer.Part));
        }
    }

    /// <summary>Fills and flushes the copy, and checks it against the receipt.</summary>
    private static void CopyRows(PartReceipt receipt, ResultsLayout from, ResultsLayout to, AtomicFile copy, CancellationToken stop)
    {
        var (source, target) = (from.RowsPath(receipt.Part), to.RowsPath(receipt.Part));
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
    }

    private static byte[] Read(string path) => StorageException.Guard(path, () => SharedFile.ReadAllBytes(path));

    private static void Delete(string path) => StorageException.Guard(path, () => BusyFile.Delete(path));
}
