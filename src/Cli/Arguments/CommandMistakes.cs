using System.CommandLine;
using System.CommandLine.Parsing;
using WalSweep.Readers.Files;

namespace WalSweep.Cli;

/// <summary>Explains usage errors. System.CommandLine's own messages lack suggestions and examples.</summary>
internal static class CommandMistakes
{
    private const string _unknownOption = "Unknown option ";

    /// <summary>One line per mistake. <paramref name="example"/> is shown if an argument is missing.</summary>
    public static IReadOnlyList<string> In(ParseResult call, string? example)
    {
        var command = call.CommandResult.Command;
        if (NameAfterDoubleDash(call) is { } name)
        {
            return [$"Remove the \"--\". It turns \"{name}\" into a plain argument."];
        }

        if (command.Action is null)
        {
            return [call.UnmatchedTokens is [var word, ..]
                ? UnknownCommand(word, call.UnmatchedTokens.Skip(1), command)
                : Missing("A command", example)];
        }

        string[] mistakes = [.. call.Errors.Select(error => MistakeOf(error, call, example))];

        // The word after an unknown option is usually its value, not another mistake.
        string[] options = [.. mistakes.Where(mistake => mistake.StartsWith(_unknownOption, StringComparison.Ordinal))];
        return options.Length > 0 ? options : mistakes;
    }

    public static string UnknownOption(string word, Command command) =>
        $"{_unknownOption}{word}.{Suggestion(NearestWord.To(word.Split('=')[0], command.Options.Select(option => option.Name)))}";

    /// <summary>The first command or option that the parser ignored because it follows "--".</summary>
    private static string? NameAfterDoubleDash(ParseResult call)
    {
        var command = call.CommandResult.Command;
        var names = command.Options.Concat(call.RootCommandResult.Command.Options)
            .SelectMany(option => option.Aliases.Append(option.Name)).Concat(command.Subcommands.Select(verb => verb.Name));
        return call.Tokens.SkipWhile(token => token.Type != TokenType.DoubleDash).Select(token => token.Value)
            .FirstOrDefault(word => names.Contains(word.Split('=')[0]));
    }

    private static string UnknownCommand(string word, IEnumerable<string> rest, Command root)
    {
        if (word is "init" or "new")
        {
            string copy = CommandText.Of("configs", ShippedConfigs.Starter, "--out", ".");
            return $"Unknown command \"{word}\". To start a config of your own, copy this one and edit it:\n{copy}";
        }

        string[] commands = [.. root.Subcommands.Select(command => command.Name)];
        var nearest = NearestWord.To(word, commands);
        return word.StartsWith('-') ? UnknownOption(word, root)
            : nearest is null && word.Length > 0 && PathSuggestion.CommandFor(word) is { } meant && commands.Contains(meant[0])
                ? $"Unknown command \"{word}\". Did you mean this?\n{CommandText.Of([.. meant, .. rest])}"
            : $"Unknown command \"{word}\".{(nearest is null ? $" Expected one of {string.Join(", ", commands)}." : Suggestion(nearest))}";
    }

    private static string MistakeOf(ParseError error, ParseResult call, string? example)
    {
        string? unmatched = call.UnmatchedTokens.FirstOrDefault(word => error.Message.Contains($"'{word}'", StringComparison.Ordinal));
        return error.SymbolResult switch
        {
            OptionResult option when option.Tokens.Count < option.Option.Arity.MinimumNumberOfValues =>
                $"{option.Option.Name} needs a value.",
            ArgumentResult argument when argument.Tokens.Count < argument.Argument.Arity.MinimumNumberOfValues =>
                Missing(argument.Argument.Name, example),
            CommandResult command when unmatched is not null =>
                unmatched.StartsWith('-') ? UnknownOption(unmatched, command.Command) : $"Unexpected argument \"{unmatched}\".",
            _ => error.Message,
        };
    }

    private static string Missing(string what, string? example) => $"{what} is missing.{(example is null ? "" : $"\nExample: {example}")}";

    private static string Suggestion(string? word) => word is null ? "" : $" Did you mean {word}?";
}

/// <summary>Suggests corrections for typos.</summary>
internal static class NearestWord
{
    /// <summary>The closest candidate; null if none is close.</summary>
    public static string? To(string word, IEnumerable<string> candidates)
    {
        int mostTypos = Math.Max(1, word.Length / 3);
        return candidates.Select(candidate => (Candidate: candidate, Typos: Typos(word, candidate)))
            .Where(found => found.Typos <= mostTypos).OrderBy(found => found.Typos).FirstOrDefault().Candidate;
    }

    /// <summary>The edit distance, except that it is 1 if either word is a prefix of the other.</summary>
    private static int Typos(string word, string candidate)
    {
        if (word != candidate && word.Length > 0
            && (candidate.StartsWith(word, StringComparison.Ordinal) || word.StartsWith(candidate, StringComparison.Ordinal)))
        {
            return 1;
        }

        return NearestKey.Distance(word, candidate);
    }
}
