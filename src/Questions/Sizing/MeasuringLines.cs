namespace WalSweep.Questions.Sizing;

/// <summary>Shell commands that measure a server's log. If a reading is missing, they fail and print no rate.</summary>
internal static class MeasuringLines
{
    private const string _fail = """{print "No rate measured." > "/dev/stderr"; exit 1}""";

    public const string PositionsFile = "wal-positions.csv";

    public const string GaleraReading =
        "mariadb -Ne \"show global status where variable_name in ('wsrep_replicated_bytes', 'wsrep_received_bytes')\"";

    public const string Galera =
        "for s in 60 0; do " + GaleraReading + " && sleep $s || break; done "
        + "| awk '{r+=(NR>2 ? $2 : -$2)} END {if (NR<4 || r<0) " + _fail + " printf \"%.0fB/s\\n\", r/60}'";

    /// <summary>
    /// Records the WAL position every second, in PowerShell too. No single rate would suit every outage: the WAL grows fastest just after
    /// a checkpoint, and archive_timeout makes it jump. Each reading is its own statement, because a long one would hold back vacuum.
    /// </summary>
    public static string Postgres(int outageS) =>
        "echo \"select 'time,lsn'; "
        + "select 'select extract(epoch from clock_timestamp()) || '','' || pg_current_wal_lsn() from pg_sleep(1)' "
        + FormattableString.Invariant($"from generate_series(0, {outageS} + 2 * ")
        + "(select max(setting::int) from pg_settings where name in ('checkpoint_timeout', 'archive_timeout'))) \\gexec\" "
        + $"| psql -XAt -v ON_ERROR_STOP=1 -o {PositionsFile}";

    /// <summary>Without -e, the client takes a refused login for an answer.</summary>
    public static string Redis(string client) =>
        $"for s in 60 0; do {client} -e info replication && sleep $s || break; done "
        + "| awk -F: '/^master_repl_offset/ {r=$2-r; n++} END {if (n<2 || r<0) " + _fail + " printf \"%.0fB/s\\n\", r/60}'";
}

/// <summary>The <see cref="MeasuringLines"/> for PowerShell. Each throws and prints no rate if a reading is missing.</summary>
internal static class PowerShellLines
{
    private const string _fail = "{throw 'No rate measured.'}";
    private const string _wait = "if ($LASTEXITCODE) {break}; Start-Sleep $s";

    public const string Galera =
        "$b=@(@(foreach ($s in 60,0) {" + MeasuringLines.GaleraReading + "; " + _wait + "}) | % {[long](-split $_)[1]}); "
        + "$r=$b[2]+$b[3]-$b[0]-$b[1]; if ($b.Count -lt 4 -or $r -lt 0) " + _fail + "; '{0:0}B/s' -f ($r/60)";

    public static string Redis(string client) =>
        "$b=@(@(foreach ($s in 60,0) {" + client + " -e info replication; " + _wait + "}) -match '^master_repl_offset' "
        + "| % {[long]$_.Split(':')[1]}); $r=$b[1]-$b[0]; if ($b.Count -lt 2 -or $r -lt 0) " + _fail + "; '{0:0}B/s' -f ($r/60)";
}
