using System.Text.Json.Nodes;
using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Rows;

namespace WalSweep.Sweep.Replay;

/// <summary>
/// A JSON Lines trace (docs/trace.md). Numbers use the shortest round-trip form; unknown, unlimited and never are null.
/// </summary>
internal static class JsonTrace
{
    /// <summary>The first line of a trial.</summary>
    public static string Trial(ReplaySource source, ProtocolVersion protocol)
    {
        var (parameters, (key, name)) = (source.ParametersOf(protocol), source.Identity);
        return Line("trial", new JsonObject
        {
            [key] = name,
            ["title"] = source.Title,
            ["protocol"] = protocol.Name,
            ["model_version"] = Simulation.ModelVersion,
            ["replicas"] = parameters.Replicas,
            ["durability"] = Spelling.Of(parameters.Durability),
            ["entry_bytes"] = Number(parameters.EntryBytes),
            ["horizon_s"] = Number(parameters.HorizonS),
        });
    }

    /// <summary>An event's lines: the event with the resulting state, then its consequences in order.</summary>
    public static List<string> Lines(TraceEvent one)
    {
        FaultKind? fault = one.Kind == EventKind.Fault ? one.Fault.Kind : null;
        var line = new JsonObject
        {
            ["time_s"] = Number(one.After.TimeS),
            ["event"] = one.Name,
            ["node"] = one.Node < 0 ? null : one.Node,
            ["is_fault"] = fault is not null,
            ["extra_latency_s"] = fault is FaultKind.SpikeStart ? Number(one.Fault.Value) : null,
            ["rate_per_s"] = fault is FaultKind.WriteRate or FaultKind.CatchupRate or FaultKind.RebuildRate or FaultKind.SlowStart
                ? Number(one.Fault.Value)
                : null,
        };
        return [Line("event", line, one.After), .. one.Steps.Select(step => Line(one.After.TimeS, step))];
    }

    /// <summary>The line with the trial's final state.</summary>
    public static string End(TraceState end) => Line("end", new JsonObject { ["time_s"] = Number(end.TimeS) }, end);

    /// <summary>The line with these columns of the outcome row.</summary>
    public static string Row(TrialRow row, IReadOnlyList<RowColumn> columns) =>
        Line("row", new JsonObject
        {
            ["columns"] = new JsonObject(columns.Select(column => KeyValuePair.Create(column.Name, Value(row, column)))),
        });

    /// <summary>A trial's last line: the comparison with any stored row.</summary>
    public static string Comparison(StoredVerdict verdict, TrialRow replayed, TrialRow? stored) => Line("comparison", new JsonObject
    {
        ["stored"] = Spelling.Of(verdict),
        ["differences"] = List(stored is null ? [] : replayed.DifferencesFrom(stored), column => new JsonObject
        {
            ["column"] = column.Name,
            ["stored"] = Value(stored!, column),
            ["replayed"] = Value(replayed, column),
        }),
    });

    private static string Line(double timeS, TraceStep step)
    {
        var line = new JsonObject { ["time_s"] = Number(timeS), ["node"] = step.Node };
        switch (step)
        {
            case TraceTransition change:
                line["from"] = Spelling.Of(change.From);
                line["to"] = Spelling.Of(change.To);
                line["cause"] = Spelling.Of(change.Cause);
                return Line("transition", line);
            case TraceFinding finding:
                line["cause"] = Spelling.Of(finding.Cause);
                return Line("finding", line);
            case TraceTruncation truncation:
                line["dropped_entries"] = Value(Fact.OfEntries("dropped_entries", truncation.DroppedEntries));
                return Line("truncation", line);
            case PolicyDecision decision:
                line["hook"] = decision.Hook;
                line["verdict"] = decision.Verdict;
                line["cause"] = decision.Cause is { } cause ? Spelling.Of(cause) : null;
                if (decision.Limit is { } limit)
                {
                    line[limit.Name] = Value(limit);
                }

                line["facts"] = Facts(decision.Facts);
                line["reports"] = List(decision.Reports, Facts);
                return Line("decision", line);
            default:
                throw new ArgumentOutOfRangeException(nameof(step));
        }
    }

    private static string Line(string kind, JsonObject members, TraceState state)
    {
        members["primary"] = state.Primary.Node;
        members["term"] = state.Primary.Term;
        members["epoch"] = state.Primary.Epoch;
        members["serving"] = state.Primary.IsServing;
        members["fenced"] = state.Primary.IsFenced;
        members["head_entries"] = Number(state.HeadEntries);
        members["tail_entries"] = Number(state.TailEntries);
        members["committed_lsn"] = Number(state.CommittedLsn);
        members["offered_per_s"] = Number(state.OfferedPerS);
        members["admitted_per_s"] = Number(state.AdmittedPerS);
        members["writes_blocked"] = state.IsBlocked;
        members["wal_full"] = state.IsFull;
        if (state.IsPaced is { } isPaced)
        {
            members["writes_paced"] = isPaced;
        }

        members["nodes"] = List(state.Nodes, Node);
        return Line(kind, members);
    }

    private static JsonObject Node(TraceNode node) => new()
    {
        ["node"] = node.Node,
        ["state"] = Spelling.Of(node.State),
        ["stage"] = Spelling.Of(node.Stage),
        ["live"] = node.IsLive,
        ["position_entries"] = Number(node.PositionEntries),
        ["position_per_s"] = Number(node.RatePerS),
        ["pinned"] = node.IsPinned,
        ["stale_primary"] = node.Stale is not null,
        ["stale_epoch"] = Number(node.Stale?.Epoch),
        ["stale_committed_lsn"] = Number(node.Stale?.CommittedLsn),
        ["stale_limit_entries"] = Number(node.Stale?.LimitEntries),
        ["log"] = List(node.Log.Stretches, stretch => new JsonObject
        {
            ["term"] = stretch.Term,
            ["epoch"] = stretch.Epoch,
            ["last_lsn"] = Number(stretch.LastLsn),
        }),
    };

    private static JsonObject Facts(IReadOnlyList<Fact> facts) => new(facts.Select(fact => KeyValuePair.Create(fact.Name, Value(fact))));

    private static JsonNode? Value(Fact fact) => fact.Number is { } number ? Number(number) : fact.Flag is { } flag ? flag : fact.Word;

    private static JsonNode? Value(TrialRow row, RowColumn column)
    {
        double value = row[column];
        return double.IsNaN(value) ? null : column.Type switch
        {
            ColumnType.Enumeration => row.Text(column),
            ColumnType.Boolean => value != 0,
            _ => Number(value),
        };
    }

    private static JsonNode? Number(double? value) => value is { } number && double.IsFinite(number) ? number : null;

    private static JsonArray List<T>(IEnumerable<T> items, Func<T, JsonObject> write) => new([.. items.Select(write)]);

    private static string Line(string kind, JsonObject members)
    {
        members.Insert(0, "line", kind);
        return members.ToJsonString();
    }
}

/// <summary>How a replayed row compares with the stored one.</summary>
internal enum StoredVerdict : byte
{
    /// <summary>The scenario comes from a config or script, so nothing is stored.</summary>
    Nowhere,

    /// <summary>The results folder has no row for the trial.</summary>
    Absent,

    /// <summary>Every bit is equal.</summary>
    Equal,

    /// <summary>A column differs.</summary>
    Different,

    /// <summary>A column differs, but the stored row is from another model version, or from before a correction.</summary>
    OtherModel,
}
