namespace WalSweep.Questions.Server;

/// <summary>The values that decide a server's answer: those that its config sets, and the defaults for the others.</summary>
internal static class ServerAssumptions
{
    private static readonly ParameterDefinition[] _deciding =
    [
        WeatherParameters.Outage, RecoveryParameters.VolumeBytes, VolumeParameters.WriteRate, VolumeParameters.EntryBytes,
        VolumeParameters.RetentionBytes, VolumeParameters.CatchupRate, RecoveryParameters.RebuildRate, RecoveryParameters.RebuildTail,
        VolumeParameters.WalCapacityBytes, VolumeParameters.CheckpointWindow, RecoveryParameters.ReservationBytes,
        VolumeParameters.RetentionTime, RecoveryParameters.ReservationTtl, RecoveryParameters.ControlCycle,
    ];

    public static IEnumerable<string> Lines(ServerStudy study)
    {
        var (specs, server) = (study.Config.Specs, study.Config.Server!);
        var bandwidths = study.Results.Select(result => result.Choice.BandwidthBytesPerS).Distinct().ToList();
        var links = string.Join(" or ", bandwidths.Select(rate => Units.Format(rate, UnitKind.ByteRate)));
        var onlySchedule = study.Results.DistinctBy(result => result.Name).ToList() is [var only] ? $", recovering {only.Name}" : "";
        var link = links == Units.None ? "without a limit" : $"of {links}";
        var node = $"{NumberText.Counted(study.VolumeCount, "volume")} on a link {link}{onlySchedule}";
        if (study.Setup.Fleet is { } fleet)
        {
            var outage = Listed(specs, [WeatherParameters.Outage]);
            yield return $"Assumed: a node after \"{fleet.Incidents[0].Name}\", with about {node}; {outage}.{LostDisk(study.Config)} "
                + $"For another incident, use {FleetSpec.OnlyOption}.";
            yield break;
        }

        // A list of volumes replaces sizes and write rates, and has its own note. A compared key has its values in the table.
        var compared = study.Results[0].Choice.Values;
        var inForce = _deciding.Where(key => server.Volumes[0][key] == specs[key] && !compared.Any(value => value.Sets(key))).ToList();
        var defaults = inForce.FindAll(parameter => specs[parameter] == parameter.Default);
        ParameterDefinition[] rates = [VolumeParameters.CatchupRate, RecoveryParameters.RebuildRate];
        var ofLink = bandwidths.TrueForAll(double.IsFinite) ? defaults.Intersect(rates).ToList() : [];
        var given = inForce.Count > defaults.Count ? $"; {Listed(specs, inForce.Except(defaults))}" : "";
        var unlimited = ofLink.Count > 0 ? $" Only the link limits {DisplayText.Listed(ofLink.Select(rate => rate.Key))}." : "";
        yield return $"Assumed: {node}{given}.{LostDisk(study.Config)}{unlimited}";
        if (defaults.Except(ofLink).ToList() is [var first, ..] others)
        {
            yield return $"Defaults that the config does not set: {Listed(specs, others)}. To change one: --set {first.Path}=VALUE";
        }
    }

    /// <summary>A sentence with a leading space if the server can lose its disk; otherwise empty.</summary>
    public static string LostDisk(SweepConfig config) => config.Specs.Support(WeatherParameters.OutageDiskLossProbability) switch
    {
        (_, 0) => "",
        (1, _) => " The server comes back empty.",
        var (least, most) => $" The disk is lost in {Range(least, most, NumberText.Percent)} of outages.",
    };

    private static string Listed(SpaceSpecs specs, IEnumerable<ParameterDefinition> parameters) =>
        string.Join(", ", parameters.Select(parameter => $"{parameter.Key} {ValueOf(specs, parameter)}"));

    private static string ValueOf(SpaceSpecs specs, ParameterDefinition parameter)
    {
        if (specs[parameter] is AutoSpec auto)
        {
            return auto.Text;
        }

        // A distribution without an upper end is cut off at the parameter's limit, which says nothing about it.
        if (specs[parameter] is DrawnSpec { Distribution: var drawn } && drawn.Max == parameter.Max
            && !Units.IsWord(parameter.Unit))
        {
            return $"around {Units.Format(NumberText.TwoDigits(drawn.Sample(0.5)), parameter.Unit)}";
        }

        var relative = specs[parameter] as RelativeSpec;
        var (least, most) = relative is null ? specs.Support(parameter) : SpaceSpecs.RatioSupport(relative);
        return relative is null ? Range(least, most, value => Units.Format(value, parameter.Unit))
            : $"{Range(least, most, NumberText.Plain)} × {relative.BaseParameter.Key}{relative.LeastText(parameter.Unit)}";
    }

    private static string Range(double least, double most, Func<double, string> text) =>
        least == most ? text(least) : $"{text(least)} to {text(most)}";
}
