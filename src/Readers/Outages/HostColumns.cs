namespace WalSweep.Readers;

/// <summary>
/// Finds the columns that identify hosts, and numbers the hosts. Without such a column, services or incidents stand in for hosts. The
/// rows of a host may have several sources: one for each check, or for each value in a column of unknown meaning.
/// </summary>
internal sealed class HostColumns
{
    private static readonly string[] _hostWords =
        ["host", "hostname", "node", "nodename", "server", "instance", "machine", "device", "replica", "standby", "pod", "vm", "ip",
         "address", "target", "url", "endpoint", "fqdn", "rechner", "knoten", "gerät", "serveur", "hôte", "servidor"];

    private static readonly string[] _serviceWords =
        ["service", "monitor", "component", "check", "sensor", "job", "series", "metric", "alertname", "system", "app", "application",
            "dienst"];

    private static readonly string[] _groupWords = ["cluster", "namespace", "env", "environment", "vendor", "provider", "rack"];

    /// <summary>In a series, these may say where the check came from.</summary>
    private static readonly string[] _placeWords = ["region", "dc", "datacenter", "site", "location"];

    /// <summary>These may tell apart the replicas on one host.</summary>
    private static readonly string[] _processWords =
        ["port", "slot", "shard", "db", "database", "datname", "process", "container", "member"];

    private static readonly string[] _incidentWords = ["incident", "ticket", "outage", "alert", "problem", "issue", "vorfall", "störung"];

    /// <summary>Columns that only describe an outage.</summary>
    private static readonly string[] _commentWords =
        ["severity", "impact", "priority", "message", "msg", "note", "notes", "comment", "reason", "cause"];

    /// <summary>Columns that differ between the rows of one outage, and so say nothing about its host.</summary>
    private static readonly string[] _remarkWords =
        [.. _commentWords, "status", "state", "stage", "phase", "level", "description", "desc", "details", "update", "type", "kind",
         "class", "count", "error", "output", "version", "event", "time", "date", "interval", "period", "duration", "text", "summary",
         "body", "author", "user", "result", "code", "latency"];

    private readonly LogTable _table;
    private readonly Numbering _hosts, _known, _sources, _replicas;
    private readonly List<int> _replicaOfHost = [];
    private readonly int[] _free, _unused, _nearlyAlwaysFilled, _services, _unclear = [];

    /// <summary>Ignores the <paramref name="used"/> columns. The ID of a period may name an incident; that of an event cannot.</summary>
    public HostColumns(LogTable table, IReadOnlyCollection<int> used, bool arePeriods = false)
    {
        _table = table;

        // Columns such as up{instance="a"} and up{instance="b"} have states, not names.
        var metrics = used.Where(column => column >= 0).Select(column => table.NameOf(column).Split('{')[0]).ToHashSet();
        var others = table.AllColumns.Except(used).Where(column => !metrics.Contains(table.NameOf(column).Split('{')[0])).ToList();
        _free = [.. others.Where(column => !table.IsNamed(column, _remarkWords))];

        // The stages of one period differ in their remarks. Among checks, even a "type" or a "version" may tell two series apart.
        _unused = arePeriods
            ? Array.FindAll(_free, column => !table.IsNamed(column, _incidentWords))
            : [.. others.Where(column => !table.IsNamed(column, _commentWords))];
        int[] Named(string[] words) => [.. _free.Where(column => table.IsNamed(column, words) && !HasTimes(column))];
        var (services, incidents) =
            (Named(_serviceWords), _incidentWords.Select(word => Named([word])).FirstOrDefault(found => found.Length > 0, []));

        // An incident's URL is that of its page.
        var hosts = Named(incidents.Length > 0 ? [.. _hostWords.Except(["url"])] : _hostWords);
        var (groups, places) = (Named(_groupWords), Named(_placeWords));
        if (arePeriods)
        {
            (groups, places) = ([.. groups.Union(places).Order()], []);
        }

        var processes = Named(_processWords).Where(column => !table.NameOf(column).Any(char.IsAsciiDigit) && !MayBeState(column));
        var given = table.Choice.Host;
        int[] standIns = [];
        if (given.Count > 0)
        {
            hosts = [.. given.Where(name => name != ColumnChoice.None).Select(name => table.Require(name, "host"))];
            (services, incidents) = given.Contains(ColumnChoice.None) ? ([], []) : (services, incidents);
        }
        else if (hosts.Length > 0)
        {
            // A URL that never recurs is probably that of an incident's page.
            standIns = Array.FindAll(hosts, column => table.IsNamed(column, ["url"]) && table.CountValues(column) == table.SampleCount);
            (hosts, _unclear) = ([.. hosts.Union(groups)], [.. places.Union(processes).Except(hosts)]);
        }
        else
        {
            hosts = [.. (services.Length > 0 ? services : incidents).Union(groups)];
            var ids =
                _free.Where(column => table.WordsOf(column) is ["id" or "key" or "uuid" or "nr" or "no" or "number" or "ref"]).ToArray();
            HasRowIds = arePeriods && services.Length + incidents.Length == 0 && ids.Length > 0;
            hosts = [.. hosts.Union(HasRowIds ? ids : [])];
            standIns = [.. hosts.Except(services).Except(groups)];
            var rest = _free.Intersect(table.Columns).Except(hosts).Except(arePeriods ? ids : [])
                .Where(column => !table.IsNamed(column, [.. _incidentWords, "url", "link"]));
            _unclear = [.. (services.Length > 0 ? places : rest.Where(MayNameHost)).Union(processes).Except(hosts)];
        }

        _services = [.. services.Except(hosts)];
        int[] known = [.. hosts.Union(arePeriods ? [] : services.Union(incidents))];
        (_hosts, _known, _sources) = (new(hosts, arePeriods), new(known, arePeriods), new([.. known.Union(_unclear)], arePeriods));

        // Row IDs keep all outages apart, so nobody is asked about a column of names. It still says which replica was down.
        var likelyHosts = _unclear.Where(column => HasRowIds && table.Repeats(column) && HasHostNames(column));
        _replicas = new([.. hosts.Except(standIns), .. likelyHosts], arePeriods);
        _nearlyAlwaysFilled =
            Array.FindAll(hosts, column => 4 * table.SampleOf(column).Count(cell => IsPlaceholder(cell)) < table.SampleCount);
    }

