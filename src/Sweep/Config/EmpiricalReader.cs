using System.Security.Cryptography;
using WalSweep.Readers;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>Reads measured values. The config lock embeds them, so a sweep can be resumed and replayed without their file.</summary>
internal sealed class EmpiricalReader(ErrorList errors, NumberReader numbers, string folder)
{
    public const int MaxObservations = ObservedValues.MaxValues;

    public const string File = "file";
    public const string Column = "column";
    public const string Unit = "unit";
    public const string Start = "start";
    public const string End = "end";
    public const string Time = "time";
    public const string State = "state";
    public const string Down = "down";
    public const string Host = "host";
    public const string Sheet = "sheet";
    public const string Where = "where";
    public const string Min = "min";
    public const string Max = "max";
    public const string Sha256 = "sha256";

    private int _observations;

    /// <summary>Adds errors and returns null if the spec is invalid.</summary>
    /// <exception cref="ArgumentException">The values do not form a distribution.</exception>
    public EmpiricalSpec? Read(ParameterDefinition definition, LocatedValue value)
    {
        var inline = value.Find(SpecReader.Values) is not null;
        var unitKeys = Units.NeedsUnit(definition.Unit) ? new[] { Unit } : [];
        string[] fileKeys = [File, Sheet, Column, Unit, Where, Min, Max, .. ChoiceKeys.Details.Select(detail => detail.Key)];
        var isValid = inline
            ? errors.CheckKeys(value, [SpecReader.Values, Unit, Sha256], required: [SpecReader.Values, .. unitKeys])
            : definition.Unit == UnitKind.Duration
            ? errors.CheckKeys(value, [.. fileKeys, Start, End, Time, State, Down, Host, ChoiceKeys.CheckEvery], required: [File])
            : errors.CheckKeys(value, fileKeys, required: [File, Column, .. unitKeys]);
        if (!isValid || ReadUnit(definition, value, inline) is not { } unit)
        {
            return null;
        }

        if (definition == VolumeParameters.WriteRate && !inline)
        {
            var message = "each scenario keeps one of these rates from start to end, so long outages get a wrong size. "
                + "To follow writes over time, use walsweep size --writes";
            errors.Warnings.Add(new(value.Place, value.Path, message));
        }

        var observations = inline ? ReadInline(definition, value, unit, out var digest) : ReadFile(definition, value, unit, out digest);
        _observations += observations?.Count ?? 0;
        if (_observations > MaxObservations)
        {
            errors.Add(value, string.Create(
                CultureInfo.InvariantCulture, $"expected at most {MaxObservations:N0} measured values in the whole config, found more"));
            return null;
        }

        return observations is null ? null : new EmpiricalSpec([.. observations], digest, definition.IsWhole);
    }

    /// <summary>The unit's suffix, if given, and whether it counts entries or bytes.</summary>
    private (string? Suffix, UnitKind Kind)? ReadUnit(ParameterDefinition definition, LocatedValue value, bool inline)
    {
        if (value.Find(Unit) is not { } given)
        {
            return (null, definition.Unit);
        }

        if (!inline && definition.Unit == UnitKind.Duration && UnitWord.Names.Contains(given.Text))
        {
            return (given.Text, definition.Unit);
        }

        foreach (var kind in Units.WrittenAs(definition.Unit))
        {
            if (given.Kind == JsonKind.Text && Units.Suffixes(kind).Contains(given.Text))
            {
                return kind == definition.Unit || numbers.HasEntrySize(given) ? (given.Text, kind) : null;
            }
        }

        var known = string.Join(", ", Units.WrittenAs(definition.Unit).SelectMany(Units.Suffixes).Where(suffix => suffix.Length > 0));
        errors.AddExpected(given, known.Length > 0 ? $"one of {known}" : "no unit");
        return null;
    }

    private List<double>? ReadInline(
        ParameterDefinition definition, LocatedValue value, (string? Suffix, UnitKind Kind) unit, out string? digest)
    {
        var source = value.Find(Sha256);
        digest = source?.Text;
        if (source is not null && (source.Kind != JsonKind.Text || !FieldRules.IsSha256(source.Text)))
        {
            errors.AddExpected(source, "64 hexadecimal digits in lower case");
        }

        var list = value.Find(SpecReader.Values)!;
        if (list.Items.Count == 0)
        {
            errors.AddExpected(list, "a list of numbers");
            return null;
        }

        var observations = new List<double>(list.Items.Count);
        foreach (var item in list.Items)
        {
            if (item.Kind == JsonKind.Number && Units.TryParse(item.Text, unit.Suffix ?? "", unit.Kind, out var number))
            {
                observations.Add(numbers.Convert(definition, number, unit.Kind));
            }
            else
            {
                errors.Add(item.Place, list.Path, $"expected a number that is not negative, found {item.Describe()}");
            }
        }

        return observations.Count == list.Items.Count ? observations : null;
    }

