using System.Text.RegularExpressions;

namespace WalSweep.Tests.Questions.Sizing;

/// <summary>
/// A random question for <c>size</c>. Each sentence of the answer is tried with the engine alone, and an unknown sentence is a failure.
/// </summary>
internal sealed class PrintedClaims
{
    private const double _ample = 1L << 46, _none = double.PositiveInfinity;

    private readonly ProtocolVersion _version;
    private readonly string _options;
    private readonly double _outageS, _reconnectS, _todayBytes, _todayS = 300;
    private readonly bool _isServer;
    private readonly ScenarioParameters _asked;

    /// <summary>The cluster with the change that the current line advises.</summary>
    private ScenarioParameters _cluster;

    /// <summary>The line that names the other settings for the current sentence.</summary>
    private string _details = "";
    private double _advisedBytes, _copyBytes;

    public PrintedClaims(Random random)
    {
        long Between(double least, double most) => (long)(least * Math.Pow(most / least, random.NextDouble()));
        string[] names = ["v1", "v1_5", "v1_5", "v2", "v2", "v2", "v2_1", "v2_2", "v2_3", "v2_amended", "postgres", "galera"];
        var name = names[random.Next(names.Length)];
        _isServer = name[0] != 'v';
        (_version, _reconnectS) = _isServer ? (ProtocolVersion.V15, name == "postgres" ? 5 : 6) : (SizeValues.Version(name).Base, 1);
        var (writes, volume, copyRate, keptS) = (Between(200, 3e4), Between(1e9, 3e11), Between(2e7, 5e8), Between(20, 2e4));
        (double Least, double Most)[] percents = [(15, 99), (101, 106), (106, 150), (150, 900), (150, 900)];
        var percent = percents[random.Next(percents.Length)];
        var replay = writes * Between(percent.Least, percent.Most) / 100;
        var unit = random.Next(_isServer ? 2 : 4);
        (_outageS, _todayBytes) = (Between(10, 2e4), unit == 0 ? 0 : keptS * writes * 4096);
        _todayS = unit == 3 ? keptS : _todayS;
        string[] kept = ["", $"{(name == "postgres" ? "wal_keep_size=" : "")}{_todayBytes}B", $"{keptS * writes}entries", $"{keptS}s"];
        _options = (_isServer ? $"--system {name}" : $"--protocol {name} --volume {volume}B --rebuild-rate {copyRate}B/s")
            + $" --write-rate {writes * 4096}B/s --catchup-rate {replay * 4096}B/s --outage {_outageS}s"
            + (unit == 0 ? "" : $" --retention {kept[unit]}");
        _asked = ScenarioParameters.For([], defaults => defaults with
        {
            Replicas = 1,
            Durability = Durability.BestEffort,
            WriteRatePerS = writes,
            CatchupRatePerS = replay,
            VolumeBytes = volume,
            RebuildRateBytesPerS = copyRate,
            CheckpointWindowBytes = _isServer || unit > 1 ? 4096 : 4 << 20,
            ReconnectIntervalS = 1e-3,
            RetentionTimeS = _none,
            ReservationTtlS = _none,
            RebuildReservationBytes = _none,
            WalCapacityBytes = 2 * _ample,
            HorizonS = 3e8,
        });
    }

    public HashSet<string> Matched { get; } = [];

    public IEnumerable<string> Patterns => Claims.Select(claim => claim.Pattern);

    private bool SizesDevice => _version.Retention == RetentionRule.ReservationsFromBreak;

