using WalSweep.Readers;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>Reads the list of volumes that a config names. If it has several readings, offers the command for each.</summary>
internal sealed class VolumeFileReader(LocatedValue value, ErrorList errors, SpaceSpecs specs, Func<string, string> commandWith)
{
    /// <summary>Each key, the part of a reading that it settles, and its values if there are only a few.</summary>
    public static readonly (string Name, Func<ColumnChoice, string?> Of, string[] Words)[] Keys =
    [
        ("sheet", choice => choice.Sheet, []), ("size", choice => choice.Column, []), ("size_unit", choice => choice.Unit, []),
        ("write_rate", choice => choice.Rate, []), ("write_rate_unit", choice => choice.RateUnit, []),
        ("decimal", choice => choice.Decimal, [ColumnChoice.Point, ColumnChoice.Comma]),
        ("totals", choice => choice.Totals, [ColumnChoice.Keep, ColumnChoice.Skip]),
        ("repeats", choice => choice.Repeats, [ColumnChoice.Keep, ColumnChoice.Skip]),
        ("nested", choice => choice.Nested, [ColumnChoice.Keep, ColumnChoice.Skip]),
        ("extra", choice => choice.Extra, [ColumnChoice.Skip, ColumnChoice.Refuse]),
        ("unread", choice => choice.Unread, [ColumnChoice.Skip, ColumnChoice.Refuse]),
    ];

    private readonly LocatedValue _file = value.Find(ServerSpec.FileKey) ?? value;
    private readonly double _entryBytes = specs[VolumeParameters.EntryBytes] is ConstantSpec entry ? entry.Value : double.NaN;

    /// <summary>The file, and how it was read; null after an error.</summary>
    public (string Path, string Note)? Source { get; private set; }

    /// <summary>The file as seen from the current folder.</summary>
    private string Shown => Path.Combine(Path.GetDirectoryName(_file.Place.File) ?? "", _file.Text);

    /// <summary>Adds errors and returns no volumes if the list is refused or leaves a question.</summary>
    public SpaceSpecs[] Read(string folder, bool hasWriteRate)
    {
        if (ReadChoice() is not { } given)
        {
            return [];
        }

        try
        {
            // A path from the command line is relative to the current folder.
            var path = _file.Place.LineNumber == 0 ? _file.Text : PathText.Resolve(folder, _file.Text);
            var verdict = FileReader.ReadVolumes(path, given, new(_entryBytes, NodeParameters.MostVolumes, EntryRateOf), AnswerOf);
            if (!verdict.IsDecided)
            {
                var (problem, offers, _) = verdict.Question;
                errors.Add(new(Shown, problem.LineNumber), "", $"{problem.Message}. It can be read{Listed(offers)}");
                return [];
            }

            var (list, notes) = (RoundedUp(verdict.Value), verdict.Notes);
            var usual = Units.Format(specs.Support(VolumeParameters.WriteRate).Min, UnitKind.EntryRate);
            string[] unset = hasWriteRate || list.All[0].WritesPerS is not null ? []
                : [$"The config sets no {VolumeParameters.WriteRate.Path}, so each volume has the default of {usual}."];
            Source = (path, string.Join(' ', [list.Note, .. unset, .. notes]));

            foreach (var volume in list.All)
            {
                if (SpaceRules.Check(SpecsOf(volume)) is [var breach, ..])
                {
                    errors.Add(new(Shown, volume.LineNumber), breach.Concerned[0].Key, breach.Message);
                }
            }

            return [.. list.All.Select(SpecsOf)];
        }
        catch (Exception refusal) when (refusal is IOException or UnauthorizedAccessException or ArgumentException)
        {
            errors.Add(_file, $"{QuotedText.Of(Shown)} cannot be read: {BoundedFile.ReasonOf(refusal)}");
        }
        catch (LogException refusal)
        {
            errors.Add(new(Shown, refusal.Problems[0].LineNumber), refusal.Problems[0].Column, refusal.Message);
        }

        return [];
    }