    public IEnumerable<int> Columns => _sources.Columns;

    /// <summary>The columns that tell hosts apart, in quotes; empty if there are none.</summary>
    public string Names => string.Join(" and ", _hosts.Columns.Select(_table.Quote));

    /// <summary>Whether only a bare ID distinguishes hosts. It may number rows rather than incidents.</summary>
    public bool HasRowIds { get; }

    /// <summary>Whether a column that might name the host varies within one presumed host.</summary>
    public bool IsUnclear => _unclear.Length > 0 && _sources.Count > _known.Count;

    /// <summary>Whether a row has a placeholder such as "--" where nearly all others have their host.</summary>
    public bool LacksHost(LogRows row) => _nearlyAlwaysFilled is [var first, ..] && IsPlaceholder(row[first])
        && Array.TrueForAll(_nearlyAlwaysFilled, column => IsPlaceholder(row[column]));

    public int HostOf(LogRows row)
    {
        var host = _hosts.Of(row);
        if (host == _replicaOfHost.Count)
        {
            _replicaOfHost.Add(_replicas.Of(row));
        }

        return host;
    }

    /// <inheritdoc cref="ObservedValues.ReplicaOf"/>
    public int ReplicaOf(int host) => _replicaOfHost[host];

    public int SourceOf(LogRows row)
    {
        if (_unclear.Length > 0)
        {
            _known.Of(row);
        }

        return _sources.Of(row);
    }

    /// <summary>The columns that identify nothing so far, but have a few names or whole numbers that repeat.</summary>
    public IEnumerable<int> Unused() => _unused.Except(Columns).Where(column => !HasTimes(column)
        && !MayBeState(column) && _table.Repeats(column) && !_table.HasMeasurements(column));

    /// <summary>The doubt of a reading in which a host is down while any of its services is.</summary>
    public Doubt[] DoubtsOnServices()
    {
        Alternative[] both = [ColumnOffers.Hosts(_table, _hosts.Columns), ColumnOffers.Hosts(_table, [.. _hosts.Columns, .. _services])];
        return _services.Length == 0 || _table.Choice.Host.Count > 0 ? [] : [Doubt.Ask(_table.HeaderLine, DoubtAbout(_services), both)];
    }

    /// <summary>The reading in which one more column tells hosts apart.</summary>
    private Alternative AlsoBy(int column) => ColumnOffers.Hosts(_table, [.. _hosts.Columns, column]);

    public Doubt Question() =>
        Question(_unclear.Where(column => _table.CountValues(column) > 1).ToArray() is [_, ..] some ? some : _unclear);

    /// <summary>Names such as db-1, or an ID beside its name, are hosts.</summary>
    public Doubt Question(IReadOnlyList<int> unclear)
    {
        var areHosts = (unclear is [var only] && HasHostNames(only)) || AreIdAndName(unclear);
        var each = unclear.Select(AlsoBy);
        return Doubt.Ask(_table.HeaderLine, DoubtAbout(unclear), areHosts ? each : each.Append(ColumnOffers.Hosts(_table, _hosts.Columns)));
    }

