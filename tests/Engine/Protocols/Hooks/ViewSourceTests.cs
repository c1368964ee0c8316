using System.Reflection;
using System.Text.RegularExpressions;

namespace WalSweep.Tests.Engine.Hooks;

/// <summary>Hooks see only what a real node could know. <see cref="ViewSources"/> lists the source of each value.</summary>
public partial class ViewSourceTests
{
    private static readonly string[] _settings =
    [
        nameof(ScenarioParameters.MaxSessions), nameof(ScenarioParameters.MaxRounds), nameof(ScenarioParameters.NoProgressRounds),
        nameof(ScenarioParameters.MaxCatchupEntries), nameof(ScenarioParameters.MaxCatchupTimeS),
        nameof(ScenarioParameters.PlanDelayS), nameof(ScenarioParameters.RebuildTail), nameof(ScenarioParameters.CopyS),
        nameof(ScenarioParameters.RebuildTarget), nameof(ScenarioParameters.SharesLink),
        nameof(ScenarioParameters.SnapshotLagBytes), nameof(ScenarioParameters.EntryBytes), nameof(ScenarioParameters.VolumeBytes),
        nameof(ScenarioParameters.WalSlowBytes), nameof(ScenarioParameters.MinWriteShare), nameof(ScenarioParameters.BreakEvenFactor),
    ];

    [Fact]
    public void Every_value_that_a_hook_sees_has_a_documented_source()
    {
        foreach (var view in Views())
        {
            var members = view.GetMembers(BindingFlags.Public | BindingFlags.Instance).Where(member => member is PropertyInfo or FieldInfo)
                .Concat(view.GetProperties(BindingFlags.NonPublic | BindingFlags.Instance).Where(property => property.CanWrite))
                .Select(member => member.Name);
            Assert.Equal(members.Order(), ViewSources.All.Where(entry => entry.View == view).Select(entry => entry.Member).Order());
        }
    }

    [Fact]
    public void Hooks_receive_only_the_documented_views() =>
        Assert.Equal(Views().Select(view => view.Name).Order(), ViewSources.All.Select(entry => entry.View.Name).Distinct().Order());

    /// <summary>Hook 2 is given all parameters of the scenario, for speed. It reads only what a real primary is configured with.</summary>
    [Fact]
    public void Hooks_read_only_parameters_that_a_real_primary_is_configured_with()
    {
        string folder = Golden.PathOf("src/Engine/Protocols");
        var files = Directory.EnumerateFiles(folder, "Protocol*.cs").Concat(Directory.EnumerateFiles(Path.Combine(folder, "Rules")));
        var source = string.Concat(files.Select(File.ReadAllText));
        Assert.Equal(_settings.Order(), Read().Matches(source).Select(match => match.Groups[1].Value).Distinct().Order());

        // The search above works only if hooks always call them `limits`.
        Assert.DoesNotContain(
            Limits().Matches(source), match => !match.Value.StartsWith("ref readonly var limits = ref ", StringComparison.Ordinal));
    }

    /// <summary>The types of everything that the simulator hands to a hook.</summary>
    private static IEnumerable<Type> Views() =>
        typeof(IProtocol).GetMethods().SelectMany(method => method.GetParameters()).Select(parameter => Bare(parameter.ParameterType))
            .Distinct();

    private static Type Bare(Type type) =>
        type.IsByRef ? type.GetElementType()! : type.IsGenericType ? type.GetGenericArguments()[0] : type;

    [GeneratedRegex(@"\blimits\.(\w+)")]
    private static partial Regex Read();

    [GeneratedRegex(@"[^\n]{0,30}\bview\.Limits\b")]
    private static partial Regex Limits();
}
