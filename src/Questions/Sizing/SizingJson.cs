using System.Text.Json;
using System.Text.Json.Nodes;

namespace WalSweep.Questions.Sizing;

/// <summary>Sizes as JSON: exact bytes, or null where no retention helps.</summary>
internal static class SizingJson
{
    private static readonly JsonSerializerOptions _indented = new() { WriteIndented = true, NewLine = "\n" };

    public static JsonObject Of(
        IReadOnlyList<RetentionCurve> curves, IReadOnlyList<double> shares, double? todayBytes, Func<RetentionCurve, double> shareToday,
        bool areDrawn) => new()
        {
            ["outages"] = curves[0].Sizes.Count,
            ["versions"] = new JsonArray([.. curves.Select(curve => Version(curve, shares, todayBytes, shareToday, areDrawn))]),
        };

    public static string Text(JsonObject json) => json.ToJsonString(_indented);

    /// <summary>Adds the advice for a cluster. For a real server, sizes are rounded as its setting is.</summary>
    public static void AddAdvice(JsonObject json, ClusterAdvice advice, SizedOutage? deciding)
    {
        var (system, history) = (advice.System, advice.Trials.Cluster.History);
        var bytes = deciding is { } some ? system?.SizeToPaste(some.Bytes) ?? some.Bytes : double.PositiveInfinity;
        foreach (var place in new[] { json, json["versions"]?[0]!["sizes"]![0] }.OfType<JsonObject>())
        {
            place["retention_bytes"] = Bytes(bytes);
            if (system is not null)
            {
                place["setting"] = deciding is null ? null : Setting(system.Setting, system.ValueFor(bytes));
            }
        }

        if (deciding is { } outage)
        {
            json["catchup_s"] = outage.CatchUpS;
            json["other_settings"] = new JsonArray([.. advice.SettingsFor(outage).Select(setting => Setting(setting.Name, setting.Value))]);
            if (advice.Trials.SizesDevice)
            {
                json["blocked_s"] = outage.HeldBackS;
            }

            if (advice.Unit.InJson is var (key, bytesEach))
            {
                json[key] = Math.Ceiling(bytes / bytesEach);
            }

            json.SetIfKnown("deciding_start", history?.TimeAt(outage.StartS));
        }
    }

    /// <summary>Adds the needs of a copy and of a real server, the disk, and a summary of the history, if present.</summary>
    public static void AddCluster(JsonObject json, ClusterAnswer answer)
    {
        var advice = answer.Advice;
        json["replay_bytes_per_s"] = advice.Trials.ReplayBytesPerS;
        if (advice.Trials.SizesDevice)
        {
            json["sizes_are"] = VolumeParameters.WalCapacityBytes.Key;
            var copiesAfter = advice.Obstacles.CopiesAfter;
            json["copies_after_s"] = copiesAfter?.OutageS;
            json["copies_only_with_replica_in_sync"] = copiesAfter?.NeedsReplicaInSync;
        }

        if (advice.Copy is { } copy)
        {
            json["copy"] = Copy(answer, copy.Bytes, copy.TimeS);
        }

        json.SetIfKnown("finding", answer.Finding is { } finding ? Spelling.Of(finding) : null);
        json.SetIfKnown("action", (answer.ForSystem?.SafeAction ?? answer.Decision?.Action) is { } action ? Spelling.Of(action) : null);
        if (answer.ForSystem is { } forSystem)
        {
            AddSystem(json, forSystem, advice.NewStandbyBytes);
            if (answer.HasTwoCases)
            {
                json["cases"] = new JsonObject
                {
                    [advice.System!.Setting] = Case(answer.Decision?.Action ?? SizeAction.Keep, forSystem.LinesOf(forSystem.Change)),
                    [advice.System.SlotSetting!] = Case(answer.Slots!.Decision.Action, forSystem.LinesOf(answer.Slots.Change)),
                };
            }
        }

        if (answer.Disk is { } disk)
        {
            var fits = disk.Fits(answer.Decision, answer.ForSystem?.LargerStandbyBytes);
            fits &= answer.ForSystem?.MayNotFit != true && answer.Copy?.ExceedsDisk != true;
            json["disk"] = new JsonObject { ["free_bytes"] = disk.FreeBytes, ["fills_in_s"] = disk.FillsInS, ["fits"] = fits };
            if (disk.MaxWal.Bytes > 0)
            {
                json["disk"]!["max_wal_size_bytes"] = disk.MaxWal.Bytes;
            }
        }

        if (advice.Trials.Cluster.History is { } history)
        {
            json["writes"] = new JsonObject
            {
                ["span_s"] = history.SpanS,
                ["mean_bytes_per_s"] = history.MeanPerS,
                ["peak_bytes_per_s"] = history.Peak.BytesPerS,
            };
        }
    }