    /// <summary>In a pattern, # stands for a number with its unit.</summary>
    private (string Pattern, Func<string[], bool> Holds)[] Claims =>
    [
        ("(?:to|hold|Keep|Only|alone,(?: a WAL device of)?) # (?:of WAL )?(?:is needed |is enough )?to avoid", said =>
            IsLeastSize(Bytes(said[0]))),
        ("^To avoid the rebuild anyway, keep #", said => IsLeastSize(Bytes(said[0]))),
        ("^After an outage .* back in # instead of #", said =>
            IsBackByCopy(Number(said[0])) && IsNear(Run(_cluster).WorstRecoveryS, Number(said[1]))),
        ("^So keep the retention as it is", _ => IsFasterThanReplay(_todayBytes)),
        ("(?:^So keep only|retention only to|rebuild, lower the retention to) #", said => IsFasterThanReplay(Bytes(said[0]))),
        ("(?:device must hold|A rebuild needs) # (?:for that|on the WAL device)", said => IsCopiedOnDevice(Bytes(said[0]))),
        ("alone, today's", _ => CatchesUp(Advised(), _todayBytes, _outageS)),
        ("^Then (?:a WAL device of )?# (?:of WAL )?is enough", said => IsLeastSize(Bytes(said[0]))),
        ("^Keep .* as it is", _ => CatchesUp(Advised(), _todayBytes > 0 ? _todayBytes : 128 << 20, _outageS)),
        ("^Raise (?!max_rounds).* from", _ => _isServer || !CatchesUp(_cluster, _todayBytes, _outageS)),
        ("^The catch-up takes #", said => IsNear(Run(_cluster).WorstRecoveryS, Number(said[0]))),
        ("write stall of #", said => IsNear(Run(_cluster).BlockedS, Number(said[0]))),
        ("set retention_time to #", said => Number(said[0]) > _todayS),
        ("wal_capacity_bytes to #", said => Bytes(said[0]) > _advisedBytes),
        ("covers an outage of up to #", said => IsLongest(_cluster, _todayBytes, Number(said[0]))),
        (@"up to # if \w+ is at least #", said =>
            CatchesUp(_cluster with { RetentionTimeS = Number(said[1]), ReservationTtlS = Number(said[1]) }, _todayBytes, Number(said[0]))),
        ("^More WAL does not help|^It never catches up|^Slowing writes", _ => !CatchesUp(_cluster, _ample, _outageS)),
        ("^V1 rebuilds", _ => Run(_cluster).Rebuilds > 0),
        ("it rebuilds|a rebuild follows", _ => Run(_cluster) is { Ended: Ending.Completed, Rebuilds: > 0 }),
        ("never recovers", _ => Run(_cluster).Ended != Ending.Completed),
        ("^A rebuild fails too", _ => Run(_cluster).Rebuilds > 0),
        ("more rounds than max_rounds", _ => CatchesUp(_cluster with { MaxRounds = _none }, _ample, _outageS)),
        ("outage of more than #", said => IsLongest(_cluster, _ample, Number(said[0]))),
        ("more than #.* that to be faster", said => ChoosesCopy(_cluster, 1.02 * Number(said[0]))),
        ("in sync and the outage exceeds #", said => IsLongest(_cluster with { Replicas = 2 }, _ample, Number(said[0]))
            && ChoosesCopy(_cluster with { Replicas = 2 }, 1.02 * Number(said[0])) && CatchesUp(_cluster, _ample, 2 * Number(said[0]))),
        ("^For outages of up to #, (?:a WAL device of )?#", said => CatchesUp(_cluster, Bytes(said[1]), Number(said[0]))),
        ("^Raise max_rounds from 256 to #", said => Change(_cluster with { MaxRounds = Number(said[0]) })
            && _cluster with { MaxRounds = Math.Floor(0.99 * Number(said[0])) } is var fewer
            && !(CatchesUp(fewer, _ample, _outageS) && IsCopied(fewer))),
        ("has to reach #/s$", said => Change(_cluster with { CatchupRatePerS = Bytes(said[0]) / 4096 })
            && !CatchesUp(_cluster with { CatchupRatePerS = 0.97 * _cluster.CatchupRatePerS }, _ample, _outageS)),
        ("^Copying the volume takes # and needs #", said => IsCopy(Number(said[0]), Bytes(said[1]))),
        ("^The WAL device must hold that", _ => IsCopied(_cluster)),
        ("^Even with|cannot keep up", _ => Copy(_cluster, _ample) is not { Ended: Ending.Completed, BlockedS: 0 }),
        ("^With less room", _ => IsCopied(_cluster) && Copy(_cluster, 0.9 * _copyBytes) is not { Ended: Ending.Completed, BlockedS: 0 }),
        ("the link must carry #/s", said => IsCopyOnLink(Bytes(said[0]))),
        ("held copy .* never catch up", _ => !IsCopied(_cluster with { RebuildTail = RebuildTail.Held })),
        ("held copy .* need # on the WAL device", said => IsCopied(Held(Bytes(said[0]))) && !IsCopied(Held(0.85 * Bytes(said[0])))),
        (@"^Copying the volume takes #\.?$", said => IsCopy(Number(said[0]), Number(said[0]) * _asked.WriteRatePerS * 4096)),
        ("(?:^A rebuild needs(?=.* of WAL)|during the copy, keep) #", said =>
            IsCopied(_cluster with { RebuildTail = RebuildTail.Rolling }, Bytes(said[0]))
            && Copy(_cluster with { RebuildTail = RebuildTail.Rolling }, 0.98 * Bytes(said[0])).Rebuilds > 1),

        // These state no outcome of their own. The other settings are tried together with the size.
        ("^(Also set|The checkpoint|All later|If yours|Check that pg_wal|Under Patroni|wal_keep_size =|gcache)|not go below", _ => true),
        ("^(Put that|Galera reads|Then restart|Each needs|A rebuild at|The replica replays)", _ => true),
        ("^With less, a system|must be larger still|reserves that beyond", _ => true),
    ];

