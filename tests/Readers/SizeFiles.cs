using System.Text.Json.Nodes;
using WalSweep.Tests.Readers.Generated;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Readers;

/// <summary>Writes small files, gives them to the program, and checks its answers to 5 %.</summary>
internal sealed class SizeFiles : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public static string At(int seconds) => Clock.Spell(new DateTime(2026, 5, 19, 2, 0, 0).AddSeconds(seconds), "yyyy-MM-dd HH:mm:ss");

    public static string Table(string header, int count, Func<int, FormattableString> rowOf) =>
        $"{header}\n" + string.Concat(Enumerable.Range(0, count).Select(row => FormattableString.Invariant(rowOf(row)) + "\n"));

    public static Reply Size(string options, params string[] more) => Reply.To(["size", "--json", .. options.Split(' '), .. more]);

    public static bool Gives(Reply reply, double bytes) =>
        reply.ExitCode == ExitCode.Done && Math.Abs(((double)JsonNode.Parse(reply.Output)!["retention_bytes"]! / bytes) - 1) <= 0.05;

    public static void AssertGives(double bytes, Reply reply) => Assert.True(Gives(reply, bytes), $"expected {bytes} bytes:\n{reply}");

    public static void AssertGivesOrOffers(double bytes, Reply reply) =>
        Assert.True(WithOffers(reply).Exists(answer => Gives(answer, bytes)), $"expected {bytes} bytes, or an offer of them:\n{reply}");

    /// <summary>Asserts that a reply is a question that names these things, and runs its first command.</summary>
    public static Reply Confirmed(Reply reply, params string[] names)
    {
        Assert.True(reply is { ExitCode: ExitCode.Usage, Output: "", Offers.Count: > 0 }, $"expected a question:\n{reply}");
        Assert.All(names, name => MessageAssert.Names(reply.Errors, name));
        return Reply.To(reply.Offers[0]);
    }

    /// <summary>The reply, and those of the commands that it offers, which must all work.</summary>
    public static List<Reply> WithOffers(Reply reply)
    {
        var offered = reply.Offers.ConvertAll(Reply.To);
        Assert.All(offered, answer => Assert.True(answer.ExitCode == ExitCode.Done, $"{answer}"));
        return [reply, .. offered];
    }

    public string Save(string text, string name = "data.csv")
    {
        File.WriteAllText(_folder[name], text);
        return _folder[name];
    }

    public Reply Writes(string text, string options = "--outage 1800s") => Size(options, "--writes", Save(text));

    public Reply Outages(string text, string options = "") => Size($"--write-rate 2MB/s {options}".Trim(), "--outages", Save(text));

    /// <summary>A volume without a write rate of its own has 1 MB/s.</summary>
    public Reply Volumes(string text, string? where = null, string name = "volumes.csv")
    {
        Save(text, name);
        var config = JsonNode.Parse(VolumeExports.Config)!;
        config["server"]!["volumes"] = name;
        if (where is not null)
        {
            config["server"]!["volumes"] = new JsonObject { ["file"] = name, ["where"] = JsonNode.Parse(where) };
        }

        return Reply.To("server", Save(config.ToJsonString(), "server.json"), "--threads", "1");
    }

    public void Dispose() => _folder.Dispose();
}
