namespace WalSweep.Readers;

/// <summary>What the values of a write history are.</summary>
/// <param name="Kind">Their kind.</param>
/// <param name="PerS">For rates, the seconds in which a value is written.</param>
/// <param name="Window">That time as a text, if it comes from the column's name and not from a unit.</param>
internal sealed record ValueMeaning(SampleKind Kind, double PerS = 1, string? Window = null);

/// <summary>Finds the kind and the unit of a write history's values, from the options, the column's name and the values.</summary>
internal sealed partial class WriteEvidence(WriteRows rows, ColumnChoice choice)
{
    /// <summary>A log's peak rate is hardly ever outside this range, so readings beyond it are not taken without asking.</summary>
    private const double _leastLikelyPerS = 2e3, _mostLikelyPerS = 2e10;

    /// <summary>A unit or a kind that the file does not name is plausible only up to this rate.</summary>
    private const double _mostUnnamedPerS = 2e9;

    private const string _messageWords = "messages msgs events rows tuples transactions commits requests docs documents";

    /// <summary>Values that never dip are a counter, not a growing load, if they rise this often or grow by this factor.</summary>
    private const int _mostRisingByChance = 200, _mostGrowthByChance = 10;

    /// <summary>A load above this rate that grows by less than this factor never rises this often without a dip.</summary>
    private const double _heavyLoadPerS = 1e8, _levelGrowth = 1.25, _mostRisingIfLevel = 10;

    /// <summary>dstat calls its bytes a second "writ".</summary>
    private static readonly string[] _rateWords = ["rate", "irate", "throughput", "bps", "writ"];

    private static readonly string[] _counterWords = ["counter", "cumulative", "wsrep", .. WriteColumns.PositionWords];
    private static readonly string[] _usualUnits = ["B", "kB", "MB", "GB", "GiB"];
    private static readonly string[] _rareUnits = ["bit", "kbit", "Mbit", "512B", "4KiB", "8KiB"];

    /// <summary>Words for units whose size depends on the system, and their usual sizes.</summary>
    private static readonly (string Words, string Sizes)[] _otherUnits =
    [
        ("block blocks blk blks sector sectors", "512B 1KiB 4KiB 8KiB"), ("page pages buffers", "8KiB 4KiB 16KiB"),
        ("segment segments segs file files archived archives wals", "segment 64MiB 1MiB"),
        ("records entries ops iops", "128B 512B 4KiB 8KiB"), (_messageWords, "1KiB 128B 512B 4KiB"),
        ("count num", "segment 8KiB 4KiB 128B"),
    ];

    private readonly WriteSource _source = rows.Source;
    private readonly string _name = QuotedText.Of(rows.Source.Name);

    /// <summary>The unit of bare numbers; null if neither an option nor the file gives one.</summary>
    public ByteUnit? Unit { get; } = choice.Unit is not { } given
        ? ByteUnit.InName(rows.Source.UnitName)
        : ByteUnit.Parse(given) ?? throw new LogException(0, $"expected a unit such as B, MB or 512B/s, found {QuotedText.Of(given)}");

    public List<Doubt> Doubts { get; } = [];

    private string Segment => new ByteUnit(choice.SegmentBytes, null).SizeName;

    private bool HasRateUnit => Unit?.PerS is not null || rows.Cells.HasRates;

    /// <summary>What the values count, if not bytes. Redis' offsets are bytes, but those of a queue are messages.</summary>
    private string? CountedThing => IsNamed("offset", "offsets") && (_source.IsOfQueue || IsNamed("end", "current", "committed"))
        ? "messages"
        : LogTable.Words(_source.Name.Split('{')[0]).Intersect(_messageWords.Split(' ')).FirstOrDefault();

    private bool LacksUnit => rows.Cells.HasBareNumbers && Unit is null;

    private bool HasBytes => Unit is not null || rows.Cells.HasSizes;

    /// <summary>Prometheus' _total and Docker's block I/O are counters. A daily total is not, even if it rises.</summary>
    private bool IsNamedCounter => IsNamed(_counterWords) || (IsNamed("total") && StepS < TimeSpan.SecondsPerDay)
        || (IsNamed("block") && rows.Cells.HasSizes);

    private double StepS => Period.SecondsOf(rows.Samples.Steps(SampleKind.Rate).Usual);