    private List<double>? ReadFile(
        ParameterDefinition definition, LocatedValue value, (string? Suffix, UnitKind Kind) unit, out string? digest)
    {
        digest = null;
        var file = value.Find(File)!;
        if (file.Kind != JsonKind.Text || file.Text.Length == 0)
        {
            errors.AddExpected(file, "the name of a file");
            return null;
        }

        if (ReadBounds(definition, value) is not var (min, max) || new ChoiceKeys(errors).Read(value, unit.Suffix) is not { } choice)
        {
            return null;
        }

        var place = PathText.Resolve(folder, file.Text);
        var shown = Path.Combine(Path.GetDirectoryName(value.Place.File) ?? "", file.Text);
        try
        {
            digest = DigestOf(place);
            var request = RequestFor(definition, unit.Kind);
            var verdict = FileReader.ReadValues(place, choice, request, one => Summary(one, unit.Kind));
            if (!verdict.IsDecided)
            {
                var (problem, offers, _) = verdict.Question;
                var listed = string.Concat(offers.Select(offer => $"\n  Read {ChoiceKeys.Offered(offer, choice)}"));
                errors.Add(value, $"{new TextPlace(shown, problem.LineNumber)}: {problem.Message}.{listed}");
                return null;
            }

            var read = verdict.Value;
            if (request.AreOutages && value.Find(Max) is null
                && 2 * read.Values.Count(length => length > definition.Max) < read.Values.Count)
            {
                LeaveOutLongest(definition, read.Values, value);
            }

            errors.Warnings.AddRange(read.Notes.Concat(verdict.Notes).Select(note => new ConfigError(new(shown), value.Path, note)));
            return Within(min, max, read.Values.ConvertAll(number => numbers.Convert(definition, number, unit.Kind)),
                $"column {QuotedText.Of(read.Column)} of {QuotedText.Of(shown)}", value);
        }
        catch (Exception refusal) when (refusal is IOException or UnauthorizedAccessException or ArgumentException)
        {
            errors.Add(file, $"{QuotedText.Of(shown)} cannot be read: {BoundedFile.ReasonOf(refusal)}");
        }
        catch (LogException refusal)
        {
            AddErrors(refusal, shown, value);
        }

        return null;
    }

    /// <summary>If an option can fix a problem, the error blames the config, not the log.</summary>
    private void AddErrors(LogException refusal, string file, LocatedValue value)
    {
        foreach (var (lineNumber, message, column, option) in refusal.Problems)
        {
            var line = new TextPlace(file, lineNumber);
            if (option is null)
            {
                errors.Add(line, column, message);
            }
            else
            {
                errors.Add(value.Find(option) ?? value, $"{line}: {message}");
            }
        }
    }

    /// <summary>A sweep draws from all values, so readings agree only if their mean and their largest value do.</summary>
    internal static Answer Summary(ObservedValues read, UnitKind kind)
    {
        if (read.Values is not [_, ..] values)
        {
            return new("no values", 0, 0);
        }

        var count = values.Count == 1 ? "1 value of" : FormattableString.Invariant($"{values.Count:N0} values of up to");
        var text = $"{count} {Units.Format(values.Max(), kind)}";
        return new(text, values.Average(), values.Max());
    }

    private static LogRequest RequestFor(ParameterDefinition definition, UnitKind kind)
    {
        double? Parse(string text, string? suffix) =>
            (suffix is null ? Units.TryParse(text, kind, out var number) : Units.TryParse(text, suffix, kind, out number)) ? number : null;
        var numbers = kind == UnitKind.Duration ? null : new NumberSyntax(Parse, definition.IsWhole);
        return new(SubjectOf(definition)) { WarnsOfNotes = true, Numbers = numbers };
    }

    /// <summary>Empty for a file that is too large, which the reader refuses.</summary>
    private static string DigestOf(string path)
    {
        InputFiles.Note(path);
        BoundedFile.RequireRegular(path);
        using var bytes = SharedFile.OpenRead(path);
        return bytes.Length > FileReader.MaxBytes ? "" : Convert.ToHexStringLower(SHA256.HashData(bytes));
    }

    private static LogSubject SubjectOf(ParameterDefinition definition) =>
        definition.Section != ParameterSection.Weather || definition.Unit != UnitKind.Duration ? LogSubject.Values
        : definition == WeatherParameters.Outage || definition == WeatherParameters.PrimaryLoss
            || definition == WeatherParameters.ControlOutage
            ? LogSubject.Outages
            : LogSubject.Weather;

    /// <summary>A few months-long repairs should not invalidate a log.</summary>
    private void LeaveOutLongest(ParameterDefinition definition, List<double> outagesS, LocatedValue value)
    {
        var all = outagesS.Count;
        var removed = outagesS.RemoveAll(length => length > definition.Max);
        if (removed > 0)
        {
            var longest = Units.Format(definition.Max, definition.Unit);
            var message =
                FormattableString.Invariant($"the sweep leaves out {removed:N0} of {all:N0} outages: it can simulate at most {longest}");
            errors.Warnings.Add(new(value.Place, value.Path, message));
        }
    }

    private (double Min, double Max)? ReadBounds(ParameterDefinition definition, LocatedValue value)
    {
        // A bound in MB/s does not make the values rates in bytes, so the shared reader must not count it.
        var bounds = new NumberReader(errors) { EntryBytes = numbers.EntryBytes };
        var min = value.Find(Min) is { } low ? bounds.Read(definition, low) : 0;
        var max = value.Find(Max) is { } high ? bounds.Read(definition, high) : double.PositiveInfinity;
        if (min > max)
        {
            errors.Add(
                value,
                $"the lower bound {Units.Format(min.Value, definition.Unit)} must not exceed the upper bound "
                    + $"{Units.Format(max.Value, definition.Unit)}");
            return null;
        }

        return min is null || max is null ? null : (min.Value, max.Value);
    }

    private List<double>? Within(double min, double max, List<double> observations, string source, LocatedValue value)
    {
        var all = observations.Count;
        var outside = observations.RemoveAll(observation => observation < min || observation > max);
        if (observations.Count == 0)
        {
            errors.Add(value, outside == 0 ? $"{source} has no values" : $"no value in {source} lies between min and max");
            return null;
        }

        if (outside > 0)
        {
            errors.Warnings.Add(new(
                value.Place, value.Path,
                string.Create(
                    CultureInfo.InvariantCulture, $"{outside:N0} of {all:N0} observations lie outside min and max, and are left out")));
        }

        return observations;
    }
}
