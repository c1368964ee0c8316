using Xunit.Abstractions;

namespace WalSweep.Tests.Readers.Generated;

/// <summary>Skips the test unless <c>WALSWEEP_EARLIER</c> names the program of an earlier release.</summary>
public sealed class EarlierReleaseFactAttribute : FactAttribute
{
    public EarlierReleaseFactAttribute() => Skip = string.IsNullOrEmpty(Program) ? "needs WALSWEEP_EARLIER=old/walsweep.dll" : null;

    public static string? Program => Environment.GetEnvironmentVariable("WALSWEEP_EARLIER");
}

/// <summary>Compares today's answers with those of an earlier release. <c>WALSWEEP_EXPORTS</c> chooses the files.</summary>
public sealed class EarlierReleaseTests(ITestOutputHelper output)
{
    [EarlierReleaseFact]
    public void The_record_matches_the_files_that_it_answers() => ReaderRecord.CheckRelease();

    [EarlierReleaseFact]
    public void What_an_earlier_release_answered_rightly_keeps_its_answer()
    {
        var (count, firstSeed) = (GeneratedExportTests.Count, GeneratedExportTests.FirstSeed);
        var release = EarlierRelease.Named;
        var answers = new (bool Earlier, bool Today)[count];
        Parallel.For(0, count, new() { MaxDegreeOfParallelism = Environment.ProcessorCount }, at =>
        {
            using var earlier = new Judge(simulates: true, release);
            using var today = new Judge(simulates: true);
            answers[at] = (earlier.GivesTruthDirectly(firstSeed + at), today.GivesTruthDirectly(firstSeed + at));
        });

        using var judge = new Judge(simulates: true);
        var lost = Enumerable.Range(0, count).Where(at => answers[at] is (true, false)).Select(at => judge.Try(firstSeed + at)).ToList();
        string summary = $"Of {count} files, the earlier release answered {answers.Count(answer => answer.Earlier)} directly, "
            + $"and today's {answers.Count(answer => answer.Today)}. Lost: {lost.Count}.";
        output.WriteLine(summary);

        // A program whose answers cannot be read would pass unnoticed.
        Assert.True(count < 20 || answers.Any(answer => answer.Earlier), summary);
        Assert.True(lost.Count == 0, summary + string.Concat(lost.Select(
            finding => $"\n\nWALSWEEP_EXPORTS=1@{finding.Seed} ({string.Join("; ", finding.Form.Traits)})\n{finding.Story}")));
    }
}