    /// <summary>Null if the config has errors, since the list would then be checked against wrong parameters.</summary>
    private ColumnChoice? ReadChoice()
    {
        if (value.Kind == JsonKind.Object
            && !errors.CheckKeys(value, [ServerSpec.FileKey, EmpiricalReader.Where, .. Keys.Select(key => key.Name)], [ServerSpec.FileKey]))
        {
            return null;
        }

        errors.ReadText(_file);
        foreach (var (name, _, words) in Keys)
        {
            errors.ReadWord(value.Find(name), words);
        }

        if (value.Find("size_unit") is { } unit && ByteUnit.Parse(unit.Text) is not { PerS: null })
        {
            errors.AddExpected(unit, "a unit such as GiB or GB");
        }

        if (value.Find("write_rate_unit") is { } per
            && !Units.WrittenAs(UnitKind.EntryRate).Any(kind => Quantity.TryParse($"1{per.Text}", kind, out _)))
        {
            errors.AddExpected(per, "a unit such as /s or MB/s");
        }

        var where = value.Find(EmpiricalReader.Where) is { } filters ? new ChoiceKeys(errors).ReadWhere(filters) : [];
        return !errors.IsEmpty ? null : new()
        {
            Sheet = value.Find("sheet")?.Text,
            Column = value.Find("size")?.Text,
            Unit = value.Find("size_unit")?.Text,
            Rate = value.Find("write_rate")?.Text,
            RateUnit = value.Find("write_rate_unit")?.Text,
            Decimal = value.Find("decimal")?.Text,
            Totals = value.Find("totals")?.Text,
            Repeats = value.Find("repeats")?.Text,
            Nested = value.Find("nested")?.Text,
            Extra = value.Find("extra")?.Text,
            Unread = value.Find("unread")?.Text,
            Where = where,
            Spell = ChoiceKeys.Spell,
        };
    }

    private static double? EntryRateOf(string text) => Units.TryParse(text, UnitKind.EntryRate, out var rate) ? rate : null;

    /// <summary>Raises tiny volumes to the least size that can be simulated. If no volume is large, the unit is wrong instead.</summary>
    private static ListedVolumes RoundedUp(ListedVolumes list)
    {
        var least = RecoveryParameters.VolumeBytes.Min;
        return !list.All.Exists(one => one.Bytes < least) || !list.All.Exists(one => one.Bytes > 100 * least) ? list : list with
        {
            All = list.All.ConvertAll(one => one with { Bytes = Math.Max(least, one.Bytes) }),
            Note = $"{list.Note} Volumes under {UnitText.Bytes(least)} are rounded up to that.",
        };
    }

    /// <summary>Null if a volume cannot be simulated. The rules are bounds, so the extreme volumes tell.</summary>
    private Answer? AnswerOf(ListedVolumes list)
    {
        var all = RoundedUp(list).All;
        ListedVolume[] extremes = [all.MinBy(one => one.Bytes), all.MaxBy(one => one.Bytes), all.MaxBy(one => one.WritesPerS)];
        var (bytes, writesPerS) = (all.Sum(one => one.Bytes), all.Sum(one => one.WritesPerS ?? 0));
        var writes = all[0].WritesPerS is null ? "" : $" and {Rounded(writesPerS)} writes/s";
        var text = $"{Rounded(all.Count)} volume{(all.Count == 1 ? "" : "s")}, {UnitText.Bytes(bytes)}{writes}";
        return Array.Exists(extremes, one => SpaceRules.Check(SpecsOf(one)).Count > 0) ? null : new(text, bytes, writesPerS, all.Count);

        static string Rounded(double number) => number.ToString(number < 100 ? "G3" : "N0", CultureInfo.InvariantCulture);
    }

    private string Listed(IEnumerable<Offer> offers) => ":" + string.Concat(offers.Select(offer =>
    {
        var members = Keys.Where(key => key.Of(offer.Choice) is not null).Select(key => ChoiceKeys.Spell(key.Name, key.Of(offer.Choice)!));
        if (ChoiceKeys.ToJson(offer.Choice)[EmpiricalReader.Where] is { } where)
        {
            members = members.Append(ChoiceKeys.Spell(EmpiricalReader.Where, where));
        }

        var json = string.Join(", ", members.Prepend(ChoiceKeys.Spell(ServerSpec.FileKey, Shown)));
        var setting = $"{ServerSpec.Key}.{ServerSpec.VolumesKey}={{{json}}}";
        return $"\n  {offer.Meaning}: {offer.Answer.Text}\n    {commandWith(setting)}";
    }));

    /// <summary>Applies a listed volume's size and write rate, which also scales parameters defined as their multiples.</summary>
    private SpaceSpecs SpecsOf(ListedVolume volume)
    {
        var (size, rate) = (RecoveryParameters.VolumeBytes, VolumeParameters.WriteRate);
        var sized = specs.With(size, new ConstantSpec(volume.Bytes));
        if (volume.WritesPerS is not { } perS)
        {
            return sized;
        }

        var writes = RateOf(perS);
        return sized.With(rate, volume.IsRateInBytes ? writes.GivenInBytes(entryBytes => RateOf(perS * _entryBytes / entryBytes)) : writes);

        ConstantSpec RateOf(double entriesPerS) => new(Math.Max(rate.Min, entriesPerS));
    }
}
