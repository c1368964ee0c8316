using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Advice;

/// <summary>What helps the replicas that no limit saves.</summary>
internal static class StrandingCure
{
    /// <summary>A report looks for a cure if even the best case strands more than this share.</summary>
    internal const double AcceptedShare = 0.01;

    /// <summary>A cure leaves at most this part of the stranded replicas.</summary>
    private const double _mostPartLeft = 0.5;

    /// <summary>A larger device or a faster replay, and the limits that must rise with it. Empty if neither helps.</summary>
    public static List<SettingChange> Find(Tuning trials, List<SettingChange> advice, List<SettingChange> bestCase)
    {
        double SimulateStranded(List<SettingChange> furtherChanges)
        {
            var sample = trials.Simulate([.. advice, .. furtherChanges]);
            return sample[Measure.NotRecovered];
        }

        // Start with the most of everything, and take away what is not needed. Hardware costs money, so it goes first.
        var fastestReplay = RaisesOf(CatchupRate, trials).TakeLast(1);
        var largestDevice = RaisesOf(WalCapacityBytes, trials).TakeLast(1);
        var lifts = bestCase.Except(advice).Where(change => change.Setting != RetentionBytes);
        List<SettingChange> mostOfEverything = [.. fastestReplay, .. largestDevice, .. lifts];
        var allowedStranded = SimulateStranded(mostOfEverything) + LimitCost.FloorOf(Measure.NotRecovered);

        var changes = mostOfEverything;
        foreach (var generous in mostOfEverything)
        {
            foreach (var choice in CheapestFirst(generous.Setting, changes, trials))
            {
                var stranded = SimulateStranded(choice);
                if (stranded <= allowedStranded)
                {
                    changes = choice;
                    break;
                }
            }
        }

        var withAdviceAlone = SimulateStranded([]);
        var withChanges = SimulateStranded(changes);
        return Helps(withAdviceAlone, withChanges) ? changes : [];
    }

    public static bool Helps(double strandedBefore, double strandedAfter) => strandedAfter <= _mostPartLeft * strandedBefore;

    /// <summary>The changes without one setting, and then with each of its raises.</summary>
    private static List<List<SettingChange>> CheapestFirst(ParameterDefinition setting, List<SettingChange> changes, Tuning trials)
    {
        var otherChanges = changes.FindAll(change => change.Setting != setting);
        List<List<SettingChange>> choices = [otherChanges];
        foreach (var raise in RaisesOf(setting, trials))
        {
            choices.Add([.. otherChanges, raise]);
        }

        return choices;
    }

    /// <summary>The values above the config's lowest, in ascending order.</summary>
    private static List<SettingChange> RaisesOf(ParameterDefinition setting, Tuning trials) =>
        [.. trials.ValuesOf(setting).Select(value => new SettingChange(setting, value)).Where(trials.IsRaise)];
}
