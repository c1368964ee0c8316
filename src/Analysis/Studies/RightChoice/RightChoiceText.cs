using WalSweep.Analysis.Charts;
using static WalSweep.Analysis.Studies.ChoiceKind;

namespace WalSweep.Analysis.Studies;

/// <summary>Says what a <see cref="RightChoice"/> map shows.</summary>
internal sealed class RightChoiceText(RightChoice map)
{
    internal const string Method = "Each outage was also forced to replay and to copy.";

    /// <summary>A region that covers less of its panel is a sliver, so the title does not name it.</summary>
    private const double _leastShare = 0.02;

    private static readonly int[] _flaws = [RebuildsTooSoon, ReplaysTooLong, NeverRecovers];
    private static readonly Index _v2 = ^2, _recommended = ^1;

    /// <summary>The flaws of V2, or else those of another version.</summary>
    internal string Title => ByVolume() ?? FlawsOf(_v2) ?? FlawsOf(_recommended) ?? FlawsOf(0) ?? WithoutFlaws();

    /// <summary>How V2 recommended does.</summary>
    internal string Verdict => string.Join(' ', Caveats.Prepend(Finding));

    /// <summary>What a reader would otherwise credit to the boundary, or to a design that is not drawn.</summary>
    internal List<string> Caveats
    {
        get
        {
            List<string> caveats = [];
            var othersStream = map.Rows[0].Plane.Cluster.Specs.Streams(ProtocolVersion.V2);
            if (!othersStream && map.Kinds.Contains(NeverRecovers))
            {
                caveats.Add("Only V2 recommended also streams writes during a copy, on bandwidth of their own.");
            }

            if (map.OmitsVariants)
            {
                caveats.Add("Your variants of it are not drawn.");
            }

            return caveats;
        }
    }

    private string Finding
    {
        get
        {
            var panels = PanelsOf(_recommended);
            double Share(int kind) => panels.Average(panel => panel.Outlines.ShareOf(kind));
            string Flaw(int kind) =>
                $"{(kind == CutOff ? "runs out of events" : ClusterLooks.OfChoices[kind].Label)} in {NumberText.Percent(Share(kind))}";
            var flaws = _flaws.Append(CutOff).Where(kind => Share(kind) > 0).Select(Flaw).ToList();
            if (flaws.Count > 0)
            {
                return $"V2 recommended {DisplayText.Listed(flaws)} of the area of its maps.";
            }

            var hasLine = panels.Exists(panel => panel.BreakEven.Count > 0);
            var fillsDevice = panels.Exists(panel => panel.FullDevice.Count > 0);

            // It also drops WAL that would slow writes, even in a forced replay. So the map cannot judge that edge.
            var plane = map.Rows[0].Plane;
            var slowsFirst = plane.ValueOf(VolumeParameters.WalSlowBytes) <= plane.ValueOf(VolumeParameters.WalCapacityBytes);
            var how = (hasLine && Share(Rebuilds) > 0, fillsDevice) switch
            {
                _ when slowsFirst => ", given that it keeps no WAL that would slow writes",
                (true, true) => ": it replays until a copy is faster (the line), or the WAL device is full",
                (true, false) => ": it replays until a copy is faster (the line)",
                (false, true) => ": it replays until the WAL device is full",
                _ => "",
            };
            if (double.IsNaN(map.NeedlessShare) || slowsFirst)
            {
                return $"V2 recommended is right here by construction{how}.";
            }

            var needless = map.NeedlessShare == 0 ? "none" : NumberText.Percent(map.NeedlessShare);
            return $"V2 recommended is right here by construction; in the sweep itself, a replay would beat {needless} of its rebuilds.";
        }
    }

    /// <summary>What the titles of the axes and the headings leave out.</summary>
    internal string Cluster
    {
        get
        {
            var plane = map.Rows[0].Plane;
            var replay = MapAxis.TextOf(VolumeParameters.CatchupRate, plane.Cluster.Specs, varied: []);
            var blocks = double.IsFinite(plane.ValueOf(RecoveryParameters.ChangedFraction)) ? "changed blocks at " : "";
            var waiting = plane.WritesWait ? " Writes wait for the absent replica." : "";
            var link = ChoicePlane.SharesLink(plane.Cluster.Specs) ? " minus the writes" : "";
            return $"Typical cluster: {plane.TextOf(VolumeParameters.WalCapacityBytes)} WAL device, replays {replay}, "
                + $"copies {blocks}{plane.TextOf(RecoveryParameters.RebuildRate)}{link}, {Spelling.Of(plane.Cluster.Durability.Modes[0])}."
                + waiting;
        }
    }