    private static JsonObject Copy(ClusterAnswer answer, double bytes, double timeS)
    {
        var json = new JsonObject { ["wal_bytes"] = Bytes(bytes), ["time_s"] = timeS };
        if (answer.Advice.Unit.CountsEntries)
        {
            json["wal_entries"] = Math.Ceiling(bytes / answer.Advice.Trials.Parameters.EntryBytes);
        }

        json.SetIfKnown("retention_bytes", answer.Copy?.RetentionBytes is { } needed ? Bytes(needed) : null);
        json.SetIfKnown("link_bytes_per_s", answer.Copy?.LinkBytesPerS);
        json.SetIfKnown("recovery_s", answer.Faster?.RecoveryS);
        return json;
    }

    private static void AddSystem(JsonObject json, SystemAdvice advice, double? newStandbyBytes)
    {
        json["lines"] = Lines(advice.SafeLines);
        json["already_enough"] = advice.IsAlreadyEnough;
        json.SetIfKnown("slot_setting", advice.SlotSetting is var (slot, limit) ? Setting(slot, limit) : null);
        json.SetIfKnown("patroni_setting", advice.MemberSlotsTtl is { } ttl ? Setting(ttl.Name, ttl.Value) : null);
        json.SetIfKnown("raise_maxmemory_bytes", advice.MoreMemoryBytes);
        if (newStandbyBytes is { } needed)
        {
            json["copy"]!["retention_bytes"] = Bytes(needed);
        }
    }

    /// <summary>Without a value, the key is left out instead of being null.</summary>
    private static void SetIfKnown(this JsonObject json, string key, JsonNode? value)
    {
        if (value is not null)
        {
            json[key] = value;
        }
    }

    private static JsonObject Case(SizeAction action, string[] lines) =>
        new() { ["action"] = Spelling.Of(action), ["lines"] = Lines(lines) };

    private static JsonArray Lines(IEnumerable<string> lines) => new([.. lines.Select(line => JsonValue.Create(line))]);

    public static JsonObject Setting(string name, string value) => new() { ["name"] = name, ["value"] = value };

    private static JsonObject Version(
        RetentionCurve curve, IReadOnlyList<double> shares, double? todayBytes, Func<RetentionCurve, double> shareToday, bool areDrawn)
    {
        var json = new JsonObject
        {
            ["protocol"] = curve.Version.Name,
            ["most_share"] = curve.MostShare,
            ["sizes"] = new JsonArray([.. shares.Select(share => Size(curve, share, areDrawn))]),
            ["obstacles"] = new JsonObject(
                curve.Obstacles.Select(obstacle => KeyValuePair.Create(Spelling.Of(obstacle.Key), (JsonNode?)obstacle.Value))),
        };
        if (curve.SizesDevice)
        {
            json["sizes_are"] = VolumeParameters.WalCapacityBytes.Key;
        }

        if (curve.TooLong > 0)
        {
            json["obstacles"]!["too_long"] = curve.TooLong;
        }

        if (todayBytes is { } today)
        {
            json["today"] = new JsonObject { ["retention_bytes"] = today, ["share"] = shareToday(curve) };
        }

        return json;
    }

    private static JsonObject Size(RetentionCurve curve, double share, bool areDrawn)
    {
        var json = new JsonObject { ["share"] = share, ["retention_bytes"] = Bytes(curve.SizeFor(share)) };
        if (areDrawn)
        {
            var interval = curve.IntervalFor(share);
            (json["low"], json["high"]) = (Bytes(interval.Low), Bytes(interval.High));
        }

        return json;
    }

    private static JsonValue? Bytes(double bytes) => double.IsPositiveInfinity(bytes) ? null : JsonValue.Create(Math.Ceiling(bytes));
}