    /// <summary>The sentences that do not hold; null if all do.</summary>
    public string? Check()
    {
        const string Quantity = @"(\d+(?:[.,]\d+)*(?: ?(?:entries|[kKMGT]i?B?|B|ms|min|s|h|d)\b)?)";
        var lines = SizeCalls.Lines(_options).TakeWhile(line => !Regex.IsMatch(line, "^($|Assumed|No size helps)")).ToList();
        var details = lines.Find(line => line.Contains("catch-up takes", StringComparison.Ordinal)) ?? "";
        var wrong = new List<string>();
        foreach (var line in lines)
        {
            (_cluster, _details) = (_asked, line.Contains("catch-up takes", StringComparison.Ordinal) ? line : details);
            foreach (var sentence in line.Split(". "))
            {
                var found = Claims
                    .Select(claim => (claim, match: Regex.Match(sentence, claim.Pattern.Replace("#", Quantity, StringComparison.Ordinal))))
                    .Where(one => one.match.Success).ToList();
                Matched.UnionWith(found.Select(one => one.claim.Pattern));
                if (found.Count == 0 || !found.All(one => one.claim.Holds([.. one.match.Groups.Values.Skip(1).Select(part => part.Value)])))
                {
                    wrong.Add(sentence);
                }
            }
        }

        return wrong.Count == 0 ? null : $"size {_options}\n    {string.Join("\n    ", wrong)}";
    }

    private static bool IsNear(double simulated, double printed) => Math.Abs(simulated - printed) <= 0.02 * printed;

    /// <summary>A count, seconds or bytes.</summary>
    private double Number(string text)
    {
        var digits = string.Concat(text.TakeWhile(letter => !char.IsLetter(letter)));
        return double.Parse(digits, CultureInfo.InvariantCulture) * text[digits.Length..] switch
        {
            "" or "s" or "B" => 1,
            "ms" => 1e-3,
            "min" => 60,
            "h" => 3600,
            "d" => 86_400,
            "entries" => 4096,
            var unit => Math.Pow(
                unit.Length == 3 || (_isServer && digits[^1] != ' ') ? 1024 : 1000,
                1 + "KMGT".IndexOf(unit[0], StringComparison.OrdinalIgnoreCase)),
        };
    }

    private double Bytes(string text) =>
        Number(text) * (text.Split(' ')[^1] is "s" or "min" or "h" or "d" ? _asked.WriteRatePerS * 4096 : 1);

    /// <summary>The cluster with today's time limits, or those that the answer advises.</summary>
    private ScenarioParameters Advised()
    {
        double Limit(string name, double today) =>
            Regex.Match(_details, $@"{name} to (\S+)") is { Success: true } match ? Number(match.Groups[1].Value) : today;
        var autoS = Math.Max(300, _cluster.VolumeBytes / _cluster.RebuildRateBytesPerS);
        return _isServer ? _cluster
            : _cluster with { RetentionTimeS = Limit("retention_time", _todayS), ReservationTtlS = Limit("reservation_ttl", autoS) };
    }

    private bool Change(ScenarioParameters changed)
    {
        _cluster = changed;
        return CatchesUp(changed, _ample, _outageS);
    }

