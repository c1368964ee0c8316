using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// Sums the counts in the receipts of finished parts. The sum is the same after a resume or an extension, and covers scenarios without
/// stored rows too.
/// </summary>
internal sealed class ReceiptCounts(SweepConfig config, ResultsLayout layout)
{
    /// <summary>Tally bytes to collect before adding them in parallel: about 40 parts with eight versions.</summary>
    private const int _bytesPerRound = 16 << 20;

    /// <summary>Each thread needs a sum of its own, of 15 MB or more.</summary>
    private const int _mostThreads = 8;

    /// <summary>It has the folder's own cells, which an earlier release may have chosen.</summary>
    private readonly SweepConfig _stored = config.CountedAs(FolderAudit.FindIdentity(layout)?.TallyFormat);

    public SweepAccumulator Counts => field ??= SweepTally.CountsOf(_stored);

    public long Scenarios { get; private set; }

    private EarlierCounts Earlier => field ??= new(_stored);

    /// <summary>Adds a finished part, whose tally must be a <see cref="SweepTally"/>.</summary>
    /// <exception cref="DamagedResultsException">Its tally is damaged.</exception>
    public void Add(PartReceipt receipt)
    {
        try
        {
            Counts.AddSaved(Earlier.InBlocks(receipt.Tally));
        }
        catch (InvalidDataException damage)
        {
            string single = layout.ReceiptPath(receipt.Part);
            throw new DamagedResultsException(File.Exists(single) ? single : layout.BundlePath(ReceiptBundle.Of(receipt.Part)), damage);
        }

        Scenarios += receipt.Scenarios;
    }

    /// <summary>Runs an audit and adds up its receipts: on several threads for a large sweep, on one for a small sweep.</summary>
    /// <exception cref="DamagedResultsException">A tally is damaged.</exception>
    internal TAudit AuditAndAdd<TAudit>(Func<Action<PartReceipt>, TAudit> audit, int? threads = null, int bytesPerRound = _bytesPerRound)
    {
        var threadCount = threads ?? Math.Min(InParallel.Threads, _mostThreads);
        var sums = new ReceiptCounts?[threadCount];
        sums[0] = this;
        var (waiting, waitingBytes, round) = (new List<PartReceipt>(), 0, Task.CompletedTask);
        TAudit found;
        try
        {
            found = audit(Collect);
        }
        finally
        {
            // If both fail, report the round's error: its receipts were read first.
            WaitForRound();
        }

        bool isSmallSweep = round == Task.CompletedTask;
        if (isSmallSweep)
        {
            waiting.ForEach(Add);
            return found;
        }

        AddInParallel(waiting);
        foreach (var sum in sums.Skip(1).OfType<ReceiptCounts>())
        {
            Counts.AddSaved(sum.Counts.Save());
            Scenarios += sum.Scenarios;
        }

        return found;

        // The audit keeps reading while a round is added.
        void Collect(PartReceipt receipt)
        {
            waiting.Add(receipt);
            waitingBytes += receipt.Tally.Length;
            if (waitingBytes >= bytesPerRound)
            {
                WaitForRound();
                var receipts = waiting;
                (waiting, waitingBytes, round) = ([], 0, Task.Run(() => AddInParallel(receipts)));
            }
        }

        void WaitForRound() => round.GetAwaiter().GetResult();

        void AddInParallel(List<PartReceipt> receipts) => InParallel.For(threadCount, new ParallelOptions(), thread =>
        {
            for (int index = thread; index < receipts.Count; index += threadCount)
            {
                var ofThread = sums[thread] ?? new ReceiptCounts(_stored, layout);
                sums[thread] = ofThread;
                ofThread.Add(receipts[index]);
            }
        });
    }
}
