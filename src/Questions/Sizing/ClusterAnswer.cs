namespace WalSweep.Questions.Sizing;

/// <summary>Puts an answer about a cluster together: the finding and the action, the lines to paste, details, and assumptions.</summary>
internal sealed class ClusterAnswer
{
    private const int _shortLines = 8;
    private const int _mostLines = 10;

    private readonly IReadOnlyList<string> _sentences;

    /// <summary>What the size is for, such as "to add a new standby".</summary>
    private readonly string _purpose;

    /// <summary>Without <paramref name="outages"/>, the question is about today's size, a copy or the disk alone.</summary>
    public ClusterAnswer(ClusterAdvice advice, IReadOnlyList<string> sentences, SizeAnswer? outages = null)
    {
        (Advice, _purpose) = (advice, outages?.Purpose ?? "to add a new standby");
        var (settings, free) = (advice.Trials.Cluster.Settings, advice.Trials.Cluster.DiskBytes);
        DiskAdvice? DiskWith(KeptToday? kept) => free is null ? null : new(advice, free.Value, kept);
        Disk = DiskWith(settings.ReliesOnSlots ? null : advice.Today);

        var needed = outages is null ? advice.NewStandbyBytes : outages.Deciding?.Bytes ?? double.PositiveInfinity;
        Slots = settings.SlotLimit is null ? null : new(advice, needed, settings.IsAmbiguous ? DiskWith(null) : Disk);
        if (needed is { } bytes)
        {
            Decision = settings.ReliesOnSlots ? Slots!.Decision : SizeDecision.Of(advice, bytes, RoomBytes);
        }

        if (advice is { System: null, Copy: { } copy })
        {
            Copy = new(advice, copy, Disk);
            Decision = Decision?.LoweredNoFurtherThan(advice.Unit.RoundUp(Copy.RetentionBytes ?? 0), RoomBytes);
            Faster = outages is null ? null : FasterCopy.Find(advice, Copy, outages, RoomBytes);
        }
        else if (outages?.Deciding is { } deciding && advice.System is not null)
        {
            Faster = FasterCopy.FindForSystem(advice, deciding);
        }

        ForSystem = advice.System is { } system ? new(advice, system, Decision, outages, Disk?.RoomBytes, Slots) : null;

        Finding = Enum.GetValues<SizeFinding>().Where(Applies).Cast<SizeFinding?>().FirstOrDefault();
        OpeningHasDetails = outages?.Deciding is not null && (AdvisesCopy || Finding == SizeFinding.CopyNeedsMore);

        // A size that fills the disk covers nothing, and a slot that times out covers less than its size suggests.
        var fillsDisk = Disk?.IsFilledToday == true || (Slots?.FillsDisk == true && (settings.ReliesOnSlots || settings.IsAmbiguous));
        var isTodayMoot = fillsDisk || ForSystem?.SlotTimesOut == true;
        var others = outages is null && fillsDisk ? [] : sentences;
        _sentences = outages?.Today is { } covered && !isTodayMoot ? [.. others, covered] : others;
    }

    public ClusterAdvice Advice { get; }

    /// <summary>Null if the question needs no size.</summary>
    public SizeDecision? Decision { get; }

    /// <summary>What the answer opens with. Null if it only says how long a size lasts, or what a copy needs.</summary>
    public SizeFinding? Finding { get; }

    public CopyAdvice? Copy { get; }

    public FasterCopy? Faster { get; }

    public SystemAdvice? ForSystem { get; }

    public SlotAdvice? Slots { get; }

    /// <summary>Whether the advice depends on which setting the user's value is.</summary>
    public bool HasTwoCases => Advice.Trials.Cluster.Settings.IsAmbiguous && Slots!.Sentence(_purpose) is not null;

    public DiskAdvice? Disk { get; }

    /// <summary>What was understood of the user's files. It follows the size, where a misreading is seen at once.</summary>
    public string? Understood { get; init; }

    private string Setting => Advice.System?.Setting ?? (Advice.Trials.SizesDevice ? "the WAL device's size" : "the retention");

    private double RoomBytes => Disk?.RoomBytes ?? double.PositiveInfinity;

    private bool CopyNeedsMore => Copy?.NeedsMoreThan(Decision) == true;

