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

        // A list of volumes replaces sizes and write rates, and has its own note.
        var inForce = _deciding.Where(parameter => server.Volumes[0][parameter] == specs[parameter]).ToList();
        var defaults = inForce.FindAll(parameter => specs[parameter] == parameter.Default);
        var links = string.Join(" or ", server.BandwidthsBytesPerS.Select(link => Units.Format(link, UnitKind.ByteRate)));
        var onlySchedule = study.Results.DistinctBy(result => result.Name).ToList() is [var only] ? $", recovering {only.Name}" : "";
        var given = inForce.Count > defaults.Count ? $"; {Listed(specs, inForce.Except(defaults))}" : "";
        yield return $"Assumed: {NumberText.Counted(study.VolumeCount, "volume")} on a link of {links}{onlySchedule}{given}."
            + LostDisk(study.Config);
        if (defaults.Count > 0)
        {
            yield return $"Defaults that the config does not set: {Listed(specs, defaults)}. "
                + $"To change one: --set {defaults[0].Path}=VALUE";
        }
    }

    /// <summary>A sentence with a leading space if the server can lose its disk; otherwise empty.</summary>
    public static string LostDisk(SweepConfig config) => config.Specs.Support(WeatherParameters.DiskLossProbability) switch
    {
        (_, 0) => "",
        (1, _) => " The server comes back empty.",
        var (least, most) => $" The disk is lost in {Range(least, most, NumberText.Percent)} of outages.",
    };

    private static string Listed(SpaceSpecs specs, IEnumerable<ParameterDefinition> parameters) =>
        string.Join(", ", parameters.Select(parameter => $"{parameter.Key} {ValueOf(specs, parameter)}"));

    private static string ValueOf(SpaceSpecs specs, ParameterDefinition parameter)
    {
        if (specs[parameter] is AutoSpec)
        {
            return SpecReader.Auto;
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
