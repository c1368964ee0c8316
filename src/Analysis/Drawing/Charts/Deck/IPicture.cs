namespace WalSweep.Analysis.Charts;

/// <summary>The one picture of a slide. The page and the slides each give it a box, and it labels everything where it is drawn.</summary>
internal interface IPicture
{
    /// <summary>For screen readers.</summary>
    string Description { get; }

    /// <summary>The height that it would like on a page. A slide gives it what is left.</summary>
    double HeightPx { get; }

    void Draw(ICanvas canvas, BoxPx box);
}

/// <summary>A slide of the deck. The page shows the same title, picture and line.</summary>
/// <param name="Name">Its name in files.</param>
/// <param name="Title">What the picture shows.</param>
/// <param name="Picture">One chart, or one short table.</param>
/// <param name="Line">The one remark below it.</param>
internal sealed record DeckSlide(string Name, string Title, IPicture Picture, string Line)
{
    /// <summary>The name of the page's figure, if another figure has the slide's name.</summary>
    internal string FigureName { get; init; } = Name;
}
