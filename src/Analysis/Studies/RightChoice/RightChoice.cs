using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Maps;
using PointPx = WalSweep.Analysis.Charts.PointPx;

namespace WalSweep.Analysis.Studies;

/// <summary>The regions of the map of right and wrong choices.</summary>
internal static class ChoiceKind
{
    internal const int CatchesUp = 0, Rebuilds = 1, RebuildsTooSoon = 2, ReplaysTooLong = 3, NeverRecovers = 4;

    /// <summary>One of the trials used up its events.</summary>
    internal const int CutOff = 5;
}

/// <summary>A <see cref="ChoiceKind"/>, and the recovery times of the three trials: +∞ for never, and NaN if cut off.</summary>
internal readonly record struct ChoicePoint(int Kind, double OwnS, double ReplayS, double CopyS);

/// <summary>One version's map, as plain data. Places are fractions of the axes.</summary>
/// <param name="Version">The name of one of <see cref="RightChoice.Versions"/>.</param>
/// <param name="Outlines">The regions of each <see cref="ChoiceKind"/>.</param>
/// <param name="Centres">The results at each <see cref="ChoicePlane.CentreOf"/>.</param>
/// <param name="BreakEven">The formula's line. Only V2 recommended has it.</param>
/// <param name="FullDevice">The edges at which V2 recommended's WAL device fills.</param>
internal sealed record ChoicePanel(
    string Version, Outlines Outlines, ChoicePoint[] Centres, List<List<PointPx>> BreakEven, List<List<PointPx>> FullDevice);

internal sealed record ChoiceMaps(ChoicePlane Plane, List<ChoicePanel> Panels);

/// <summary>Where each version rebuilds too soon or replays too long, in the sweep's typical cluster.</summary>
/// <param name="V2">V2, or the sweep's variant of it. All versions get its settings.</param>
/// <param name="Rows">Over write rates, then over volumes. Each ends with V2 and V2 recommended. Empty if there is no map.</param>
internal sealed record RightChoice(ProtocolVersion V2, List<ChoiceMaps> Rows)
{
    internal const string Name = "right-choice";

    internal static List<ProtocolVersion> Versions => [ProtocolVersion.V15, ProtocolVersion.V2, ProtocolVersion.V2Recommended];

    /// <summary>Why the map, or a version on it, is missing.</summary>
    internal string? Shortfall { get; private init; }

    /// <summary>Whether the second row has the advised limits.</summary>
    internal bool IsAdvised { get; private init; }

    /// <summary>Whether the sweep has variants of V2 recommended, which may choose differently.</summary>
    internal bool OmitsVariants { get; private init; }

    internal double LongestSweptOutageS { get; private init; }

    /// <summary>The share of V2 recommended's rebuilds in the sweep that a replay would beat; NaN if it has none.</summary>
    internal double NeedlessShare { get; init; } = double.NaN;

    internal IEnumerable<ChoicePanel> Panels => Rows.SelectMany(row => row.Panels);

    internal List<int> Kinds => [.. Panels.SelectMany(panel => panel.Outlines.Regions).Select(region => region.Kind).Distinct().Order()];