    public OrDoubt<ValueMeaning> FindMeaning()
    {
        // Prometheus' increase(x[1m]) is the bytes of one minute, whatever the step.
        if (choice.Are != "rate" && !HasRateUnit && NamedPeriod.OfIncrease(_source.Name) is { } increase)
        {
            return new ValueMeaning(SampleKind.Rate, increase.Seconds, increase.Text);
        }

        if (!FindKind().TryGet(out var kind, out var doubt))
        {
            return doubt;
        }

        if (kind == SampleKind.Counter && rows.Cells.Rounded is { } rounded)
        {
            throw new LogException(0, $"the counter has lost digits, as in {rounded}; export it again without a spreadsheet");
        }

        // The names of larger segments never reach the upper half of their 4 GiB.
        if (_source.HasSegmentValues && rows.Samples.All.Select(one => Math.Floor(one.Value / (1L << 32))).Distinct().Skip(1).Any()
            && rows.Samples.Count > 10 && rows.Samples.All.TrueForAll(one => one.Value % (1L << 32) < 1L << 31))
        {
            throw new LogException(0, $"the segments are larger than {Segment}; give their size with --system postgres --segment-size");
        }

        if (kind == SampleKind.Counter && rows.SuccessiveHosts.Count > 0)
        {
            return Doubt.Ask(0, "the counters of several hosts follow each other", [SeriesLabel.OneSeries, .. rows.SuccessiveHosts]);
        }

        return kind == SampleKind.Rate ? MeaningOfRates() : new(kind);
    }

    /// <summary>Numbers without a unit are bytes only if nothing hints at another unit, and their peak rate is likely.</summary>
    public Doubt? CheckUnit(ValueMeaning meaning, double peakPerS)
    {
        var per = meaning is { Kind: SampleKind.Rate, Window: null } ? "/s" : "";
        if (rows.Cells.UnclearUnit is { } unclear && choice.Unit is null)
        {
            Alternative[] both = [In($"bit{per}") with { Meaning = "as bits" }, In($"B{per}") with { Meaning = "as bytes" }];
            return Doubt.Ask(0, $"{QuotedText.Of(unclear)} may be bits or bytes", both);
        }

        if (choice.Unit is null && rows.Cells.HasBareNumbers && ByteUnit.PartlyNamed(_source.UnitName) is [_, ..] units)
        {
            return Doubt.Confirm(0, $"cannot tell the unit of {QuotedText.Of(_source.UnitName)}", units.Select(In));
        }

        if (!LacksUnit || peakPerS == 0 || meaning.Kind == SampleKind.Segments)
        {
            return null;
        }

        // Units that give an everyday rate, from 100 kB/s to 1 GB/s, are the likeliest.
        var (sizes, isUnknown) = PossibleSizes();
        double PeakIn(string size) => peakPerS * ByteUnit.Parse(size)!.Value.Bytes;
        var likely = sizes.Where(size => size == sizes[0] || PeakIn(size) < _mostLikelyPerS)
            .OrderBy(size => PeakIn(size) is < 1e5 or > 1e9);
        if (isUnknown || rows.Cells.HasRates || rows.Cells.HasSizes || peakPerS < _leastLikelyPerS)
        {
            var message = CountedThing is { } thing ? $"column {_name} counts {thing}, not bytes, and their size is unknown"
                : isUnknown ? $"the unit of {QuotedText.Of(_source.UnitName)} is unknown"
                : $"column {_name} has numbers without a unit";
            return Doubt.Confirm(0, message, likely.Select(size => In(size + per)));
        }

        if (!IsNamed(["repl", "writ", .. WriteColumns.PositionWords]) && !_source.ListsFiles)
        {
            var larger = likely.Where(size => size != "B" && PeakIn(size) <= _mostUnnamedPerS);
            Doubts.Add(Doubt.Ask(0, $"column {_name} has numbers without a unit", larger.Prepend("B").Select(size => In(size + per))));
        }

        return null;
    }

    /// <summary>A phrase such as "as a running total".</summary>
    public string Describe(ValueMeaning meaning, double bytesEach) => meaning switch
    {
        { Window: { } window } => $"as the amount written in {window}",
        { Kind: SampleKind.Segments } => $"as WAL segments of {new ByteUnit(bytesEach, null).SizeName} each",
        _ => MeaningOf(meaning.Kind, namesBytes: LacksUnit),
    };

    private static string MeaningOf(SampleKind kind, bool namesBytes = false) => kind switch
    {
        SampleKind.Rate => namesBytes ? "as bytes a second" : "as rates",
        SampleKind.Bytes => namesBytes ? "as bytes written in each period" : "as the amount written in each period",
        SampleKind.Counter => namesBytes ? "as a running total of bytes" : "as a running total",
        SampleKind.Files => namesBytes ? "as the sizes of files in bytes" : "as the sizes of files",
        _ => "with each file as a whole WAL segment",
    };

