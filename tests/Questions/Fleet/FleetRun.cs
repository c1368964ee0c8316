using WalSweep.Questions.Fleet;
using WalSweep.Questions.Goals;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Questions.Fleet;

/// <summary>A fleet's study, without its files.</summary>
internal static class FleetRun
{
    public static string Shipped => ShippedConfigs.PathOf(ShippedConfigs.Fleet);

    public static FleetSpec Read(string json, params string[] settings)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["x.json"], json);
        return FleetReader.Load(folder["x.json"], [.. settings.Select(ConfigArguments.SettingOf)]);
    }

    public static FleetStudy Of(FleetSpec fleet, string? compare = null, params string[] goals) =>
        FleetStudy.Run(fleet, sweep => GoalQuestion.Read(sweep, compare is null ? [] : [compare], goals), new(CancellationToken.None));

    public static FleetYear Under(this FleetStudy study, string version) => study.Years.Single(year => year.Version.Name == version);
}
