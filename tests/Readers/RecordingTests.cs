using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Readers;

/// <summary>Recordings with titles above their headers. At 9 MB/s, an outage of 1 min needs 549 MB.</summary>
public sealed class RecordingTests : IDisposable
{
    private const string _title = "Host:,alpha,,,,Date:,2026-05-19 02:00:00\n";

    private readonly SizeFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("time,read,writ", "", 10)]
    [InlineData("time,read,writ", "", 60)]
    [InlineData("time,read,writ,usr,idl", ",3.5,1.5", 10)]
    public void An_appended_recording_does_not_hide_the_first(string header, string more, int count)
    {
        var first = Table(header, count, row => $"{At(10 * row)},{700 + row},{9_000_000 + (row % 7)}{more}");
        AssertGives(549e6, _files.Writes(_title + first + Later(), "--outage 60s"));
    }

    [Fact]
    public void Earlier_rows_with_other_columns_are_named()
    {
        var first = Table("time,writ", 10, row => $"{At(10 * row)},9000000");
        var reply = _files.Writes(_title + first + Later(), "--outage 60s");
        Assert.Contains("Warning: lines 3 to 12 were not read", reply.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public void Names_of_groups_are_not_the_header()
    {
        var table = Table("time,read,writ", 20, row => $"{At(10 * row)},{700 + row},{9_000_000 + (row % 7)}");
        AssertGives(549e6, _files.Writes($"{_title}system,dsk/sda,\n{table}", "--outage 60s"));
    }

    private static string Later() =>
        _title + Table("time,read,writ,usr", 80, row => $"{At(600 + (10 * row))},{800 + row},{1_000_000 + (row % 7)},2.5");
}
