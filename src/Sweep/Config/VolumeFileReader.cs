using WalSweep.Sweep.Files;
using WalSweep.Sweep.Logs;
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
            var (list, _, notes, rivals) = new Readings<ListedVolumes>(choice => ReadList(path, choice), AnswerOf).Decide(path, given);
            var usual = Units.Format(specs.Support(VolumeParameters.WriteRate).Min, UnitKind.EntryRate);
            string[] unset = hasWriteRate || list.All[0].WritesPerS is not null ? []
                : [$"The config sets no {VolumeParameters.WriteRate.Path}, so each volume has the default of {usual}."];
            Source = (path, string.Join(' ', [list.Note, .. unset, .. notes]));
            if (rivals.Count > 0)
            {
                errors.Warnings.Add(new(new(Shown), "", $"the file can also be read{Listed(rivals)}"));
            }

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
        catch (OpenQuestion question)
        {
            errors.Add(new(Shown, question.Doubt.LineNumber), "", $"{question.Message}. It can be read{Listed(question.Offers)}");
        }

        return [];
    }

    /// <summary>Null if the config has errors, since the list would then be checked against wrong parameters.</summary>
    private ColumnChoice? ReadChoice()
    {
        if (value.Kind == JsonKind.Object
            && !errors.CheckKeys(value, [ServerSpec.FileKey, .. Keys.Select(key => key.Name)], required: [ServerSpec.FileKey]))
        {
            return null;
        }

        errors.ReadText(_file);
        foreach (var (name, _, words) in Keys)
        {
            if (words.Length > 0 && value.Find(name) is { } word && !words.Contains(word.Text))
            {
                errors.Add(word, $"expected {string.Join(" or ", words)}, found {word.Describe()}");
            }
        }

        if (value.Find("size_unit") is { } unit && ByteUnit.Parse(unit.Text) is not { PerS: null })
        {
            errors.Add(unit, $"expected a unit such as GiB or GB, found {unit.Describe()}");
        }

        if (value.Find("write_rate_unit") is { } per
            && !Units.WrittenAs(UnitKind.EntryRate).Any(kind => Quantity.TryParse($"1{per.Text}", kind, out _)))
        {
            errors.Add(per, $"expected a unit such as /s or MB/s, found {per.Describe()}");
        }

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
            Spell = ChoiceKeys.Spell,
        };
    }

    private ListedVolumes ReadList(string path, ColumnChoice choice)
    {
        const int Most = ServerSpec.MostVolumes;

        // Reading stops early in a huge file, but leaves room for a subtotal of each volume.
        var list = TableFile.Read(path, choice, table => new VolumeList(table, _entryBytes).Read(mostRows: 3 * Most));
        return list.All.Count > Most
                ? throw new LogException(0, FormattableString.Invariant($"a server can have at most {Most:N0} volumes"))
            : list.All.Exists(one => one.WritesPerS is double.NaN)
                ? throw new LogException(0, "bytes per second need a fixed entry_bytes, and in this config it varies")
            : list;
    }

    /// <summary>Null if a volume cannot be simulated. The rules are bounds, so the extreme volumes tell.</summary>
    private Answer? AnswerOf(ListedVolumes list)
    {
        var all = list.All;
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
        var json = string.Join(", ", members.Prepend(ChoiceKeys.Spell(ServerSpec.FileKey, Shown)));
        json = OperatingSystem.IsWindows() ? ShellText.WithSingleQuotes(json) : json;
        var setting = $"{ServerSpec.Key}.{ServerSpec.VolumesKey}={{{json}}}";
        return $"\n  {offer.Meaning}: {offer.Answer.Text}\n    {commandWith(setting)}";
    }));

    /// <summary>Applies a listed volume's size and write rate, which also scales parameters defined as their multiples.</summary>
    private SpaceSpecs SpecsOf(ListedVolume volume)
    {
        var (size, rate) = (RecoveryParameters.VolumeBytes, VolumeParameters.WriteRate);
        var own = ParameterSpace.All.ToDictionary(definition => definition, definition => specs[definition]);
        own[size] = new ConstantSpec(volume.Bytes);
        own[rate] = volume.WritesPerS is { } perS ? new ConstantSpec(Math.Max(rate.Min, perS)) : own[rate];
        return new(own);
    }
}
