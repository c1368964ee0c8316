using WalSweep.Analysis.Text;
using WalSweep.Readers;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Cli;

/// <summary>Reads outage logs as monitoring tools and spreadsheets save them.</summary>
internal static class OutageLog
{
    /// <summary>Takes the reading of a log. Messages quote the path as given.</summary>
    /// <exception cref="ConfigException">The file cannot be read; each error names the file and its line.</exception>
    public static Verdict<ObservedValues> Decide(string path, ColumnChoice choice, Func<ObservedValues, Answer> answerOf)
    {
        var request = new LogRequest(LogSubject.Outages) { WhyImpossible = WhyImpossible };
        return Guard(path, () => FileReader.ReadValues(path, choice with { Spell = OnCommandLine }, request, answerOf));
    }

    /// <summary>Converts read errors into a <see cref="ConfigException"/> that names the file.</summary>
    public static T Guard<T>(string path, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception refusal) when (refusal is IOException or UnauthorizedAccessException)
        {
            throw LocatedJson.Unreadable(path, refusal);
        }
        catch (LogException refusal)
        {
            throw new ConfigException(
                [.. refusal.Problems.Select(problem => new ConfigError(new(path, problem.LineNumber), problem.Column, problem.Message))]);
        }
    }

    /// <summary>Formats an option for the command line.</summary>
    public static string OnCommandLine(string option, string value) => $"--{option} {ShellText.Quote(value)}";

    private static string? WhyImpossible(ObservedValues log)
    {
        if (log.Values.Count == 0)
        {
            return $"there are no outages in it. {string.Join(' ', log.Notes)}".TrimEnd();
        }

        var longest = WeatherParameters.Outage.Max;
        return 2 * log.Values.Count(outageS => outageS > longest) <= log.Values.Count
            ? null
            : $"most outages last more than {Units.Format(longest, UnitKind.Duration)}, "
                + "the longest that a sweep can simulate. If the unit is wrong, give it with --unit.";
    }
}
