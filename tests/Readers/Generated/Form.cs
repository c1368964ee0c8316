namespace WalSweep.Tests.Readers.Generated;

/// <summary>The seeded choices that make one file. It remembers them, so that failures can be grouped by what they share.</summary>
internal sealed class Form(int seed)
{
    private ulong _state = (ulong)seed * 0xD1342543DE82EF95;

    public int Seed { get; } = seed;

    public List<string> Traits { get; } = [];

    /// <summary>Whether the file is undamaged and has ordinary headers.</summary>
    public bool IsPlain { get; private set; } = true;

    /// <summary>SplitMix64, from 0 to 1. The neighbouring seeds of <see cref="Random"/> give related numbers.</summary>
    public double Next()
    {
        ulong bits = _state += 0x9E3779B97F4A7C15;
        bits = (bits ^ (bits >> 30)) * 0xBF58476D1CE4E5B9;
        bits = (bits ^ (bits >> 27)) * 0x94D049BB133111EB;
        return ((bits ^ (bits >> 31)) >> 11) / (double)(1UL << 53);
    }

    public double Between(double least, double most) => least + (Next() * (most - least));

    /// <summary>Both ends are included.</summary>
    public int Whole(int least, int most) => least + (int)(Next() * (most - least + 1));

    public bool Chance(double share) => Next() < share;

    public T Any<T>(params T[] choices) => choices[Whole(0, choices.Length - 1)];

    public List<T> Shuffled<T>(IEnumerable<T> items) => [.. items.OrderBy(_ => Next())];

    /// <summary>Like <see cref="Any"/>, but the choice becomes a trait.</summary>
    public T Pick<T>(string what, params T[] choices)
    {
        var choice = Any(choices);
        Traits.Add($"{what} {choice}");
        return choice;
    }

    /// <summary>Picks a header, which is an odd one in the given share of files.</summary>
    public T Header<T>(T[] ordinary, T[] odd, double oddShare = 0.15) =>
        odd.Length > 0 && IsOdd("an odd header", oddShare) ? Pick("header", odd) : Pick("header", ordinary);

    public bool Has(string trait, double share)
    {
        bool has = Chance(share);
        Traits.AddRange(has ? [trait] : []);
        return has;
    }

    /// <summary>A trait that justifies a question.</summary>
    public bool IsOdd(string trait, double share = 1)
    {
        bool has = Has(trait, share);
        IsPlain &= !has;
        return has;
    }

    /// <summary>Two files in five get one of the kinds of damage.</summary>
    public Damage Harm(string kind, params Damage[] possible)
    {
        var damage = possible.Length > 0 && Chance(0.4) ? Any(possible) : Damage.None;
        IsPlain &= damage == Damage.None;
        Traits.AddRange(damage == Damage.None ? [kind] : [kind, $"{damage}", $"{kind} with {damage}"]);
        return damage;
    }
}

internal enum Damage
{
    None,
    ClocksGoBack,
    RepeatedRows,
    TooManyFields,
    Totals,
    FailedReadings,
    Restart,
}

internal enum Subject
{
    Writes,
    Outages,
    Volumes,
}

/// <summary>A generated file, and what it really means.</summary>
/// <param name="Subject">What it is about.</param>
/// <param name="File">Its text.</param>
/// <param name="Truth">
/// The bytes of the busiest <see cref="OutageS"/>; the seconds of the longest outage; or the bytes and bytes per second of all volumes.
/// It is empty if the file is about something else, which needs a question, a warning or a refusal.
/// </param>
internal sealed record Export(Subject Subject, ExportText File, params double[] Truth)
{
    /// <summary>A third of the seeds from here on give the tricky kinds. Earlier seeds keep their files.</summary>
    public const int FirstTrickySeed = 1_000_000;

    private static readonly Func<Form, Export>[] _tricky =
    [
        TrickyWrites.Restarts, TrickyWrites.NamedHost, TrickyWrites.UnitColumn, TrickyWrites.GaleraCounters, TrickyWrites.OtherQuantity,
        TrickyWrites.CompressedSegments, TrickyWrites.PeriodInWords, TrickyWrites.StoredOnChange, TrickyWrites.SegmentCounts,
        TrickyWrites.Intervals, TrickyWrites.RoundedCounter, TrickyOutages.SeriesOnOneHost, TrickyOutages.UnitColumn,
        TrickyOutages.TimedChecks, TrickyOutages.EmptyDurations, TrickyOutages.UnrelatedFlag, TrickyVolumes.UnitColumn,
        TrickyVolumes.Snapshots, TrickyVolumes.ProvisionedIops,
    ];

    /// <summary>The outage that a write history is asked about.</summary>
    public int OutageS { get; init; }

    /// <summary>What the user adds to the command, such as <c>--system postgres</c>.</summary>
    public string[] Options { get; init; } = [];

    /// <summary>The factor by which that system's size exceeds the bytes written.</summary>
    public double Headroom { get; init; } = 1;

    public static Export Of(Form form)
    {
        var chooser = new Form(~form.Seed);
        return form.Seed >= FirstTrickySeed && chooser.Chance(1 / 3.0) ? chooser.Any(_tricky)(form) : Ordinary(form);
    }

    private static Export Ordinary(Form form) => form.Whole(1, 20) switch
    {
        <= 7 => WriteExports.Table(form),
        <= 9 => ToolExports.Any(form),
        <= 17 => OutageExports.Any(form),
        _ => VolumeExports.Any(form),
    };
}

/// <param name="Text">The whole file.</param>
/// <param name="Extension">With its dot.</param>
/// <param name="BrokenLine">The line with too many fields, or 0.</param>
internal sealed record ExportText(string Text, string Extension, int BrokenLine = 0);
