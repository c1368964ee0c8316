using System.ComponentModel;
using System.Reflection;
using System.Text.RegularExpressions;

namespace WalSweep.Tests.Repository;

public sealed class PublicTypesTests
{
    [Fact]
    public void Code_completion_shows_exactly_the_types_that_the_engine_page_lists()
    {
        var listed = Regex.Matches(Golden.Read("docs/engine.md").Split("## The types you need")[1], @"(?<=`)\w+(?=`[, ])");
        var shown = new[] { typeof(Simulation), typeof(ConfigReader), typeof(ReportedSweep), typeof(SweepPlot), typeof(CommandLine) }
            .SelectMany(type => type.Assembly.ExportedTypes)
            .Where(type => !type.IsNested)
            .Where(type => type.GetCustomAttribute<EditorBrowsableAttribute>(inherit: false)?.State != EditorBrowsableState.Never);
        Assert.Equal(listed.Select(name => name.Value).ToHashSet(), shown.Select(type => type.Name).ToHashSet());
    }
}