    private static Alternative As(SampleKind kind) =>
        new(MeaningOf(kind), other => other with { Are = kind.ToString().ToLowerInvariant() });

    private static Alternative In(string unit) =>
        new(char.IsAsciiDigit(unit[0]) ? $"in units of {unit}" : $"in {unit}", other => other with { Unit = unit });

    [GeneratedRegex(@"(/|per[ _]?)s(ec(ond)?)?[)\]]?$|[kmg]bps", RegexOptions.IgnoreCase)]
    private static partial Regex PerSecond();

    /// <summary>Brackets with a word, a ratio, or a lone prefix at the end of a name.</summary>
    [GeneratedRegex(@"(?<=\s)[(\[][\p{L}/ ]+[)\]]$|\p{L}/\p{L}+\)?$|[ _][kKMG]i?$")]
    private static partial Regex LikeAUnit();

    private bool IsNamed(params string[] words) => LogTable.Words(_source.Name.Split('{')[0]).Intersect(words).Any();

    private Alternative Per(string time) => new(
        $"in {Unit?.SizeName ?? "B"}/{time}", other => other with { Are = null, Unit = $"{Unit?.SizeName ?? "B"}/{time}" });

    /// <summary>"hourly_rate" is an amount per hour. In "rate_5m", the time may be that of an average.</summary>
    private ValueMeaning MeaningOfRates()
    {
        if (HasRateUnit)
        {
            return new(SampleKind.Rate, rows.Cells.HasRates ? 1 : Unit?.PerS ?? 1);
        }

        switch (_source.Period)
        {
            case { IsWord: true } period when !PerSecond().IsMatch(_source.UnitName):
                return new(SampleKind.Rate, period.Seconds, period.Text);
            case { IsWord: false } period:
                Doubts.Add(Doubt.Ask(0, $"column {_name} may be per second or per {period.Text}", [Per("s"), Per(period.Text)]));
                break;
        }

        return new(SampleKind.Rate);
    }

    private OrDoubt<SampleKind> FindKind()
    {
        SampleKind? given = choice.Are is null ? null : Enum.Parse<SampleKind>(choice.Are, ignoreCase: true);
        if (rows.Cells.HasLsns || _source.HasBlockIo || HasRateUnit)
        {
            var isCounter = rows.Cells.HasLsns || _source.HasBlockIo;
            var (kind, found) = isCounter ? (SampleKind.Counter, "a running total") : (SampleKind.Rate, "rates");
            return (given ?? kind) == kind
                ? kind
                : throw new LogException(0, $"column {_name} has {found}; remove {choice.Spell("are", choice.Are!)}");
        }

        if (given == SampleKind.Segments && !_source.ListsFiles)
        {
            var instead = $"{choice.Spell("are", "counter")} {choice.Spell("unit", Segment)}";
            throw new LogException(0, $"{choice.Spell("are", "segments")} is for a list of files. For a running count, use {instead}");
        }

        if (_source.ListsFiles && given is null or SampleKind.Bytes)
        {
            return KindOfFiles();
        }

        return given ?? KindFromEvidence();
    }

    /// <summary>An archive has smaller files than the server wrote.</summary>
    private OrDoubt<SampleKind> KindOfFiles()
    {
        if (_source is { SegmentNames: not null, AreCompressed: true })
        {
            return SampleKind.Segments;
        }

        if (_source.AreCompressed)
        {
            const string Message = "the files are compressed, so the server wrote more than their sizes. List them uncompressed if you can";
            return Doubt.Confirm(0, Message, [As(SampleKind.Files)]);
        }

        if (_source.SegmentNames is not null && rows.Samples.All.Exists(file => !double.IsPow2(file.Value)))
        {
            Doubts.Add(Doubt.Ask(0, "some files are smaller than a WAL segment", [As(SampleKind.Files), As(SampleKind.Segments)]));
        }

        return SampleKind.Files;
    }

