namespace WalSweep.Analysis.Checking;

/// <summary>One setting with which an example's steps no longer break its promise. Other steps still may.</summary>
/// <param name="Parameter">The setting.</param>
/// <param name="Value">Its new value.</param>
/// <param name="LeavesNoPrimary">Whether the steps then leave the volume without a primary.</param>
internal sealed record SettingFix(ParameterDefinition Parameter, double Value, bool LeavesNoPrimary = false)
{
    public static SettingFix RebuildBeside { get; } = new(RecoveryParameters.RebuildTarget, (double)RebuildTarget.Beside);

    public static SettingFix PaceFreely { get; } = new(RecoveryParameters.MinWriteShare, 0);

    public string Setting => $"{Parameter.Key} = {Units.Format(Value, Parameter.Unit)}";

    /// <summary>Simulates the example with the setting that may fix it. Null if there is none, or if it does not help.</summary>
    public static SettingFix? Find(Counterexample example)
    {
        if (example.Promise is not (Promise.Lost or Promise.NotRecovered))
        {
            return null;
        }

        var isLoss = example.Promise == Promise.Lost;
        var fix = isLoss ? RebuildBeside : PaceFreely;
        var broken = fix.BrokenIn(example.Space.Version, example.Space.Parameters, example.Timeline);

        // Without a primary, replicas do not count as unrecovered. So only a trial that keeps every promise shows that they recover.
        var mustKeep = isLoss ? Promises.Only(Promise.Lost) : Promises.All;
        return Keeps(broken, mustKeep) ? fix with { LeavesNoPrimary = Promises.Has(broken, Promise.NoPrimary) } : null;
    }

    /// <summary>Whether a trial kept all of a set of promises. An undecided trial keeps none.</summary>
    public static bool Keeps(int broken, int promises) => (broken & promises) == 0 && !Promises.IsUndecided(broken);

    /// <summary>Simulates a scenario with this setting, and returns what <see cref="Promises.BrokenIn"/> says of it.</summary>
    public int BrokenIn(ProtocolVersion version, ScenarioParameters parameters, ReadOnlySpan<Fault> timeline)
    {
        var end = new TrialState();
        Parameter.Field!.Value.Set(ref parameters, Value);
        version.Run(new Scenario(in parameters, timeline), Scope.Full, ref end);
        return Promises.BrokenIn(in end);
    }
}
