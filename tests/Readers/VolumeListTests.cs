using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Readers;

/// <summary>A list of volumes gives the right answer, or commands of which one does.</summary>
public sealed partial class VolumeListTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("NAME,CAPACITY\na,100Gi\nb,50Gi\nc,10Gi\n", "3 volumes, 160 GiB and 3 MiB/s", "write rates from the config")]
    [InlineData("LV,LSize\nroot,<10.00g\nswap,512.00m\n", "2 volumes, 10.5 GiB", "Sizes are from \"LSize\"")]
    [InlineData("  LV   VG  Attr       LSize   Pool\n  root vg0 -wi-ao---- <10.00g\n  swap vg0 -wi-ao----   2.00g\n", "12 GiB", "all 2")]
    [InlineData("LV,LSize,Pool\ndata,100.00g,\nvm-1,32.00g,data\nvm-2,8.00g,data\n", "2 volumes, 40 GiB", "it is the pool")]
    [InlineData("Filesystem,1K-blocks\n/dev/sda1,1048576\n", "1 volume, 1 GiB", "1K-blocks")]
    [InlineData("size,r_iops,error_rate\n1GiB,5,5/s\n", "1 volume, 1 GiB and 1 MiB/s", "write rates from the config")]
    [InlineData("name,size_gb\na,100\nb,50\nTotal,150\n", "2 volumes, 140 GiB", "Line 4 is left out: its name says that it sums up")]
    [InlineData("name,size\na,1GiB\npending,\nb,3GiB\n", "2 volumes, 4 GiB", "2 of 3 rows. Line 3 is left out: it has no size")]
    [InlineData("size,write_rate\n1GiB,30MiBps\n1GiB,30MiBps\n", "2 volumes, 2 GiB and 60 MiB/s", "write rates from \"write_rate\"")]
    [InlineData("size,write_rate\n1GiB,900MiB/15min\n", "1 volume, 1 GiB and 1 MiB/s", "write rates from \"write_rate\"")]
    [InlineData("name,size_gb,writes_per_s\na,100,800\nb,50,100\n,150,900\n", "2 volumes, 140 GiB", "it is the sum of other rows")]
    [InlineData("size,actual size\n99GiB,100GiB\n", "1 volume, 100 GiB", "Sizes are from \"actual size\"")]
    [InlineData("name,size,write_rate\n,GiB,MiB/s\na,100,5\nb,200,3\n", "2 volumes, 300 GiB and 8 MiB/s", "size (GiB)")]
    [InlineData("name,size,writes_per_s\ntext,[GiB],1/s\na,100,256\nb,200,512\n", "300 GiB and 3 MiB/s", "Used all 2 rows")]
    [InlineData("name,size_gib,write_rate\n,-,\na,100,256/s\nb,200,512/s\n", "300 GiB and 3 MiB/s", "Used all 2 rows")]
    [InlineData("name,size_gib\n[-],[-]\na,100\nb,200\n", "2 volumes, 300 GiB", "Used all 2 rows")]
    [InlineData("name,store\na,1.5tb\nb,511gb\nc,1023mb\nd,1023kb\ne,1024b\n", "5 volumes, 2 TiB", "Sizes are from \"store\"")]
    [InlineData("name,shard size\na,100GiB\nb,200GiB\n", "2 volumes, 300 GiB", "Sizes are from \"shard size\"")]
    public void A_clear_list_is_read_and_the_note_says_how(string text, string sum, string note)
    {
        var (exitCode, errors) = Run(text);
        Assert.True(exitCode == ExitCode.Done, errors);
        Assert.Contains(sum, errors, StringComparison.Ordinal);
        Assert.Contains(note, errors, StringComparison.Ordinal);
        Assert.DoesNotMatch(Offered(), errors);
    }

    [Theory]
    [InlineData("name,size\na,100\nb,30\n", "2 volumes, 130 GiB")]
    [InlineData("NAME,SIZE\nsda,100G\nsdb,1T\n", "2 volumes, 1.1 TiB")]
    [InlineData("size,used size,write_rate\n10GiB,2GiB,512\n", "1 volume, 2 GiB and 2 MiB/s")]
    [InlineData("name,size,load\na,1GiB,5MiB/s\n", "1 volume, 1 GiB and 5 MiB/s")]
    [InlineData("name,size\na,1GiB\nb,4GiB\na,1GiB\n", "2 volumes, 5 GiB")]
    [InlineData("name;size_gib\na;1,500\n", "1 volume, 1.5 GiB")]
    [InlineData("name,size\na,10GiB\nb,20GiB\nall,30GiB\n", "2 volumes, 30 GiB")]
    [InlineData("name,size,iops\na,1GiB,256\nb,3GiB,768\n", "2 volumes, 4 GiB and 4 MiB/s")]
    [InlineData("name,size\na,1GiB\nb\nc,3GiB\n", "2 volumes, 4 GiB")]
    [InlineData("name,size\na,1GiB\n\0\0\0\nc,3GiB\n", "2 volumes, 4 GiB")]
    [InlineData("name,shard_size,backup_gb\na,100GiB,1\nb,200GiB,2\n", "2 volumes, 300 GiB")]
    [InlineData("index,shard,store,node\na,0,10gb,n1\nb,0,100gb,n1\nc,0,300gb,n2\n", "2 volumes, 110 GiB")]
    public void Every_offered_command_works_and_one_is_right(string text, string sum)
    {
        var (exitCode, errors) = Run(text);
        Assert.True(exitCode == ExitCode.Usage, errors);

        var answers = Offered().Matches(errors).Select(offer => Run(text, offer.Groups[1].Value)).ToList();
        Assert.All(answers, answer => Assert.True(answer.ExitCode == ExitCode.Done && !Offered().IsMatch(answer.Errors), answer.Errors));
        Assert.Contains(answers, answer => answer.Errors.Contains(sum, StringComparison.Ordinal));
    }

    [Theory]
    [Heavy]
    [Sampled]
    [InlineData(100_001)]
    [NightlyData(1_100_000)]
    public void Too_many_volumes_are_refused(int count) => Assert.Contains(
        "at most 100,000 volumes", Run("size\n" + string.Concat(Enumerable.Repeat("1GB\n", count))).Errors, StringComparison.Ordinal);

    [Fact]
    public void A_write_rate_that_nobody_gave_is_named()
    {
        File.WriteAllText(_folder["v.csv"], "size\n1GiB\n");
        File.WriteAllText(_folder["x.json"], """{ "name": "x", "count": 1, "server": { "volumes": "v.csv", "bandwidth": "1GB/s" } }""");
        Assert.EndsWith(
            "each volume has the default of 1k/s.", ConfigReader.LoadServer(_folder["x.json"], []).Server!.List!.Value.Note,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("totals", "expected keep or skip")]
    [InlineData("size_unit", "expected a unit such as GiB")]
    [InlineData("write_rate_unit", "expected a unit such as /s")]
    public void A_wrong_value_of_a_key_is_named(string key, string expected) => Assert.Contains(
        expected, Run("size\n1GB\n", $$"""server.volumes={"file": "v.csv", "{{key}}": "x"}""").Errors, StringComparison.Ordinal);

    /// <summary>Each node has a copy of each shard, so a server has only one of the two rows.</summary>
    [Theory]
    [InlineData("95gb", "5120mb", "node")]
    [InlineData("102005473280", "5368709120", "node")]
    [InlineData("95gb", "5120mb", "machine")]
    public void Elasticsearch_lists_shards_with_their_nodes(string large, string small, string node)
    {
        var (exitCode, errors) = Run($"""
            index shard prirep state         docs        store ip        {node}
            mail      0 p      STARTED    7300211 {large,12} 192.0.2.7 es-1
            mail      0 r      STARTED    7300211 {large,12} 192.0.2.8 es-2
            tags      0 p      STARTED      90412 {small,12} 192.0.2.8 es-2
            tags      0 r      STARTED      90412 {small,12} 192.0.2.7 es-1
            tags      0 r      UNASSIGNED
            """);
        Assert.True(exitCode == ExitCode.Done, errors);
        Assert.Contains("2 volumes, 100 GiB", errors, StringComparison.Ordinal);
        Assert.DoesNotContain("docs", errors, StringComparison.Ordinal);
    }

    /// <summary>The remark covers the gaps between the first columns, so they are read as one.</summary>
    [Fact]
    public void A_remark_among_the_shards_does_not_add_up_their_copies()
    {
        var (_, errors) = Run("""
            index       shard prirep state        docs   store ip        node
            these were moved last May
            orders-07       0 p      STARTED  41200310    95gb 192.0.2.1 es-1
            orders-07       0 r      STARTED  41200310    95gb 192.0.2.2 es-2
            baskets         0 p      STARTED    880114     5gb 192.0.2.1 es-1
            baskets         0 r      STARTED    880114     5gb 192.0.2.2 es-2
            """);
        Assert.Contains("2 volumes, 100 GiB", errors, StringComparison.Ordinal);
    }

    [GeneratedRegex(@"(?m) server \S+ --count 1 --set '(server\.volumes=.*)'$")]
    private static partial Regex Offered();

    private (int ExitCode, string Errors) Run(string text, string? setting = null)
    {
        File.WriteAllText(_folder["v.csv"], text);
        File.WriteAllText(_folder["x.json"], """
            {
              "name": "x", "count": 9, "protocols": ["v2"], "parameters": { "write_rate": "1MiB/s" },
              "server": { "volumes": 1, "bandwidth": "1GB/s" }
            }
            """);
        var (exitCode, _, errors) =
            TestCli.Run("server", _folder["x.json"], "--count", "1", "--set", setting ?? $"server.volumes={_folder["v.csv"]}");
        return (exitCode, errors.Replace('\u00a0', ' '));
    }
}