    /// <summary>Null if the sweep lacks outages, or both V2 and a variant in its place, or another model simulated it.</summary>
    internal static RightChoice? Of(SweepConfig config, ProtocolVersion v2, List<SettingChange> advice, Lab lab)
    {
        var hasOutages = config.Specs.Support(WeatherParameters.Outages).Max > 0;
        if (!hasOutages || config.ModelVersion != Simulation.ModelVersion)
        {
            return null;
        }

        if (v2.Base != ProtocolVersion.V2)
        {
            bool IsOfV2(ProtocolVersion one) => one.Origin == ProtocolVersion.V2 || one.Origin == ProtocolVersion.V2Recommended;
            return config.Protocols.FirstOrDefault(version => version.IsVariant && IsOfV2(version)) is { } variant
                ? new(v2, []) { Shortfall = $"There is no map, because {variant.Label} changes V2's rules. For a map, run v2 too." }
                : null;
        }

        // Limits hide each other, so the advised retention comes with the other advised limits. The map keeps the config's hardware,
        // so it cannot use a retention that was advised for a larger device or a faster replay.
        var changesOnlyLimits = advice.TrueForAll(change => V2Limit.All.Any(limit => limit.Setting == change.Setting));
        var isAdvised = changesOnlyLimits && advice.Count > 0 && TunesRetention(config.Specs.For(v2), advice);
        var limits = isAdvised ? advice : [];
        var planes = ChoicePlane.Both(config.With(config.Specs.For(v2), config.Durability), limits);
        if (planes.Count == 0)
        {
            return new(v2, []) { Shortfall = "There is no map, because the config ties other settings to those that it must change." };
        }

        var versions = Versions.FindAll(version => version != ProtocolVersion.V15 || config.Protocols.Contains(version));
        var panels = lab.Get(new ChoiceTracing(new(config, Count: 0), Design.Of(v2).With(limits), versions, planes));
        var missing = versions.FindAll(version => !panels.Exists(row => row[0].Version == version.Name));
        if (missing.Exists(version => version != ProtocolVersion.V15))
        {
            return new(v2, []) { Shortfall = "There is no map, because its trials take too many events." };
        }

        return new(v2, [.. planes.Select((plane, row) => new ChoiceMaps(plane, panels.ConvertAll(ofVersion => ofVersion[row])))])
        {
            Shortfall = missing.Count > 0 ? "V1.5 is left out, because its trials take too many events." : OnOtherRules(config),
            IsAdvised = isAdvised,
            OmitsVariants = config.Protocols.Any(version => version.IsVariant && version.Origin == ProtocolVersion.V2Recommended),
            LongestSweptOutageS = MapPlan.Range(config.Specs, WeatherParameters.Outage).Max,
        };
    }

    internal ProtocolVersion VersionOf(ChoicePanel panel) =>
        panel.Version == ProtocolVersion.V2.Name ? V2 : Versions.First(version => version.Name == panel.Version);

    /// <summary>Whether the retention is a rule after the advice, or an advised size that replaces no tie to the volume.</summary>
    private static bool TunesRetention(SpaceSpecs specs, List<SettingChange> advice)
    {
        var retention = VolumeParameters.RetentionBytes;
        var advised = advice.FindLast(change => change.Setting == retention)?.Spec;
        return (advised ?? specs[retention]) is AutoSpec || (advised is not null && !ChoicePlane.FollowsVolume(specs, retention));
    }

    /// <summary>Null unless the config has variants of its own that change V2's rules.</summary>
    private static string? OnOtherRules(SweepConfig config)
    {
        var variants = config.Protocols.Where(one => one.Origin == ProtocolVersion.V2 && one.Base != ProtocolVersion.V2);
        var labels = variants.Where(one => one.Name != Variant.V2Amended.Name).Select(one => one.Label).ToList();
        return labels.Count == 0 ? null : $"The map cannot draw changed rules, so it leaves out {DisplayText.Listed(labels)}.";
    }

    /// <summary>The panels by version and plane. A version that cannot afford both planes is left out.</summary>
    /// <remarks>The planes follow from the sweep and the design, so they are no property, and stay out of the key.</remarks>
    private sealed class ChoiceTracing(ScenarioSet clusters, Design tuned, List<ProtocolVersion> versions, List<ChoicePlane> planes)
        : ISavedStudy<List<List<ChoicePanel>>>
    {
        public ScenarioSet Clusters { get; init; } = clusters;

        public Design Tuned { get; init; } = tuned;

        public List<ProtocolVersion> Traced { get; init; } = versions;

        public string Name => "the map of choices";

        public JsonTypeInfo Format => ChoiceFormats.Default.ListListChoicePanel;

        public List<List<ChoicePanel>> Run(Lab lab)
        {
            List<ChoicePanel> Trace(ProtocolVersion version)
            {
                var traced = planes.Select(plane => new ChoiceTrials(plane, version, lab.Stop).Trace());
                return [.. traced.TakeWhile(panel => panel is not null).OfType<ChoicePanel>()];
            }

            return [.. lab.Map(Traced, Trace).Where(panels => panels.Count == planes.Count)];
        }
    }
}

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
    Converters = [typeof(ArrayAsBytes<int>), typeof(ArrayAsBytes<ChoicePoint>), typeof(ListAsBytes<PointPx>)])]
[JsonSerializable(typeof(List<List<ChoicePanel>>))]
internal sealed partial class ChoiceFormats : JsonSerializerContext;
