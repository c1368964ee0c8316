namespace WalSweep.Analysis.Text;

/// <summary>What a reader must know about a sweep to read its recovery times and blocked writes.</summary>
internal static class TableCaveats
{
    public const string Leases = "leases survive an outage of the control plane";
    public const string LaterOutages = "Recovery times include later outages";

    public static bool AssumesLeases(SpaceSpecs specs) => specs.LosesControlPlaneWith(LeaseRenewal.Assumed);

    public static bool HasSeveralOutages(SpaceSpecs specs) => specs.Support(WeatherParameters.Outages).Max > 1;

    /// <summary>The sentence for a table of blocked writes; none unless the control plane fails, and leases survive that.</summary>
    public static string[] OnLeases(SpaceSpecs specs) => AssumesLeases(specs) ? [$"We assume that {Leases}."] : [];

    /// <summary>One sentence; null if neither caveat applies.</summary>
    public static string? For(SpaceSpecs specs) => (HasSeveralOutages(specs), AssumesLeases(specs)) switch
    {
        (true, true) => $"{LaterOutages}, and we assume that {Leases}.",
        (true, false) => $"{LaterOutages}.",
        (false, true) => $"We assume that {Leases}.",
        _ => null,
    };
}