    /// <summary>In the parts between which a line may break.</summary>
    internal string[] HeadingOf(ChoicePlane plane, ChoicePanel panel)
    {
        var version = map.VersionOf(panel);
        if (version == ProtocolVersion.V2Recommended)
        {
            return [version.Label];
        }

        var timerS = plane.ValueOf(VolumeParameters.RetentionTime);
        var isCapped = plane.KeptBytes < plane.ValueOf(VolumeParameters.RetentionBytes);
        var detail = (version == map.V2) switch
        {
            true when map.IsAdvised && plane.IsOverVolumes && !isCapped => "(tuned)",
            false when double.IsFinite(timerS) => $"for {NumberText.Duration(timerS)}",
            _ => null,
        };
        if (plane.Cluster.Specs.HasAutoRetention)
        {
            var rule = $"retention {MapAxis.TextOf(VolumeParameters.RetentionBytes, plane.Cluster.Specs, varied: [])}";
            return detail is null ? [$"{version.Label},", rule] : [$"{version.Label},", rule, detail];
        }

        var kept = plane.IsOverVolumes && plane.Cluster.Specs[VolumeParameters.RetentionBytes] is RelativeSpec { Ratio: ConstantSpec ratio }
            ? $"{NumberText.Plain(ratio.Value)} × volume"
            : NumberText.Bytes(plane.KeptBytes);
        return [$"{version.Label},", $"keeps {kept}", detail ?? "of WAL"];
    }

    /// <summary>Null unless V2 makes both mistakes, and its early rebuilds lie above its long replays.</summary>
    private string? ByVolume()
    {
        var (plane, panels) = map.Rows[^1];
        var outlines = panels[_v2].Outlines;
        if (Math.Min(outlines.ShareOf(RebuildsTooSoon), outlines.ShareOf(ReplaysTooLong)) < _leastShare)
        {
            return null;
        }

        List<double> HeightsOf(int kind) =>
            [.. outlines.Regions.Where(region => region.Kind == kind).SelectMany(region => region.Points).Select(point => point.Y)];
        var (early, late) = (HeightsOf(RebuildsTooSoon), HeightsOf(ReplaysTooLong));
        if (early.Min() + early.Max() <= late.Min() + late.Max())
        {
            return null;
        }

        string VolumeAt(double height) => NumberText.Bytes(plane.Up.RoundValueAt(height));
        return $"{map.V2.Label} can rebuild too soon for volumes over {VolumeAt(early.Min())}, "
            + $"and replay too long for those under {VolumeAt(late.Max())}";
    }

    private List<ChoicePanel> PanelsOf(Index version) => map.Rows.ConvertAll(row => row.Panels[version]);

    /// <summary>Null if the version has no flaw that is more than a sliver.</summary>
    private string? FlawsOf(Index version)
    {
        var panels = PanelsOf(version);
        bool Shows(int kind) => panels.Exists(panel => panel.Outlines.ShareOf(kind) >= _leastShare);
        string Flaw(int kind) =>
            $"{ClusterLooks.OfChoices[kind].Label} in {NumberText.Percent(panels.Average(panel => panel.Outlines.ShareOf(kind)))}";
        var flaws = _flaws.Where(Shows).Select(Flaw).ToList();
        return flaws.Count == 0 ? null : $"{map.VersionOf(panels[0]).Label} {DisplayText.Listed(flaws)} of the area of its maps";
    }

    private string WithoutFlaws() => map.Kinds switch
    {
        [CatchesUp] => $"{map.V2.Label} always catches up here, and a copy is never clearly faster",
        [.., CutOff] => "Some trials ran out of events, so their choices cannot be judged",
        [.., Rebuilds] => "No version chooses wrongly in this cluster",
        _ => "Wrong choices are rare in this cluster",
    };
}
