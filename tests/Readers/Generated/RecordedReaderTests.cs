namespace WalSweep.Tests.Readers.Generated;

public sealed class RecordedReaderTests
{
    [Fact]
    [Heavy]
    public void A_file_that_any_release_answered_correctly_keeps_its_answer()
    {
        var promised = ReaderRecord.Seeds();
        Assert.NotEmpty(promised);
        var answered = ReaderRecord.AnsweredBy(release: null, promised);

        using var judge = new Judge(simulates: true);
        var lost = promised.Except(answered).Select(judge.Try).ToList();
        var stories = lost.Select(one => $"WALSWEEP_EXPORTS=1@{one.Seed} ({string.Join("; ", one.Form.Traits)})\n{one.Story}");
        Assert.True(lost.Count == 0, string.Join("\n\n", stories));
    }
}