    /// <summary>Whether the opening puts the outage's size second. Its details, such as other settings, then stay on that line.</summary>
    private bool OpeningHasDetails { get; }

    /// <summary>For a real server, a faster copy is only pointed out, and the lines to paste still avoid it.</summary>
    private bool AdvisesCopy => Finding == SizeFinding.CopyIsFaster && ForSystem is null;

    private string Today => ForSystem?.Today ?? $"today's {Advice.Today?.Text}";

    /// <summary>Where a server's size is raised, the line to paste must stay second, and a later line covers a new standby.</summary>
    private bool KeepsTooLittleForStandby =>
        Decision?.Action == SizeAction.Keep && ForSystem?.LargerStandbyBytes is not null && Slots is null;

    public IReadOnlyList<string> Lines()
    {
        List<string> actions =
        [
            .. Opening(), .. ForSystem?.LinesOf(ForSystem.Change) ?? [],
            .. Slots?.Sentence(_purpose) is { } forSlots ? ForSystem!.LinesOf(Slots.Change).Prepend(forSlots) : [],
        ];
        var isNeedSaid = CopyNeedsMore && Finding is SizeFinding.CopyNeedsMore or SizeFinding.FillsDisk;
        List<string> howToPaste = [.. ForSystem?.HowToPaste() ?? []];
        List<string> otherLines = [.. ForSystem?.OtherLines ?? []];
        List<string> prose =
        [
            .. howToPaste, .. _sentences.Skip(OpeningHasDetails ? 1 : 0), .. ForSystem?.CopyLines() ?? [],
            .. Copy is null ? [] : new[] { Copy.Line(Decision, isNeedSaid) },
            .. Disk is null ? [] : new[] { Disk.Line(Decision, ForSystem?.LargerStandbyBytes, Copy) },
        ];
        if (actions.Count == 0)
        {
            // A remark on a line to paste cannot open the answer, because the line comes second.
            var opening = otherLines.Count > 0 ? howToPaste.Count : 0;
            actions.AddRange(prose.Skip(opening).Take(1));
            prose.RemoveRange(opening, actions.Count);
        }

        actions.AddRange(otherLines);
        prose.InsertRange(0, Understood is null ? [] : [Understood]);
        prose.AddRange(HasTwoCases ? [$"To get one answer, say which it is, as in --retention {Setting}={Advice.Today!.Text}."] : []);

        var assumed = Advice.Assumptions();
        assumed[0] += Disk?.Assumption;

        // A second setting adds its own lines. After a faster copy, the rest is only about the slower way.
        var mostLines = AdvisesCopy ? _shortLines : _mostLines + (Slots is null ? 0 : 2);
        while (actions.Count + prose.Count + assumed.Length > mostLines)
        {
            // Nothing is left out: the two shortest neighbours share a line. No words may follow a command.
            var at = Enumerable.Range(0, prose.Count - 1)
                .MinBy(index => (IsCommand: !prose[index].EndsWith('.'), prose[index].Length + prose[index + 1].Length));
            prose[at] += $" {prose[at + 1]}";
            prose.RemoveAt(at + 1);
        }

        var count = actions.Count + prose.Count + assumed.Length;
        string[] gap = count == mostLines || (count == _shortLines && ForSystem is null) ? [] : [""];
        if (ForSystem is not null && Faster is not null)
        {
            // A disk that can fill up is more urgent.
            actions.Insert(Finding == SizeFinding.FillsDisk ? actions.Count : 0, FasterCopyLine(Faster));
        }

        return [.. actions, .. prose, .. gap, .. assumed];
    }

    private string FasterCopyLine(FasterCopy faster) => faster.Times(Advice) + Decision?.Action switch
    {
        SizeAction.Raise => " You need the size below only to avoid the rebuild.",
        SizeAction.Keep when !ForSystem!.SlotTimesOut => " The server replays the log as long as it has it, so start the rebuild yourself.",
        _ => "",
    };

