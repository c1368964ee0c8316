using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Text;

/// <summary>What a reader must know about a sweep to read its recovery times and blocked writes.</summary>
internal static class TableCaveats
{
    public const string Leases = "leases survive an outage of the control plane";

    public static bool LosesControlPlane(SpaceSpecs specs) => specs.Support(WeatherParameters.ControlOutageProbability).Max > 0;
}
