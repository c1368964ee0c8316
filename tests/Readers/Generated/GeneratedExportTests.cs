namespace WalSweep.Tests.Readers.Generated;

/// <summary>
/// True histories, logs and lists, written in random forms. <c>WALSWEEP_EXPORTS=100000</c> sets the number of files, and
/// <c>WALSWEEP_EXPORTS=1@4711</c> the first seed too. A single file is printed whole.
/// Each answer must be within 5 % of the truth, or else a question must offer the right reading.
/// </summary>
[Sampled]
public sealed class GeneratedExportTests(ITestOutputHelper output)
{
    private const int _groupsShown = 25;

    /// <summary>
    /// A question offers four readings, and a few files have more. About one file in 1,000 has its truth among the others. On new seeds,
    /// one in this many may, so that chance does not fail a night.
    /// </summary>
    private const int _filesPerUnlistedTruth = 130;

    private static readonly int[]? _asked = Environment.GetEnvironmentVariable("WALSWEEP_EXPORTS")?.Split('@')
        .Select(number => int.Parse(number, CultureInfo.InvariantCulture)).ToArray();

    private static readonly Lazy<List<Finding>> _read = new(() => Try(Count, simulates: false));

    internal static int Count => _asked?[0] ?? (TestSample.IsLong ? 100_000 : 400);

    internal static int FirstSeed => _asked is [_, int seed] ? seed : Export.FirstTrickySeed + TestSample.Seed;

    [Fact]
    public void No_answer_is_wrong_and_questions_offer_the_truth()
    {
        output.WriteLine(Count == 1 ? Export.Of(new(FirstSeed)).File.Text : $"{Count} files from seed {FirstSeed}");
        AssertNoFault(WithoutBadLuck(_read.Value));
    }

    [Fact]
    [Heavy]
    public void Nine_in_ten_undamaged_files_with_ordinary_headers_need_no_question()
    {
        // A share says little about a few files, as when one seed is looked at.
        var plain = (Count < 400 ? Try(400, simulates: false) : _read.Value).FindAll(finding => finding.Form.IsPlain);
        var asked = plain.FindAll(finding => !finding.IsDirect);
        string shares = "Answered directly: " + string.Join(", ", plain.GroupBy(finding => finding.Subject)
            .Select(group => $"{group.Count(finding => finding.IsDirect)} of {group.Count()} ({group.Key})"));
        output.WriteLine(shares);

        Assert.NotEmpty(plain);
        Assert.True(
            10 * asked.Count <= plain.Count || !TestSample.HasFixedSeeds, $"{shares}\n{Grouped(asked, plain, "not answered directly")}");
    }

    [Fact]
    [Heavy]
    public void The_whole_command_and_those_it_offers_give_the_true_size() =>
        AssertNoFault(WithoutBadLuck(Try(Math.Min(Count, 36), simulates: true)));

    [Fact]
    public void Files_that_were_once_misread_give_the_truth_or_offer_it()
    {
        using var judge = new Judge(false);
        int[] seeds =
        [
            362, 2913, 7496, 8575, 14181, 26510, 35838, 36924, 37249, 45131, 46857, 54306, 63021, 68179, 77612, 84778, 85518, 86673,
            2002947, 2010409, 2043604, 436699106, 512411510,
        ];
        AssertNoFault([.. seeds.Select(judge.Try)]);
    }

    [Theory]
    [InlineData(3000108)]
    [InlineData(3000407)]
    [InlineData(3000493)]
    [InlineData(3001293)]
    [InlineData(3001481)]
    [InlineData(3001818)]
    public void Files_that_release_4_read_without_a_question_still_need_none(int seed)
    {
        using var judge = new Judge(false);
        Assert.True(judge.GivesTruthDirectly(seed), judge.Try(seed).Story);
    }

    [Fact]
    public void Row_IDs_do_not_carry_a_backlog_from_one_host_to_another()
    {
        using var judge = new Judge(true);
        Assert.True(judge.GivesTruthDirectly(1009028));
    }

    [Fact]
    public void Another_series_shows_the_decimal_mark()
    {
        using var judge = new Judge(true);
        string story = judge.Try(3000574).Story;
        Assert.Contains("--writes-where", story, StringComparison.Ordinal);
        Assert.DoesNotContain("--writes-decimal", story, StringComparison.Ordinal);
    }

    [Fact]
    public void A_seed_always_gives_the_same_file() => Assert.All(
        Enumerable.Range(Export.FirstTrickySeed - 100, 300), seed => Assert.Equal(Export.Of(new(seed)).File, Export.Of(new(seed)).File));

    private static List<Finding> Try(int count, bool simulates)
    {
        var findings = new Finding[count];
        Parallel.For(
            0, count, new() { MaxDegreeOfParallelism = Environment.ProcessorCount }, () => new Judge(simulates),
            (at, _, judge) =>
            {
                findings[at] = judge.Try(FirstSeed + at);
                return judge;
            },
            judge => judge.Dispose());
        return [.. findings];
    }

    private static List<Finding> WithoutBadLuck(List<Finding> findings)
    {
        var unlisted = findings.FindAll(finding => finding.Fault == Judge.TruthIsUnlisted);
        var allowed = TestSample.HasFixedSeeds ? 0 : Math.Max(1, findings.Count / _filesPerUnlistedTruth);
        return unlisted.Count <= allowed ? [.. findings.Except(unlisted)] : findings;
    }

    private static void AssertNoFault(List<Finding> findings)
    {
        var faults = findings.Where(finding => finding.Fault is not null).GroupBy(finding => finding.Fault!)
            .OrderBy(fault => fault.Key, StringComparer.Ordinal).ToList();
        string counts = string.Join("; ", faults.Select(fault => $"{fault.Key}: {fault.Count()}"));
        Assert.True(
            faults.Count == 0,
            $"Of {findings.Count} files: {counts}\n{string.Concat(faults.Select(fault => Grouped([.. fault], findings, fault.Key)))}");
    }

    /// <summary>Takes the trait that best explains the failures, shows the first file that has it, and goes on with the others.</summary>
    private static string Grouped(List<Finding> failed, List<Finding> all, string fault)
    {
        static IEnumerable<string> TraitsOf(Finding finding) =>
            finding.Form.Traits.Distinct().Select(trait => $"{finding.Subject}, {trait}");
        var (files, left, text) = (all.SelectMany(TraitsOf).CountBy(trait => trait).ToDictionary(), failed.ToList(), new StringBuilder());
        for (int shown = 0; shown < _groupsShown && left.Count > 0; shown++)
        {
            var (trait, count) = left.SelectMany(TraitsOf).CountBy(name => name)
                .MaxBy(one => (double)one.Value * one.Value / files[one.Key]);
            var first = left.First(finding => TraitsOf(finding).Contains(trait));
            text.Append(CultureInfo.InvariantCulture, $"\n=== {fault}: {count} of the {files[trait]} files of {trait}\n")
                .Append(CultureInfo.InvariantCulture, $"WALSWEEP_EXPORTS=1@{first.Seed} ({string.Join("; ", first.Form.Traits)})\n")
                .Append(first.Story).Append('\n');
            left.RemoveAll(finding => TraitsOf(finding).Contains(trait));
        }

        return left.Count == 0 ? $"{text}" : $"{text}\n=== {fault}: {left.Count} more files\n";
    }
}
