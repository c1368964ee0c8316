namespace WalSweep.Analysis.Charts;

/// <summary>A picture with its words, for a file or a page.</summary>
/// <param name="Name">The file name and prefix of ids: lower-case letters, digits, hyphens.</param>
/// <param name="Title">What to see in the picture. All words may be any text.</param>
/// <param name="Picture">It chooses its own height.</param>
internal sealed record Figure(string Name, string Title, IPicture Picture)
{
    internal const double MarginPx = 16;

    private const double _gapPx = 9;

    public string Title { get; } = DisplayText.Clean(Title);

    internal string Subtitle { get; init; } = "";

    /// <summary>The text below the picture.</summary>
    internal string Note { get; init; } = "";

    internal TextStyle NoteStyle { get; init; } = TextStyle.Note;

    /// <summary>False if the page writes the words itself.</summary>
    internal bool HasWords { get; init; } = true;

    internal double WidthPx { get; init; } = 900;

    internal double NarrowPx { get; init; } = 420;

    /// <summary>
    /// The layout for phones. A wide one would shrink to 5 px text, and drawing by script would fail without JavaScript. So a page
    /// contains both, and CSS shows one.
    /// </summary>
    internal Figure Narrow() => this with { Name = $"{Name}-narrow", WidthPx = NarrowPx };

    /// <summary>Returns the figure's height.</summary>
    internal double Draw(ICanvas canvas)
    {
        var room = new Room(MarginPx, MarginPx, WidthPx - (2 * MarginPx));
        if (!HasWords)
        {
            return Picture.Draw(canvas, room);
        }

        var y = TextStyle.Title.Wrap(Title, room.Width).Draw(canvas, room.X, room.Y);
        y = TextStyle.Subtitle.Wrap(Subtitle, room.Width).Draw(canvas, room.X, y + (_gapPx / 2));
        y = Picture.Draw(canvas, room.Below(y + _gapPx));
        return NoteStyle.Wrap(Note, room.Width).Draw(canvas, room.X, y + (_gapPx / 2)) + MarginPx;
    }
}
