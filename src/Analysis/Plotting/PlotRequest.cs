namespace WalSweep.Analysis.Plotting;

/// <summary>What to plot. Each property is an option of <c>walsweep plot</c>, and an empty request draws the regions.</summary>
public sealed record PlotRequest
{
    /// <summary>The horizontal axis: a config's key or a column of the rows. Without <see cref="Up"/>, each version gets a line.</summary>
    public string? Across { get; init; }

    /// <summary>The vertical axis. Each version then gets a heat map.</summary>
    public string? Up { get; init; }

    /// <summary>Adds a panel for each value of this key or column, or for a few ranges.</summary>
    public string? By { get; init; }

    /// <summary>Conditions that a row must all meet, such as <c>outage&lt;1min</c>.</summary>
    public IReadOnlyList<string> Where { get; init; } = [];

    /// <summary>Such as <c>outcome</c>, <c>rebuilt</c> or <c>recovery_p99</c>. The default is <c>caught_up</c>.</summary>
    public string? Show { get; init; }

    /// <summary>The names of the versions to draw, in order; empty for all.</summary>
    public IReadOnlyList<string> Protocols { get; init; } = [];

    /// <summary>A version to subtract. The plot then shows how each other version differs from it in the same scenarios.</summary>
    public string? Minus { get; init; }

    /// <summary>The bins on each axis, such as <c>64</c> or <c>96x64</c>, from 2 to 256. The default grows with the rows.</summary>
    public string? Bins { get; init; }

    /// <summary>Replaces the title.</summary>
    public string? Title { get; init; }

    internal static ConfigException Refusal(string option, string message) => new([new(new(option), "", message)]);
}

/// <summary>The size of a picture, in pixels.</summary>
internal readonly record struct PlotSize(int Width, int Height)
{
    internal const string Limits = "a size from 400x300 to 8000x8000";

    /// <summary>Null outside the <see cref="Limits"/>.</summary>
    internal static PlotSize? Of(int width, int height) =>
        width is >= 400 and <= 8000 && height is >= 300 and <= 8000 ? new(width, height) : null;

    internal static PlotSize? Parse(string text) => text.Split('x', 'X', '×') is [var across, var up]
        && int.TryParse(across, CultureInfo.InvariantCulture, out var width)
        && int.TryParse(up, CultureInfo.InvariantCulture, out var height)
        ? Of(width, height)
        : null;
}
