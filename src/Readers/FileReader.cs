namespace WalSweep.Readers;

/// <summary>
/// The door of this project: a file and options go in, and outages, writes, volumes or a question come out. Each method takes
/// <c>answerOf</c>, which works out what the user would be told, or null if the reading would be refused later. Readings are compared by
/// these answers.
/// </summary>
/// <remarks>Each method throws a <see cref="LogException"/> if no reading fits the file.</remarks>
internal static class FileReader
{
    public const long MaxBytes = 512L << 20;

    /// <summary>Reads outages, or other measured values.</summary>
    public static Verdict<ObservedValues> ReadValues(
        string path, ColumnChoice choice, LogRequest request, Func<ObservedValues, Answer?> answerOf)
    {
        var readings = new Readings<ObservedValues>(path, new LogReader(path, request).Read, answerOf)
        {
            ExtremesOf = (log, leeway) => [log.Shifted(leeway.Places, -leeway.Most), log.Shifted(leeway.Places, leeway.Most)],
        };
        return readings.Decide(choice);
    }

    public static Verdict<WriteHistory> ReadWrites(string path, ColumnChoice choice, Func<WriteHistory, Answer?> answerOf) =>
        new Readings<WriteHistory>(path, new WriteHistoryReader(path).Read, answerOf).Decide(choice);

    public static Verdict<ListedVolumes> ReadVolumes(
        string path, ColumnChoice choice, VolumeRequest request, Func<ListedVolumes, Answer?> answerOf)
    {
        OrDoubt<ListedVolumes> Read(ColumnChoice each) => TableFile.Read(path, each, table => VolumeList.Read(table, request));
        return new Readings<ListedVolumes>(path, Read, answerOf).Decide(choice);
    }
}
