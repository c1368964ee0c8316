namespace WalSweep.Analysis.Charts;

/// <summary>A slide of the deck. The page shows the same title, picture and line.</summary>
/// <param name="Name">Its name in files.</param>
/// <param name="Title">What the picture shows.</param>
/// <param name="Picture">One chart, or one short table. It labels everything where it is drawn.</param>
/// <param name="Line">The one remark below it.</param>
internal sealed record DeckSlide(string Name, string Title, IPicture Picture, string Line)
{
    /// <summary>The name of the page's figure, if another figure has the slide's name.</summary>
    internal string FigureName { get; init; } = Name;

    internal Figure Figure => new(FigureName, Title, Picture) { Note = Line, NoteStyle = DeckStyles.Muted, WidthPx = 760, NarrowPx = 400 };
}
