using WalSweep.Analysis.Counting;
using WalSweep.Sweep.Replay;
using WalSweep.Sweep.Rows;

namespace WalSweep.Questions.Timeline;

/// <summary>The reason of a replayed trial: as its row has it, and as it is told.</summary>
internal static class ReplayCause
{
    internal static Cause RecordedIn(TrialRow row) => Causes.Reasons.First(cause => Causes.NumberOf(cause) == (int)row[RowColumns.Reason]);

    internal static DecidingCause Of(ReplaySource source, ProtocolVersion version, TrialRow row)
    {
        var parameters = source.ParametersOf(version);
        return DecidingCause.Of(version, new Scenario(in parameters, [.. source.Timeline]), RecordedIn(row));
    }
}
