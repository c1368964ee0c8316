using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Reports;

/// <summary>A version's losses, simulated again with rebuilds that keep the replica's old data.</summary>
/// <param name="Version">The version.</param>
/// <param name="Tried">The losses: the search's example, and the first ones among the scenarios that lose a disk.</param>
/// <param name="Removed">How many of them then lose no write.</param>
internal sealed record InPlaceLoss(ProtocolVersion Version, int Tried, int Removed)
{
    private const int _mostTried = 100;

    /// <summary>Null if no loss is removed.</summary>
    internal static InPlaceLoss? Of(SweepFindings findings, VersionResult found)
    {
        var example = found.Shortest[(int)Promise.Lost];
        bool[] ofSearch = example is { LosesDisk: true } ? [SettingFix.Find(example) is not null] : [];
        var ofSample = found.BrokenInSample.ContainsKey(Promise.Lost) ? InSample(findings, found.Version) : [];
        var tried = ofSearch.Concat(ofSample).Take(_mostTried).ToList();
        return tried.Contains(true) ? new(found.Version, tried.Count, tried.Count(isRemoved => isRemoved)) : null;
    }

    internal static IEnumerable<string> Remarks(IReadOnlyList<InPlaceLoss> losses)
    {
        if (losses.Count > 0)
        {
            yield return $"With {SettingFix.RebuildBeside.Setting}, a rebuild keeps the old data, and needs space for a second copy. "
                + "We simulated losses that involve a dead disk again with this setting. "
                + $"It prevented {DisplayText.Listed(losses.Select(one => one.Text()))}.";
        }
    }

    private string Text() => $"{NumberText.Count(Removed)} of {NumberText.Count(Tried)} under {Version.Label}";

    /// <summary>For each loss, whether it is removed.</summary>
    private static bool[] InSample(SweepFindings findings, ProtocolVersion version)
    {
        var (config, modes) = (findings.SafetyTest?.Config ?? findings.Config, VersionMeasure.ModesOf(findings));
        bool[] Simulate()
        {
            var (trials, removed) = (new VersionTrials(config, version, findings.Extra.Stop), new List<bool>());
            var scenarios = WorkBudget.ScenariosOf(config, WorkBudget.Scenarios, stop: findings.Extra.Stop);
            for (var scenario = 0; scenario < scenarios && removed.Count < _mostTried; scenario++)
            {
                trials.Drawn.Draw(scenario);
                if (trials.LosesDisk && modes.Contains(trials.Parameters.Durability) && trials.RunDrawn().Result.LostEntries > 0)
                {
                    var broken = SettingFix.RebuildBeside.BrokenIn(version.Base, trials.Parameters, trials.Drawn.Faults);
                    removed.Add(SettingFix.Keeps(broken, Promises.Only(Promise.Lost)));
                }
            }

            return [.. removed];
        }

        if (!SweepTally.CanLoseDisk(config))
        {
            return [];
        }

        var most = Math.Min(config.Count, WorkBudget.Scenarios);
        return findings.Extra.Saved.GetOrSimulate("rebuilds that keep the old data", config, $"{version.Name} {most}", Simulate);
    }
}
