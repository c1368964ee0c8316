using System.Text.Json.Nodes;

namespace WalSweep.Tests.Questions.Sizing;

/// <summary>Calls <c>walsweep size</c> with options in one text, and then further words.</summary>
internal static class SizeCalls
{
    public static string[] Lines(string options, params string[] more)
    {
        var (exitCode, output, errors) = TestCli.Run(["size", .. options.Split(' '), .. more]);
        Assert.True(exitCode == ExitCode.Done, errors);
        return output.Replace('\u00a0', ' ').ReplaceLineEndings("\n").TrimEnd('\n').Split('\n');
    }

    public static string Answer(string options, params string[] more) => string.Join('\n', Lines(options, more));

    public static JsonNode JsonOf(string options, params string[] more) => JsonNode.Parse(Answer($"--json {options}", more))!;

    public static double Bytes(string options, params string[] more) => (double)JsonOf(options, more)["retention_bytes"]!;

    public static string Refusal(string options, params string[] more)
    {
        var (exitCode, output, errors) = TestCli.Run(["size", .. options.Split(' '), .. more]);
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        return errors;
    }
}