    /// <summary>A real server's size has headroom, so it is not the least.</summary>
    private bool IsLeastSize(double bytes)
    {
        _advisedBytes = bytes;
        return CatchesUp(Advised(), bytes, _outageS) && (_isServer || !CatchesUp(_cluster, 0.98 * bytes, _outageS));
    }

    /// <summary>Slightly shorter outages must catch up too. The limit of V2's rounds is blurred, so it has a margin.</summary>
    private bool IsLongest(ScenarioParameters cluster, double bytes, double outageS) =>
        Enumerable.Range(0, 20).All(step => CatchesUp(cluster, bytes, outageS * (1 - (step / 1000.0))))
        && (_isServer || !CatchesUp(cluster, bytes, outageS + ((_version == ProtocolVersion.V2 ? 0.07 : 0.02) * (outageS + _reconnectS))));

    private bool ChoosesCopy(ScenarioParameters cluster, double outageS) =>
        Run(cluster, _ample, outageS).Rebuilds > 0 && CatchesUp(cluster with { VolumeBytes = 2 * cluster.VolumeBytes }, _ample, outageS);

    /// <summary>The copy starts in one of the next control cycles, whose phase the answer and this test draw differently.</summary>
    private bool IsBackByCopy(double timeS)
    {
        var copied = Run(_cluster, _cluster.CheckpointWindowBytes);
        return copied.Rebuilds == 1 && Math.Abs(copied.WorstRecoveryS - timeS) <= _cluster.ControlCycleS + (0.02 * timeS);
    }

    private bool IsFasterThanReplay(double bytes) =>
        Run(_version == ProtocolVersion.V2 ? _cluster : _cluster with { RebuildTail = RebuildTail.Rolling }, bytes)
            .WorstRecoveryS < 0.6 * Run(_cluster).WorstRecoveryS;

    private ScenarioParameters Held(double deviceBytes) => _cluster with
    {
        RebuildTail = RebuildTail.Held,
        WalCapacityBytes = Math.Max(deviceBytes, _cluster.CheckpointWindowBytes),
    };

    /// <summary>On a shared link of that rate, the copy takes as long as with bandwidth of its own.</summary>
    private bool IsCopyOnLink(double bytesPerS) => IsNear(
        Copy(_cluster with { RebuildTail = RebuildTail.Shared, RebuildRateBytesPerS = bytesPerS }, _ample).RebuildTimeS,
        Copy(_cluster, _ample).RebuildTimeS);

    private bool IsCopiedOnDevice(double bytes)
    {
        _copyBytes = _cluster.VolumeBytes / _cluster.RebuildRateBytesPerS * _cluster.WriteRatePerS * 4096;
        return IsCopied(_cluster with { WalCapacityBytes = bytes }, SizesDevice ? bytes : _cluster.CheckpointWindowBytes);
    }

    private bool IsCopy(double timeS, double bytes)
    {
        _copyBytes = bytes;
        var copyS = Copy(_cluster with { CatchupRatePerS = 1e9 }, _ample).RebuildTimeS;
        return IsNear(copyS, timeS) && IsNear(copyS * _cluster.WriteRatePerS * 4096, bytes);
    }

    private bool IsCopied(ScenarioParameters cluster, double bytes = _ample) =>
        Copy(cluster, bytes) is { Ended: Ending.Completed, Rebuilds: 1 };

    private bool CatchesUp(ScenarioParameters cluster, double bytes, double outageS) =>
        Run(cluster, bytes, outageS) is { Ended: Ending.Completed, Rebuilds: 0 };

    private Outcome Copy(ScenarioParameters cluster, double bytes) => Simulate(cluster, bytes, [new(0, FaultKind.StartsNeedingRebuild, 1)]);

    private Outcome Run(ScenarioParameters cluster, double bytes = _ample, double? outageS = null) =>
        Simulate(cluster, bytes, [new(1, FaultKind.LinkDown, 1), new(1 + (outageS ?? _outageS) + _reconnectS, FaultKind.LinkUp, 1)]);

    private Outcome Simulate(ScenarioParameters cluster, double bytes, Fault[] timeline)
    {
        var state = default(TrialState);
        cluster = SizesDevice
            ? cluster with { WalCapacityBytes = bytes, RetentionBytes = cluster.CheckpointWindowBytes }
            : cluster with { RetentionBytes = bytes };
        return Simulation.Run(_version, new Scenario(in cluster, timeline), ref state);
    }
}
