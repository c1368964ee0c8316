namespace WalSweep.Readers;

/// <summary>Checks a file of text. Its reader puts <see cref="Unknown"/> in place of each letter that is not UTF-8.</summary>
internal static class TextFile
{
    public const char Unknown = '\uFFFD';

    private const string _advice = "save the file as UTF-8";

    /// <summary>Refuses a file with NUL bytes, or with unknown letters that an option may be meant to match.</summary>
    public static void Check(string path, ColumnChoice choice)
    {
        switch (FirstLineWith('\0', path))
        {
            case 1 when choice.Unread is null:
                throw new LogException(1, $"this line has NUL bytes, so the file is damaged or in another encoding; {_advice}");
            case { } line:
                choice.RefuseUnread(line, "this line has NUL bytes, which a crash leaves in place of data");
                break;
        }

        var special = choice.Options.Select(option => option.Value).FirstOrDefault(text => !Ascii.IsValid(text) && !text.Contains(Unknown));
        if (special is not null && FirstLineWith(Unknown, path) is { } foreign)
        {
            throw new LogException(foreign, $"this line is not UTF-8, so {QuotedText.Of(special)} cannot be matched; {_advice}");
        }
    }

    /// <summary>Adds the cause to a problem that quotes unknown letters.</summary>
    public static LogProblem Explain(LogProblem problem, string path) =>
        problem.Message.Contains(Unknown) && FirstLineWith(Unknown, path) is { } line
            ? problem with { Message = $"{problem.Message.TrimEnd('.')}. Line {line} is not UTF-8: {_advice}" }
            : problem;

    private static int? FirstLineWith(char letter, string path)
    {
        using var reader = SharedFile.OpenText(path);
        var (buffer, line) = (new char[1 << 16], 1);
        while (reader.Read(buffer) is > 0 and var length)
        {
            var found = buffer.AsSpan(0, length).IndexOf(letter);
            line += buffer.AsSpan(0, found < 0 ? length : found).Count('\n');
            if (found >= 0)
            {
                return line;
            }
        }

        return null;
    }
}
