using WalSweep.Readers.Files;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Sweep.Config;

/// <summary>
/// A rolling log with a <c>retention_time</c> reads like a log that is trimmed by age. During a copy, the model trims it only by size. So
/// it completes copies that such a server would repeat for ever.
/// </summary>
internal sealed class TimeLimitWarning(SpaceSpecs specs)
{
    /// <summary>The advised size has three digits, and then zeros.</summary>
    private const long _leastWithFourDigits = 1000;

    private static readonly ParameterDefinition[] _involved =
        [RetentionTime, RetentionBytes, CheckpointWindow, RecoveryParameters.RebuildTail, VolumeBytes, RebuildRate, ChangedFraction];

    private double LongestCopyS
    {
        get
        {
            var copiesAtOnce = Max(WeatherParameters.CorrelatedProbability) > 0 ? Max(VolumeParameters.Replicas) : 1;
            return copiesAtOnce * Max(VolumeBytes) / Min(RebuildRate);
        }
    }

    /// <summary>Warns only of a time limit that the config sets itself, and that one of its versions reads.</summary>
    public static IEnumerable<ConfigError> Find(LocatedValue root, SpaceSpecs specs, IEnumerable<ProtocolVersion> protocols)
    {
        foreach (var version in protocols.Where(version => version.HasWalTimer))
        {
            var hasOwnValues = version is Variant variant && variant.ChangesIn(specs).Overlaps(_involved);
            var listed = root.Find(ConfigKeys.Protocols)?.Items ?? [];
            var item = hasOwnValues ? listed.FirstOrDefault(one => one.Find(ConfigKeys.Name)?.Text == version.Name) : null;
            var given = TimeLimitIn(item) ?? TimeLimitIn(root);
            if (given is not null && new TimeLimitWarning(specs.For(version)).Message() is { } message)
            {
                var blamed = item ?? given;
                yield return new(blamed.Place, blamed.Path, message);
            }
        }
    }

    /// <summary>The same for a row of a comparison. <paramref name="isGiven"/> says whether the user set or compares the limit.</summary>
    public static IEnumerable<string> Messages(SweepConfig row, bool isGiven)
    {
        var isSetForAll = isGiven || !ConfigLock.IsDefault(row.Specs, RetentionTime);
        bool HasLimit(ProtocolVersion version) => isSetForAll || (version is Variant own && own.Settings.ContainsKey(RetentionTime));
        var readers = row.Protocols.Where(version => version.HasWalTimer && HasLimit(version));
        return readers.Select(version => new TimeLimitWarning(row.Specs.For(version)).Message()).OfType<string>().Distinct();
    }

    /// <summary>Whether a config sets the limit for all versions. A lock file lists the defaults too, so it does not count.</summary>
    public static bool IsGivenIn(LocatedValue root) =>
        Path.GetFileName(root.Place.File) != ConfigLock.FileName && TimeLimitIn(root) is not null;

    private static LocatedValue? TimeLimitIn(LocatedValue? owner) => owner?.Find(ConfigKeys.Parameters)?.Find(RetentionTime.Key);

    private static long RoundedDown(double bytes)
    {
        var (digits, scale) = ((long)Math.Round(bytes), 1L);
        while (digits >= _leastWithFourDigits)
        {
            (digits, scale) = (digits / 10, scale * 10);
        }

        return digits * scale;
    }

    private string? Message()
    {
        var rolls = Max(RecoveryParameters.RebuildTail) == (double)Engine.RebuildTail.Rolling;
        var canCopyAll = double.IsPositiveInfinity(Max(ChangedFraction));
        if (!rolls || !canCopyAll || LongestCopyS <= Min(RetentionTime) || SizeLimitStopsSuchCopies())
        {
            return null;
        }

        return $"{RetentionTime.Key} does not apply during a copy, which can take {UnitText.Time(LongestCopyS)}. A server that keeps only "
            + $"{UnitText.Time(Min(RetentionTime))} of WAL would repeat that copy for ever. To model it, {Advice()}";
    }

    /// <summary>Whether every copy that outlasts the time limit fails anyway, or no smaller retention would have an effect.</summary>
    private bool SizeLimitStopsSuchCopies()
    {
        var shortestS = Math.Max(Min(RetentionTime), Min(VolumeBytes) / Max(RebuildRate));
        var leastNeededBytes = Min(SnapshotLag) + (Min(WriteRate) * Min(EntryBytes) * shortestS);
        return Max(RetentionBytes) <= Math.Max(leastNeededBytes, Min(CheckpointWindow));
    }

    private string Advice()
    {
        var leastBytes = Min(WriteRate) * Min(EntryBytes) * Min(RetentionTime);
        if (leastBytes < Max(WriteRate) * Max(EntryBytes) * Max(RetentionTime))
        {
            return $"set {RetentionBytes.Key} to {WriteRate.Key} × {EntryBytes.Key} × {RetentionTime.Key}, and run one sweep for each "
                + "value of that product";
        }

        var bytes = Math.Max(RoundedDown(leastBytes), Max(CheckpointWindow));
        var meaning = Max(CheckpointWindow) > leastBytes ? "the least that is always kept" : "the WAL written in that time";
        return $"set {RetentionBytes.Key} to {QuotedText.Of(Units.Format(bytes, UnitKind.Size))}, {meaning}";
    }

    private double Min(ParameterDefinition definition) => specs.Support(definition).Min;

    private double Max(ParameterDefinition definition) => specs.Support(definition).Max;
}
