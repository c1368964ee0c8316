using WalSweep.Tests.Sweep.Results;

namespace WalSweep.Tests.Readers.Generated;

/// <summary>A committed list of the generated files that each release answered correctly without a question.</summary>
internal static class ReaderRecord
{
    private const string _file = "readers.txt", _heading = "Release ";
    private const int _seedCount = 400, _seedsPerLine = 12;

    /// <summary>The seeds that at least one release answered.</summary>
    public static List<int> Seeds() => [.. Read().Select(entry => entry.Seed).Distinct()];

    /// <summary>The seeds that a program answers correctly without a question. Null stands for today's program.</summary>
    public static List<int> AnsweredBy(EarlierRelease? release, IEnumerable<int> seeds)
    {
        bool IsAnswered(int seed)
        {
            using var judge = new Judge(simulates: true, release);
            return judge.GivesTruthDirectly(seed);
        }

        return [.. seeds.AsParallel().Where(IsAnswered)];
    }

    /// <summary>Checks or rewrites the entries of the release that <c>.ci/earlier</c> is running.</summary>
    public static void CheckRelease() => EarlierRelease.CheckRecord(_file, release =>
    {
        var answered = AnsweredBy(EarlierRelease.Named, Enumerable.Range(Export.FirstTrickySeed, _seedCount));
        Assert.NotEmpty(answered);
        var others = Read().Where(entry => entry.Release != release);
        return Format(others.Concat(answered.Select(seed => (release, seed))));
    });

    private static string Format(IEnumerable<(int Release, int Seed)> entries)
    {
        var releasesBySeed = entries.Order().GroupBy(entry => entry.Seed, entry => entry.Release);
        var seedsByReleases = releasesBySeed.GroupBy(releases => string.Join(", ", releases), releases => releases.Key);
        return string.Concat(
            from seeds in seedsByReleases
            from line in seeds.Chunk(_seedsPerLine)
            select $"{_heading}{seeds.Key}: {string.Join(", ", line)}\n");
    }

    private static IEnumerable<(int Release, int Seed)> Read() =>
        from line in File.ReadAllLines(StoredFolder.PathOf(_file))
        let parts = line[_heading.Length..].Split(':')
        from release in Numbers(parts[0])
        from seed in Numbers(parts[1])
        select (release, seed);

    private static IEnumerable<int> Numbers(string list) => list.Split(',').Select(text => int.Parse(text, CultureInfo.InvariantCulture));
}
