namespace WalSweep.Readers;

/// <summary>What a word in a log says about a host.</summary>
internal enum StateWord
{
    Unknown,
    Up,
    Down,

    /// <summary>A fault begins. Several can be open at once.</summary>
    Opened,

    /// <summary>A fault is over. As an event it means up; in a list of outages it is a stage.</summary>
    Closed,

    /// <summary>An incident's stage or severity, which does not say whether the host is down.</summary>
    Stage,
}

/// <summary>The words that monitors use for states and state columns.</summary>
internal static partial class StateWords
{
    private const int _mostWords = 3;

    private static readonly HashSet<string> _up = Set(
        "up ok okay online on available healthy running reachable operational alive ready connected passing pass passed success "
        + "successful green normal good streaming verfügbar erreichbar disponible");

    private static readonly HashSet<string> _down = Set(
        "down offline off unavailable unhealthy unreachable disconnected dead lost loss notready red failing stopped crashed timeout "
        + "ausgefallen ausfall gestört indisponible");

    /// <summary>In a series these mean down. A list of outages may have them as causes or severities.</summary>
    private static readonly HashSet<string> _fault = Set(
        "critical fail failed failure fault outage downtime incident problem error alert alerting alarm firing triggered");

    private static readonly HashSet<string> _begin = Set("start started begin began open opened raised");
    private static readonly HashSet<string> _end = Set("end ended stop close closed");
    private static readonly HashSet<string> _over = Set("resolved recovered recovery restored cleared fixed behoben");

    private static readonly HashSet<string> _stages = Set(
        "investigating identified monitoring update updated scheduled progress completed verifying postmortem acknowledged mitigated new "
        + "open closed done active ongoing pending minor major high medium low info planned unplanned");

    /// <summary>A host in such a state may still replicate, or not.</summary>
    private static readonly HashSet<string> _reduced = Set("degraded impaired partial slow warning warn");

    /// <summary>Names of columns in which 1 and true mean up.</summary>
    public static string[] UpNames { get; } =
        ["up", "online", "available", "alive", "healthy", "ok", "success", "reachable", "connected", "ready"];

    /// <summary>Names of columns in which 1 and true mean down.</summary>
    public static string[] DownNames { get; } =
        ["down", "offline", "unavailable", "unreachable", "unhealthy", "failed", "outage", "firing"];

    public static string[] Names { get; } = ["status", "state", "health", "zustand", "état", "statut", "estado"];

    /// <summary>Column names that mean a state in a series, but could mean anything elsewhere.</summary>
    public static string[] LooseNames { get; } = ["event", "ereignis", "result", "value", "type", "action"];

    /// <summary>Names of columns that are empty while all is well.</summary>
    public static string[] ErrorNames { get; } = ["error", "errors", "err", "errno", "exception", "failure", "fault", "problem", "fehler"];

    /// <summary>Column names for the state before an event.</summary>
    public static string[] EarlierNames { get; } = ["previous", "prev", "old", "before", "from"];

    /// <summary>Column names that never mean a state.</summary>
    public static string[] OtherNames { get; } = ["count", "total", "num", "number", "metric", "series", "label", "job"];

    /// <summary>Reads a state such as Down, NodeNotReady, fault_start, or HTTP's 503.</summary>
    public static StateWord Of(string cell)
    {
        if (cell is "200" or "204" or "500" or "502" or "503" or "504")
        {
            return cell[0] == '2' ? StateWord.Up : StateWord.Down;
        }

        var words = LogTable.Words(cell);
        var preposition = Preposition().Match(cell).Value.ToLowerInvariant();
        bool Has(HashSet<string> set) => words.Exists(word => word != preposition && set.Contains(word));
        var isTrouble = Has(_fault) || Has(_down);
        return words switch
        {
            _ when words.Count is 0 or > _mostWords || cell.Contains('{', StringComparison.Ordinal) => StateWord.Unknown,
            _ when words.Exists(word => word is "not" or "nicht") => Has(_up) ? StateWord.Down : StateWord.Unknown,
            _ when Has(_over) || (isTrouble && Has(_end)) => StateWord.Closed,
            _ when isTrouble && Has(_begin) => StateWord.Opened,
            _ when Has(_down) => Has(_up) ? StateWord.Unknown : StateWord.Down,
            _ when words.Exists(word => word is "firing" or "triggered" or "problem") => StateWord.Opened,
            _ when Has(_fault) => StateWord.Down,
            _ when Has(_up) => StateWord.Up,
            _ when Has(_stages) => StateWord.Stage,
            _ => StateWord.Unknown,
        };
    }

    /// <summary>Whether a word says that a host is up or down.</summary>
    public static bool IsState(string cell) => Of(cell) is not (StateWord.Unknown or StateWord.Stage);

    public static bool IsReduced(string cell) => Of(cell) == StateWord.Unknown && LogTable.Words(cell).Exists(_reduced.Contains);

    /// <summary>Whether a word may be about the logger itself, and is no usual result of a check.</summary>
    public static bool MayBeMarker(string cell) => LogTable.Words(cell).Contains("stopped") || !(IsState(cell) || IsBit(cell));

    /// <summary>Whether a word proves that its column has states. "Critical" may be a severity.</summary>
    public static bool IsPlainlyDown(string cell) => LogTable.Words(Preposition().Replace(cell, "")).Exists(_down.Contains);

    /// <summary>True for 1, true and yes; false for 0, false and no; otherwise null.</summary>
    public static bool? BitOf(string cell) => cell.ToUpperInvariant() switch
    {
        "TRUE" or "T" or "YES" or "Y" or "WAHR" or "JA" => true,
        "FALSE" or "F" or "NO" or "N" or "FALSCH" or "NEIN" => false,
        _ => CellText.NumberOf(cell) switch { 1 => true, 0 => false, _ => null },
    };

    public static bool IsBit(string cell) => BitOf(cell) is not null;

    private static HashSet<string> Set(string words) => [.. words.Split(' ')];

    /// <summary>In "on-site", "on battery" and "off peak", the first word is no state. In "off for repair", it is one.</summary>
    [GeneratedRegex(
        @"(?<!\b(powered|switched|turned|shut|back) )\b(on|off)(?=[ -](?!(line|again|for|by|since|after|until|due)\b)\p{L})",
        RegexOptions.IgnoreCase)]
    private static partial Regex Preposition();
}
