using WalSweep.Analysis.Text;
using WalSweep.Sweep.Replay;

namespace WalSweep.Cli;

/// <summary>Prints two traces side by side in time order, starting at their first difference.</summary>
internal static class SideBySide
{
    private const int _leastWidth = 38;
    private const string _bar = " | ";

    public static IEnumerable<string> Lines(TracePair pair, (string First, string Second) names, Streams streams)
    {
        int width = streams.Width;
        if (streams.OutputIsTerminal && width < (2 * _leastWidth) + _bar.Length)
        {
            return
            [
                .. Alone(names.First, pair.First, pair.Rest().Select(both => both.First), width),
                "",
                .. Alone(names.Second, pair.Second, pair.Rest().Select(both => both.Second), width),
            ];
        }

        int sideWidth = Math.Max(_leastWidth, (width - _bar.Length) / 2);
        return
        [
            .. Beside(names.First, names.Second, sideWidth),
            .. pair.Rest().SelectMany(both => Beside(Block(both.First, sideWidth), Block(both.Second, sideWidth), sideWidth)),
            .. Beside(Ending(pair.First), Ending(pair.Second), sideWidth),
        ];
    }

    /// <summary>One side, for a terminal too narrow for both.</summary>
    private static IEnumerable<string> Alone(string name, TrialTrace trace, IEnumerable<TraceEvent?> events, int width) =>
        [name, .. events.SelectMany(one => Block(one, width)), .. TerminalLayout.Wrap(Ending(trace), width)];

    private static List<string> Block(TraceEvent? one, int width) => one is null ? [] : NarrowTrace.Lines(one, width);

    private static string Ending(TrialTrace trace) =>
        string.Create(CultureInfo.InvariantCulture, $"The trial ended at {trace.End.TimeS:R} s.");

    private static IEnumerable<string> Beside(string left, string right, int width) =>
        Beside(TerminalLayout.Wrap(left, width), TerminalLayout.Wrap(right, width), width);

    private static IEnumerable<string> Beside(List<string> left, List<string> right, int width) =>
        Enumerable.Range(0, Math.Max(left.Count, right.Count))
            .Select(index => (left.ElementAtOrDefault(index) ?? "").PadRight(width) + (_bar + right.ElementAtOrDefault(index)).TrimEnd());
}
