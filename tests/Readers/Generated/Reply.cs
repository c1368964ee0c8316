using System.Diagnostics;
using System.Text.RegularExpressions;

namespace WalSweep.Tests.Readers.Generated;

/// <summary>What a command printed.</summary>
internal sealed partial record Reply(string[] Arguments, int ExitCode, string Output, string Errors)
{
    /// <summary>The arguments of the commands that a question offers. Each is alone on an indented line.</summary>
    public List<string[]> Offers =>
    [
        .. from line in Errors.Split('\n')
           where line.StartsWith(' ') && line.TrimStart().StartsWith(CommandText.Program + " ", StringComparison.Ordinal)
           select Word().Matches(line.TrimStart()[CommandText.Program.Length..]).Select(Unquoted).ToArray(),
    ];

    /// <summary>What <c>server</c> says about its list of volumes. A figure that it does not give is NaN.</summary>
    public (int Count, double Bytes, double BytesPerS) Volumes => VolumeNote().Match(Errors) is { Success: true } note
        ? (int.Parse(note.Groups["count"].Value, CultureInfo.InvariantCulture), BytesOf(note.Groups["size"]), BytesOf(note.Groups["rate"]))
        : (0, double.NaN, double.NaN);

    /// <summary>Runs another program.</summary>
    public static Reply From(string program, string[] arguments)
    {
        using var process =
            Process.Start(new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true, RedirectStandardError = true })!;
        var (output, errors) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        if (!process.WaitForExit(TimeSpan.FromMinutes(2)))
        {
            process.Kill();
            process.WaitForExit();
        }

        return new(arguments, process.ExitCode, output.Result, errors.Result);
    }

    public static Reply To(params string[] arguments)
    {
        var (exitCode, output, errors) = TestCli.Run(arguments);
        return new(arguments, exitCode, output, errors);
    }

    public bool RefusesLine(int line) => ExitCode == WalSweep.Cli.ExitCode.Usage && Regex.IsMatch(Errors, $@"(\.csv:|\b[Ll]ine ){line}\b");

    public override string ToString() => $"$ {CommandText.Of(Arguments)}\n{Errors}{Output}[exit {ExitCode}]";

    private static double BytesOf(Group size) =>
        Units.TryParse(size.Value.Replace(" ", "", StringComparison.Ordinal), UnitKind.Size, out double bytes) ? bytes : double.NaN;

    private static string Unquoted(Match word) => string.Concat(word.Groups["piece"].Captures.Select(piece => piece.Value));

    [GeneratedRegex("""(?:'(?<piece>[^']*)'|"(?<piece>[^"]*)"|\\(?<piece>')|(?<piece>[^\s'"]))+""")]
    private static partial Regex Word();

    [GeneratedRegex(@"(?<count>\d+) volumes?, (?<size>[\d.]+ \w+)(?: and (?<rate>[\d.]+ \w+)/s)? in all")]
    private static partial Regex VolumeNote();
}