    /// <summary>The doubt of a reading without these columns. A last host of "none" says that no other column counts.</summary>
    public Doubt[] DoubtsOn(IReadOnlyList<int> unused)
    {
        string[] keys = [.. _hosts.Columns.Select(_table.KeyOf), ColumnChoice.None];
        var without = ColumnOffers.Hosts(_table, _hosts.Columns) with { Apply = choice => choice with { Host = keys } };
        var isSettled = unused.Count == 0 || _table.Choice.Host.Contains(ColumnChoice.None);
        return isSettled ? [] : [Doubt.Ask(_table.HeaderLine, DoubtAbout(unused), [without, .. unused.Select(AlsoBy)])];
    }

    /// <summary>Asks whether rows with different IDs are pieces of one outage.</summary>
    public Doubt QuestionOnIds() => Doubt.Ask(
        _table.HeaderLine, $"many rows begin where another ends, but differ in {Names}",
        _unclear.Select(one => new[] { one }).Append([]).Append(_hosts.Columns).Select(hosts => ColumnOffers.Hosts(_table, hosts)));

    private static bool IsPlaceholder(ReadOnlySpan<char> cell) => cell.Trim("-*#=_~.?").IsEmpty || CellText.IsMissing(cell);

    private string DoubtAbout(IEnumerable<int> columns) =>
        $"cannot tell whether column {string.Join(" or ", columns.Select(_table.Quote))} names the host";

    private bool HasHostNames(int column) => _table.Has(column, 1, cell => cell.Split('-') is [{ Length: > 1 }, [>= '0' and <= '9', ..]]);

    /// <summary>Two columns such as "box_id" and "box_name", whose values pair off and take turns.</summary>
    private bool AreIdAndName(IReadOnlyList<int> columns)
    {
        if (columns is not [var one, var other])
        {
            return false;
        }

        var hasId = columns.Any(column => _table.WordsOf(column) is [.., "id" or "code"]);
        var hasName = columns.Any(column => _table.WordsOf(column) is [_, .., "name"]);
        var shareNoun = _table.WordsOf(one).Take(1).SequenceEqual(_table.WordsOf(other).Take(1));
        if (!hasId && !(hasName && shareNoun))
        {
            return false;
        }

        var pairs = _table.SampleOf(one).Zip(_table.SampleOf(other)).Distinct().Count();
        return columns.All(column => _table.CountValues(column) == pairs && _table.TakesTurns(column));
    }

    private bool MayBeState(int column) => _table.IsNamed(column, [.. StateWords.UpNames, .. StateWords.DownNames]);

    private bool HasTimes(int column) => _table.TimeUnitOf(column) is not null
        || _table.Has(
            column, LogTable.Most, cell => !TimeText.IsNumber(cell) && CellText.KindOf(cell) is CellKind.Time or CellKind.Duration);

    /// <summary>Texts, and numbers that repeat under a name such as "box_id".</summary>
    private bool MayNameHost(int column) => _table.WordsOf(column) is [_, .., "id"]
        ? _table.CountValues(column) < _table.SampleCount
        : _table.MayHaveWords(column) && !_table.HasMeasurements(column) && _table.Has(
            column, 0.5, cell => CellText.IsAddress(cell) || (CellText.KindOf(cell) == CellKind.Text && !bool.TryParse(cell, out _)));

    /// <summary>Numbers distinct values from 0. With <paramref name="fillsDown"/>, empty cells repeat those above.</summary>
    private sealed class Numbering(int[] columns, bool fillsDown)
    {
        private readonly Dictionary<string, int>.AlternateLookup<ReadOnlySpan<char>> _numbers =
            new Dictionary<string, int>(StringComparer.OrdinalIgnoreCase).GetAlternateLookup<ReadOnlySpan<char>>();

        private readonly List<char> _key = [];
        private int _last = -1;

        public int[] Columns => columns;

        public int Count => _numbers.Dictionary.Count;

        public int Of(LogRows row)
        {
            _key.Clear();
            foreach (var column in columns)
            {
                _key.AddRange(row[column]);
                _key.Add('\n');
            }

            var key = CollectionsMarshal.AsSpan(_key);
            if (fillsDown && _last >= 0 && key.Length == columns.Length)
            {
                return _last;
            }

            if (!_numbers.TryGetValue(key, out _last))
            {
                LogReader.RequireRoom(Count + 1);
                _last = Count;
                _numbers[key] = _last;
            }

            return _last;
        }
    }
}
