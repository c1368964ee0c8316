using System.CommandLine;
using System.Runtime.CompilerServices;
using WalSweep.Analysis.Text;

namespace WalSweep.Cli;

/// <summary>Options under one heading of the help.</summary>
internal sealed record OptionGroup(string Heading, IReadOnlyList<Option> Options)
{
    private static readonly ConditionalWeakTable<Command, OptionGroup[]> _groups = [];

    /// <summary>An option such as <c>--writes</c>. Its twins of other options, such as <c>--writes-unit</c>, are only named.</summary>
    public string? TwinsFor { get; init; }

    /// <summary>Adds options that the help lists under headings, after the command's other options.</summary>
    public static void AddTo(Command command, params OptionGroup[] groups)
    {
        _groups.Add(command, groups);
        foreach (var option in groups.SelectMany(group => group.Options))
        {
            command.Add(option);
        }
    }

    public static OptionGroup[] Of(Command command) => _groups.TryGetValue(command, out var found) ? found : [];

    public IEnumerable<string> Lines(int width)
    {
        Option[] twins = [.. Options.Where(option => Options.Any(other => option.Name == TwinsFor + other.Name[1..]))];
        var lines = TerminalLayout.List(
            Options.Except(twins).Select(option => (option.HelpName is { } value ? $"{option.Name} <{value}>" : option.Name,
                option.Description ?? "")),
            width);
        return twins.Length == 0 ? lines
            : lines.Concat(TerminalLayout.Wrap($"For {TwinsFor}, these are {string.Join(", ", twins.Select(twin => twin.Name))}.", width));
    }
}
