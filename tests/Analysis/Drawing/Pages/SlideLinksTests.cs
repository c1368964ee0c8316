using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Pages;

public sealed class SlideLinksTests : IDisposable
{
    private static readonly string[] _slides = ["review.pdf", "slide-b.png", "slide-a.png", "slide-c.png"];

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_page_links_only_to_slides_that_were_written()
    {
        Assert.Empty(LinksAfterWriting("same"));
        Assert.Equal(["slide-a.png"], LinksAfterWriting("same", "slide-a.png"));
    }

    [Fact]
    public void An_unchanged_page_keeps_its_links_to_the_slides_that_still_exist()
    {
        Assert.Equal(_slides, LinksAfterWriting("same", _slides));
        File.WriteAllText(_folder["slide-of-mine.png"], "");
        Assert.Equal(_slides, LinksAfterWriting("same"));
        File.Delete(_folder["review.pdf"]);
        Assert.Equal(_slides[1..], LinksAfterWriting("same"));
    }

    [Fact]
    public void A_changed_page_loses_the_earlier_slides_and_their_links()
    {
        Assert.Equal(_slides, LinksAfterWriting("before", _slides));
        Assert.Empty(LinksAfterWriting("after"));
        Assert.DoesNotContain(_slides, name => File.Exists(_folder[name]));
    }

    private string[] LinksAfterWriting(string title, params string[] slides)
    {
        List<string> WriteSlides(OwnFiles files)
        {
            Array.ForEach(slides, name => files.Write(name, [1]));
            return [.. slides.Select(files.PathOf)];
        }

        ReportFiles.WriteWithSlides(_folder.Path, new(title, "", "", [], [], []), WriteSlides, default);
        string[] links = [.. Regex.Matches(File.ReadAllText(_folder["index.html"]), "(?<=href=\")[^\"#]+").Select(link => link.Value)];
        Assert.All(links, link => Assert.True(File.Exists(_folder[link]), link));
        return links;
    }
}