    private bool Applies(SizeFinding finding) => finding switch
    {
        SizeFinding.FillsDisk => Decision?.Action == SizeAction.Lower,
        SizeFinding.CopyIsFaster => Faster is not null,
        SizeFinding.NoSizeHelps => Decision is { NeededBytes: double.PositiveInfinity },
        SizeFinding.DoesNotFit => Decision?.Action == SizeAction.NoSize,
        SizeFinding.SlotTimesOut => ForSystem?.SlotTimesOut == true,
        SizeFinding.CopyNeedsMore => CopyNeedsMore || KeepsTooLittleForStandby,
        SizeFinding.OutageNeedsMore => Decision?.Action == SizeAction.Raise,
        SizeFinding.Enough => Decision?.Action == SizeAction.Keep,

        // A cluster that options describe has best_effort.
        _ => false,
    };

    /// <summary>The finding, and then the action with its reason.</summary>
    private string[] Opening()
    {
        if (Finding == SizeFinding.SlotTimesOut)
        {
            return [ForSystem!.SlotTimesOutLine()];
        }

        // The sentences about the outages say why no size helps, and those about the slots what to do with their limit.
        if (Finding is null or SizeFinding.NoSizeHelps || Advice.Trials.Cluster.Settings.ReliesOnSlots)
        {
            return [];
        }

        var details = OpeningHasDetails ? $" {_sentences[0]}" : "";
        switch (Finding)
        {
            case SizeFinding.CopyIsFaster when AdvisesCopy:
                var forCopy = Faster!.Lines(Advice, Copy!);
                return OpeningHasDetails ? [.. forCopy, ActionToAvoidCopy(Decision!) + details] : forCopy;
            case SizeFinding.CopyNeedsMore:
                var need = Copy?.NeedsMoreLine(Decision) ?? ForSystem!.StandbyNeedsMoreLine();
                return Decision is null ? [need] : [need, ActionForOutageAlone(Decision) + details];
            case SizeFinding.FillsDisk when CopyNeedsMore:
                return [Action(Decision!), Copy!.NeedsMoreLine(Decision)];
            default:
                return [Action(Decision!)];
        }
    }

    private string ActionToAvoidCopy(SizeDecision decision)
    {
        var needed = Advice.Unit.Text(decision.NeededBytes);
        return decision.Action == SizeAction.NoSize
            ? $"To avoid the rebuild anyway, {Disk!.AddFor(decision.Bytes)}, and keep {needed}."
            : $"To avoid the rebuild anyway, keep {needed}.";
    }

    private string ActionForOutageAlone(SizeDecision decision) => decision.Action == SizeAction.Keep
        ? $"For the outage alone, {Today} is enough. Only {Advice.Unit.Text(decision.NeededBytes)} is needed {_purpose}."
        : $"For the outage alone, {Advice.EnoughClause(decision.NeededBytes)} {_purpose}.";

    private string Action(SizeDecision decision)
    {
        var (size, needed) = (Advice.Unit.Text(decision.Bytes), Advice.Unit.Text(decision.NeededBytes));
        var subject = new SettingSubject(Setting, HasTwoCases ? Advice.Today!.Text : null);
        var floor = decision.Bytes > decision.NeededBytes && Advice.System is { } system
            ? $" Only {needed} is needed, but do not go below {system.HighestDefault.Name}."
            : "";
        return decision.Action switch
        {
            SizeAction.NoSize => subject.Say($"{Disk!.AddFor(decision.Bytes)}. You need {size} {_purpose}.{floor}"),
            SizeAction.Lower => $"Lower {Setting} to {size}: {Today} can fill {Disk!.Space}. At least {needed} is needed {_purpose}.",
            SizeAction.Keep when HasTwoCases => $"{subject.Do("keep")}. Only {needed} is needed {_purpose}.",
            SizeAction.Keep => $"Keep {Setting} as it is: {Today} is enough. Only {needed} is needed {_purpose}.",
            _ when HasTwoCases => $"{subject.Do("raise")} to {size} {_purpose}.",
            _ when Advice.Today is not null => $"Raise {Setting} from {Advice.Today.Text} to {size} {_purpose}.{floor}",
            _ when Advice.System is not null => $"Raise {Setting} to {size} {_purpose}.{floor} If yours is already higher, leave it.",
            _ when Advice.Trials.SizesDevice => $"The WAL device must hold {size} {_purpose}.",
            _ => $"Keep {size} of WAL {_purpose}.",
        };
    }
}
