using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Readers;

/// <summary>A log that is read with the options of <c>walsweep size</c>.</summary>
internal sealed partial class SizedLog : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public SizedLog(string text, string name = "log.csv")
        : this(Encoding.UTF8.GetBytes(text), name)
    {
    }

    public SizedLog(byte[] bytes, string name) => File.WriteAllBytes(Path = _folder[name], bytes);

    public string Path { get; }

    /// <summary>Those of the config that <see cref="Outages"/> saved last.</summary>
    public IReadOnlyList<string> Warnings { get; private set; } = [];

    /// <summary>Checks, one a minute from 10:00 on, with 1 for up.</summary>
    public static IEnumerable<(string Time, char State)> Checks(string states) => states.Select((state, minute) =>
        (new DateTime(2026, 3, 2, 10, 0, 0).AddMinutes(minute).ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture), state));

    /// <summary>Takes the reading whose outages agree with those of all others, as a config does.</summary>
    public static Verdict<ObservedValues> Decide(string path, ColumnChoice choice) =>
        OutageLog.Decide(path, choice, read => EmpiricalReader.Summary(read, UnitKind.Duration));

    public static ObservedValues Read(string path, ColumnChoice choice) => Assert.IsType<ObservedValues>(Decide(path, choice).Value);

    public (int ExitCode, string Output, string Errors) Size(string options = "") => TestCli.Run(
        ["size", "--write-rate", "1MB/s", "--outages", Path, .. Word().Matches(options).Select(word => word.Value.Trim('\'', '"'))]);

    /// <summary>The outages in seconds, as a sweep of the saved config has them. So saving is tested with every log.</summary>
    public string Outages(string options = "")
    {
        var config = _folder[$"{Guid.NewGuid()}.json"];
        var (exitCode, _, errors) = Size($"{options} --save '{config}'");
        Assert.True(exitCode == ExitCode.Done, errors);
        var saved = ConfigReader.Load(config);
        Warnings = [.. saved.Warnings.Select(warning => warning.Message)];
        var outages = Assert.IsType<EmpiricalSpec>(saved.Specs[WeatherParameters.Outage]);
        return string.Join(' ', outages.Values.Select(seconds => seconds.ToString("0.###", CultureInfo.InvariantCulture)));
    }

    /// <summary>The message with which it is refused.</summary>
    public string Refusal(string options = "")
    {
        var (exitCode, output, errors) = Size(options);
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        return errors.TrimEnd();
    }

    /// <summary>The doubt of a question, and the outages that each of its commands gives.</summary>
    public (string Doubt, string[] Answers) Question(string options = "")
    {
        var (exitCode, output, errors) = Size(options);
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        return (errors.Split('\n')[0], AnswersIn(errors));
    }

    public void Dispose() => _folder.Dispose();

    private string[] AnswersIn(string message) =>
    [
        .. from line in message.Split('\n')
           where line.StartsWith("    walsweep size ", StringComparison.Ordinal)
           select Outages(line.Split(Path)[1].TrimStart('\'', '"')),
    ];

    [GeneratedRegex("""'[^']*'|"[^"]*"|[^ ]+""")]
    private static partial Regex Word();
}