    /// <summary>The name must say what the values are, and the way they rise and fall must agree.</summary>
    private OrDoubt<SampleKind> KindFromEvidence()
    {
        if (IsNamed(_rateWords) || PerSecond().IsMatch(_source.UnitName))
        {
            return SampleKind.Rate;
        }

        // A kind is offered only if it gives a likely rate.
        var (stepS, period, course) = (StepS, _source.Period, rows.Samples.Course());
        var largest = rows.Samples.Largest * (rows.Cells.HasSizes ? 1 : Unit?.Bytes ?? 1);
        Alternative[] rate = largest < _mostLikelyPerS ? [As(SampleKind.Rate)] : [];
        Alternative[] bytes = largest / stepS < _mostLikelyPerS ? [As(SampleKind.Bytes)] : [];
        Alternative[] perPeriod = period is not null && Math.Abs(period.Seconds - stepS) > 0.05 * stepS ? [Per(period.Text)] : [];
        Alternative[] counter = course.Rises >= 2 * course.Falls || IsNamedCounter || bytes.Length == 0 ? [As(SampleKind.Counter)] : [];
        var question = _source.MayNotBeWrites
            ? $"cannot tell what the values in column {_name} are, or whether they are writes at all"
            : $"cannot tell what the values in column {_name} are";
        if (AreAmounts(course))
        {
            Doubts.Add(Doubt.Ask(0, question, [As(SampleKind.Bytes), .. perPeriod]));
            return SampleKind.Bytes;
        }

        if (IsCounter(course))
        {
            var growth = rows.Samples.Largest / rows.Samples.All.Min(sample => sample.Value);
            var mostRises = largest / stepS > _heavyLoadPerS && growth < _levelGrowth ? _mostRisingIfLevel : _mostRisingByChance;
            var mayBeLoad =
                !IsNamedCounter && course.Rises <= mostRises && largest / stepS <= _mostUnnamedPerS && growth <= _mostGrowthByChance;
            Alternative[] others = mayBeLoad ? [.. perPeriod, .. bytes, .. rate] : [];
            Doubts.Add(Doubt.Ask(0, question, [As(SampleKind.Counter), .. others]));
            return SampleKind.Counter;
        }

        // Prometheus drops a metric's name when it applies a function, which for writes is usually rate.
        var isOfFunction = _source is { IsOfPrometheus: true, Name: JsonRows.Value };

        Alternative[] kinds = (isOfFunction || rows.Cells.HasNegatives, course.IsRising) switch
        {
            (true, _) => [.. rate, .. counter, .. bytes],
            (_, true) => [.. counter, .. perPeriod, .. bytes, .. rate],
            _ => [.. perPeriod, .. bytes, .. rate, .. counter],
        };
        return Doubt.Ask(0, question, kinds);
    }

    /// <summary>A "delta" is an amount even if it rises. A "sum" that rises may be a counter.</summary>
    private bool AreAmounts(Course course) => (HasBytes && IsNamed("delta", "increase"))
        || (!course.IsRising && !IsCounter(course) && (_source.IsOfCloudWatch || (HasBytes && IsNamed("sum", "period"))));

    private bool IsCounter(Course course) => (IsNamedCounter && course.Rises > 2 * course.Falls)
        || (course is { IsRising: true, Dips: 0 } && (IsNamed("total") || (HasBytes && !_source.IsOfCloudWatch)));

    /// <summary>The units that bare numbers may have, and whether the name hints at one without saying which.</summary>
    private (string[] Sizes, bool IsUnknown) PossibleSizes()
    {
        var (name, words) = (_source.UnitName, LogTable.Words(_source.UnitName).Append(CountedThing));
        if (Array.Find(_otherUnits, other => other.Words.Split(' ').Intersect(words).Any()).Sizes is { } named)
        {
            return ([.. named.Split(' ').Select(size => size == "segment" ? Segment : size).Distinct()], true);
        }

        var isUnknown = ByteUnit.IsScaled(name) || LikeAUnit().IsMatch(name) || !_source.Name.StartsWith(name, StringComparison.Ordinal);
        bool HasPrefix(string letter) => words.Intersect([$"{letter}b", $"{letter}bps"], StringComparer.OrdinalIgnoreCase).Any();
        var prefix = Array.Find(["k", "M", "G"], HasPrefix);
        if (prefix is not null)
        {
            return ([$"{prefix}bit", $"{prefix}B"], isUnknown);
        }

        // Netdata, which draws writes below the axis, counts KiB.
        if (name.Contains("1024", StringComparison.Ordinal) || rows.Cells.HasNegatives)
        {
            return (["KiB", "MiB", "GiB", "B"], isUnknown || rows.Cells.HasNegatives);
        }

        return (isUnknown ? [.. _usualUnits, .. _rareUnits] : _usualUnits, isUnknown);
    }
}
