namespace WalSweep.Sweep.Config;

/// <summary>A mistake in a config.</summary>
/// <param name="Place">Where.</param>
/// <param name="Path">The key it concerns, such as parameters.write_rate; empty if none.</param>
/// <param name="Message">What was expected, and what was found.</param>
public sealed record ConfigError(TextPlace Place, string Path, string Message)
{
    /// <summary>Whether it is a key, version or word that this program does not know. A newer release may know it.</summary>
    internal bool IsUnknownName { get; init; }

    /// <summary>Whether a comparison would avoid it by running each setup as a sweep of its own.</summary>
    internal bool NeedsSeparateRuns { get; init; }

    /// <summary>file:line:column: path: message.</summary>
    public override string ToString() => Path.Length == 0 ? $"{Place}: {Message}" : $"{Place}: {Path}: {Message}";
}

/// <summary>A place in a file.</summary>
/// <param name="File">The path as given: the config, or a file that it names.</param>
/// <param name="LineNumber">From 1; 0 for the whole file.</param>
/// <param name="ColumnNumber">In characters, from 1; 0 for the whole line.</param>
public readonly record struct TextPlace(string File, int LineNumber = 0, int ColumnNumber = 0)
{
    /// <summary>file:line:column, as editors and terminals understand it.</summary>
    public override string ToString()
    {
        var line = LineNumber > 0 ? string.Create(CultureInfo.InvariantCulture, $":{LineNumber}") : "";
        return ColumnNumber > 0 ? string.Create(CultureInfo.InvariantCulture, $"{File}{line}:{ColumnNumber}") : File + line;
    }
}

/// <summary>A config is invalid.</summary>
/// <param name="errors">At least one. The message has them all.</param>
public sealed class ConfigException(IReadOnlyList<ConfigError> errors) : Exception(string.Join('\n', errors))
{
    /// <summary>All errors, sorted by position.</summary>
    public IReadOnlyList<ConfigError> Errors { get; } = errors;
}

/// <summary>Collects errors. Beyond the first hundred, it only counts them.</summary>
internal sealed class ErrorList
{
    private const int _mostReported = 100;

    private readonly List<ConfigError> _errors = [];
    private int _unreported;

    public bool IsEmpty => _errors.Count == 0;

    public int Count => _errors.Count + _unreported;

    /// <summary>Lets callers skip building an expensive message that would be dropped.</summary>
    public bool IsFull => _errors.Count >= _mostReported;

    public List<ConfigError> Warnings { get; } = [];

    public void Add(LocatedValue value, string message) => Add(value.Place, IsFull ? "" : value.Path, message);

    public void AddExpected(LocatedValue value, string expected, string hint = "") =>
        Add(value, $"expected {expected}, found {value.Describe()}{hint}");

    public void Add(TextPlace place, string path, string message) => Add(new(place, path, message));

    /// <summary>Adds an error that is <see cref="ConfigError.IsUnknownName"/>.</summary>
    public void AddUnknown(TextPlace place, string path, string message) => Add(new(place, path, message) { IsUnknownName = true });

    /// <summary>Adds an error that <see cref="ConfigError.NeedsSeparateRuns"/>.</summary>
    public void AddNeedingSeparateRuns(LocatedValue value, string message) =>
        Add(new ConfigError(value.Place, value.Path, message) { NeedsSeparateRuns = true });

    public void Add(ConfigError error)
    {
        if (IsFull)
        {
            _unreported++;
        }
        else
        {
            _errors.Add(error);
        }
    }

    /// <exception cref="ConfigException">There are errors.</exception>
    public void ThrowIfAny()
    {
        if (IsEmpty)
        {
            return;
        }

        var file = _errors[0].Place.File;
        var sorted =
            _errors.OrderBy(e => e.Place.File == file ? 0 : 1).ThenBy(e => e.Place.LineNumber).ThenBy(e => e.Place.ColumnNumber).ToList();
        if (_unreported > 0)
        {
            sorted.Add(new(new(file), "", string.Create(CultureInfo.InvariantCulture, $"and {_unreported} more errors")));
        }

        throw new ConfigException(sorted);
    }
}
