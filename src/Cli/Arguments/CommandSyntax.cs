using System.CommandLine;
using System.CommandLine.Parsing;

namespace WalSweep.Cli;

/// <summary>The kinds of options and arguments. <c>value</c> names a value in the help, and <c>expected</c> in errors.</summary>
internal static class CommandSyntax
{
    public static Argument<string?> OptionalArgument(string name, string description) =>
        new(name) { Description = description, Arity = ArgumentArity.ZeroOrOne };

    public static Option<bool> Flag(string name, string description) => new(name) { Description = description };

    public static Option<string?> TextOption(string name, string value, string description) =>
        new(name) { Description = description, HelpName = value };

    public static Option<string?> PathOption(string name, string value, string description, string expected) =>
        TextOption(name, value, description).Expecting(expected, text => text.Length > 0 && !IsOption(text));

    public static Option<string?> OutputOption(string name, string description) => PathOption(name, "FILE", description, "a file to write");

    /// <summary>Whether the user forgot a path, so that the next option took its place.</summary>
    private static bool IsOption(string text) => text.StartsWith("--", StringComparison.Ordinal) && !Path.Exists(text);

    public static Option<string?> Expecting(this Option<string?> option, string expected, Func<string, bool> isValid)
    {
        option.Validators.Add(result =>
        {
            if (result.Tokens is [{ Value: var text }] && !isValid(text))
            {
                result.AddError(Unexpected(option.Name, expected, text));
            }
        });
        return option;
    }

    /// <summary><paramref name="parse"/> returns null for an invalid value.</summary>
    public static Option<T?> ParsedOption<T>(string name, string value, string description, string expected, Func<string, T?> parse)
        where T : struct
    {
        return new(name) { Description = description, HelpName = value, CustomParser = Parse };

        T? Parse(ArgumentResult result)
        {
            var parsed = parse(result.Tokens[0].Value);
            if (parsed is null)
            {
                result.AddError(Unexpected(name, expected, result.Tokens[0].Value));
            }

            return parsed;
        }
    }

    /// <summary>Takes some of the known values by their spelling, with commas between. Without the option, the list is empty.</summary>
    public static Option<T[]?> ListOption<T>(string name, string value, string what, string ifAbsent, T[] known)
        where T : struct, Enum
    {
        string[] words = [.. known.Select(one => Spelling.Of(one))];
        var description = $"{what}, separated by commas: {string.Join(", ", words)}, or all. [default: {ifAbsent}]";
        T[]? Chosen(string[] given) => [.. known.Where(one => given.Contains(Spelling.Of(one)))];
        return WordsOption(name, value, description, words, Chosen, all: "all");
    }

    /// <summary>Takes some of the words, with commas between. <paramref name="all"/> alone stands for every word.</summary>
    public static Option<T> WordsOption<T>(
        string name, string value, string description, string[] words, Func<string[], T> convert, string? all = null)
    {
        var option = new Option<T>(name) { Description = description, HelpName = value, Arity = ArgumentArity.ExactlyOne };
        option.CompletionSources.Clear();
        option.CompletionSources.Add(words);
        option.CustomParser = result =>
        {
            var given = result.Tokens[0].Value.ToLowerInvariant().Split(',', StringSplitOptions.TrimEntries);
            given = given is [var only] && only == all ? words : given;
            foreach (string unknown in given.Except(words))
            {
                result.AddError(NotOneOf(name, words, unknown));
            }

            return convert(given);
        };
        return option;
    }

    public static string NotOneOf<T>(string name, IEnumerable<T> known, string found) =>
        Unexpected(name, $"one of {string.Join(", ", known)}", found);

    private static string Unexpected(string name, string expected, string found) => $"{name}: expected {expected}, found \"{found}\"";

    /// <summary>The options that were typed and are wanted, as words for another command.</summary>
    public static string[] TypedOptions(ParseResult call, Predicate<Option> isWanted) =>
    [
        .. call.CommandResult.Children.OfType<OptionResult>().Where(given => !given.Implicit && isWanted(given.Option)).SelectMany(WordsOf),
    ];

    private static IEnumerable<string> WordsOf(OptionResult given) =>
        given.Tokens.Count == 0 ? [given.Option.Name] : given.Tokens.SelectMany(token => (string[])[given.Option.Name, token.Value]);
}
