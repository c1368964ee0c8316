using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using WalSweep.Analysis.Experiments;

namespace WalSweep.Analysis.Studies;

/// <summary>A sampled trial.</summary>
/// <param name="Scenario">Its number in the sweep.</param>
/// <param name="Terms">What the edges of the map depend on, under its version.</param>
/// <param name="OutcomeKind">The outcome.</param>
/// <param name="WritesStopped">Whether writes stopped for most of the outage, so that little WAL was missed.</param>
internal readonly record struct RegionTrial(int Scenario, FormulaTerms Terms, OutcomeKind OutcomeKind, bool WritesStopped);

/// <summary>What the edges of the map depend on in a scenario. It is not saved, because drawing a scenario again is cheap.</summary>
/// <param name="IsOnMap">A map has the scenarios with an outage under one durability mode, because the modes differ too much.</param>
/// <param name="OutageS">The first outage.</param>
/// <param name="WriteBytesPerS">The write rate outside bursts.</param>
/// <param name="ReplayBytesPerS">The <c>catchup_rate</c>.</param>
/// <param name="RetentionBytes">The <c>retention_bytes</c>.</param>
/// <param name="WindowBytes">The checkpoint window.</param>
/// <param name="DeviceBytes">The WAL device.</param>
/// <param name="TimerS">How long WAL is kept for an absent replica; infinite without a timer.</param>
internal readonly record struct FormulaTerms(
    bool IsOnMap, double OutageS, double WriteBytesPerS, double ReplayBytesPerS, double RetentionBytes, double WindowBytes,
    double DeviceBytes, double TimerS)
{
    internal double KeptBytes => RetainedWal.Bytes(RetentionBytes, WindowBytes, DeviceBytes);

    /// <summary>Whether the missed WAL fits, and is still there when the replica returns.</summary>
    internal bool WalFits => OutageS * WriteBytesPerS <= (OutageS < TimerS ? KeptBytes : WindowBytes);

    /// <summary>With a version's own settings, or with the sweep's.</summary>
    internal static FormulaTerms[] Draw(SweepConfig config, ProtocolVersion? version, int count)
    {
        var drawn = new ScenarioBuffer(version is null ? config.CreateSource() : config.CreateSource(version));
        var mode = OneCluster.Fixed(config.Durability).Modes[0];
        var terms = new FormulaTerms[count];
        for (var scenario = 0; scenario < count; scenario++)
        {
            var weather = drawn.Draw(scenario).Weather;
            ref readonly var p = ref drawn.Parameters;
            terms[scenario] = new(
                weather.Outages > 0 && p.Durability == mode, weather.FirstOutageS, p.WriteRatePerS * p.EntryBytes,
                p.CatchupRatePerS * p.EntryBytes, p.RetentionBytes, p.CheckpointWindowBytes, p.WalCapacityBytes, p.RetentionTimeS);
        }

        return terms;
    }

    /// <summary>Without the settings that a version ignores.</summary>
    internal FormulaTerms Under(ProtocolVersion version) => this with
    {
        RetentionBytes = version.Retention == RetentionRule.CheckpointOnly ? 0 : RetentionBytes,
        TimerS = version.HasWalTimer ? TimerS : double.PositiveInfinity,
    };
}

/// <summary>One version's trials in the <see cref="RegionSample"/>, by scenario.</summary>
internal sealed record VersionRegions(ProtocolVersion Version, FormulaTerms[] Terms, VersionRegions.Ended[] Ends)
{
    internal static VersionRegions Simulate(SweepConfig config, ProtocolVersion version, FormulaTerms[] swept, Lab lab)
    {
        var count = swept.Length;
        var ends = lab.Get(new Endings(new(config, count), version));
        var hasSettings = version is Variant { Settings.Count: > 0 };
        return new(version, hasSettings ? FormulaTerms.Draw(config, version, count) : swept, ends);
    }

    internal RegionTrial TrialOf(int scenario) =>
        new(scenario, Terms[scenario].Under(Version), Ends[scenario].OutcomeKind, Ends[scenario].WritesStopped);

    private static Ended EndOf(FinishedTrial trial)
    {
        var halfOutageS = trial.FirstOutageS / 2;
        var missedLittle = trial.Outcome.BacklogEntries < halfOutageS * trial.WriteRatePerS;
        return new(trial.OutcomeKind, WritesStopped: missedLittle && trial.Outcome.WithoutWritesS > halfOutageS);
    }

    internal readonly record struct Ended(OutcomeKind OutcomeKind, bool WritesStopped);

    internal sealed record Endings(ScenarioSet Sample, ProtocolVersion Version) : ISavedStudy<Ended[]>
    {
        public string Name => "the map of regions";

        public JsonTypeInfo Format => RegionFormats.Default.EndedArray;

        public Ended[] Run(Lab lab) => [.. lab.Shared.First(Sample.Count, Sample.Config, Version, lab.Stop).Select(EndOf)];
    }
}

[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata, Converters = [typeof(ArrayAsBytes<VersionRegions.Ended>)])]
[JsonSerializable(typeof(VersionRegions.Ended[]))]
internal sealed partial class RegionFormats : JsonSerializerContext;
