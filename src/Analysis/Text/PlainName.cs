using System.Buffers;

namespace WalSweep.Analysis.Text;

/// <summary>Names of figures, sections and tables, which become file names, anchors and CSS selectors.</summary>
internal static class PlainName
{
    private static readonly SearchValues<char> _characters = SearchValues.Create("abcdefghijklmnopqrstuvwxyz0123456789-");

    /// <summary>Returns the name if it is valid. <paramref name="what"/> begins the error message.</summary>
    /// <exception cref="ArgumentException">It is empty or has other characters than lower-case letters, digits and hyphens.</exception>
    internal static string Require(string name, string what) =>
        name.Length > 0 && !name.AsSpan().ContainsAnyExcept(_characters)
            ? name
            : throw new ArgumentException($"{what} must be lower-case letters, digits and hyphens, found '{name}'.", nameof(name));
}
