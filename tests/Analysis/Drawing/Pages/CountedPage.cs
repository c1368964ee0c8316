using System.Text.Json;
using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Pages;

/// <summary>
/// The report of slow-replay with fewer scenarios, plus its stored trials, so that tests can recount each cell. The recount shares only the
/// axes and the definition of outcomes with the report. Both have their own tests.
/// </summary>
[CollectionDefinition(Name)]
public sealed partial class CountedPage : ICollectionFixture<CountedPage>, IDisposable
{
    /// <summary>The collection name for the test classes that share it.</summary>
    internal const string Name = "counted page";

    /// <summary>Enough for some cells of V1.5 to disagree with analysis.</summary>
    private const int _count = 30_000;

    /// <summary>Its replay is slow, so every kind of cell occurs.</summary>
    private const string _config = "tests/configs/slow-replay.json";

    private const string _versions = "v1,v1_5,v2,v2_shared_control,v2_2";

    private readonly TemporaryFolder _folder = new();
    private readonly JsonElement[] _grids;

    public CountedPage()
    {
        File.WriteAllText(_folder["few.json"],
            Golden.Read(_config).Replace("\"count\": 200000", $"\"count\": {_count}", StringComparison.Ordinal));
        EveryMapPage.Run(_folder["few.json"], _folder["out"], "--protocols", _versions);
        var layout = new ResultsLayout(_folder["out"]);
        Config = SweepFolder.ReadLocked(layout)!;
        Trials = TrialsOf(layout.RowsPath(0));
        Assert.Equal(_count * Config.Protocols.Count, Trials.Count);
        var page = File.ReadAllText(PathOf(EveryMapPage.FileName));
        _grids = [.. Cells().Matches(page).SelectMany(block => PageNotes.GridsOf(block.Groups[1].Value))];
    }

    /// <summary>Its maps, and the names that their figures end in.</summary>
    internal static (string Map, string Suffix)[] Maps { get; } =
        [(MapPlan.OutageByWriteRate, ""), (MapPlan.OutageByLoad, "-load"), (MapPlan.Plane, "-plane")];

    internal SweepConfig Config { get; }

    /// <summary>The versions that have maps of outcomes, with their indexes.</summary>
    internal IEnumerable<(int Index, ProtocolVersion Item)> Mapped =>
        Config.Protocols.Index().Where(version => ProtocolVersion.Generations.Contains(version.Item));

    /// <summary>The trials of each scenario are adjacent, in version order.</summary>
    internal IReadOnlyList<StoredTrial> Trials { get; }

    internal string PathOf(string file) => Path.Combine(_folder["out"], "report", file);

    internal SweepMap MapOf(string name) => new MapPlan(Config).Maps.Single(map => map.Name == name);

    /// <summary>
    /// The fields that the page shows for each cell of a map, or null for an empty cell. Cells go row by row from the lower left
    /// corner.
    /// </summary>
    internal List<Dictionary<string, string>?> CardsOf(SweepMap map, string name)
    {
        string LabelOf(JsonElement grid, string axis) => grid.GetProperty(axis).GetProperty("label").GetString()!;
        var grid = _grids.Single(grid => grid.GetProperty("name").GetString() == name && LabelOf(grid, "x") == map.X.Axis.Label
            && LabelOf(grid, "y") == map.Y.Axis.Label);
        string[] fields = [.. grid.GetProperty("fields").EnumerateArray().Select(field => field.GetProperty("label").GetString()!)];
        var cells = grid.GetProperty("cells").EnumerateArray().Select(cell => cell.ValueKind != JsonValueKind.Array ? null
            : fields.Zip(cell.EnumerateArray()).ToDictionary(field => field.First, field => field.Second.GetString()!)).ToList();
        Assert.Equal(map.X.Axis.CellCount * map.Y.Axis.CellCount, cells.Count);
        return cells;
    }

    /// <summary>The cell of a trial on a map, counted as <see cref="CardsOf"/> does; −1 for one that lies in none.</summary>
    internal int CellOf(SweepMap map, StoredTrial trial)
    {
        double RetainedEntries() => Constant(VolumeParameters.RetentionBytes) / Constant(VolumeParameters.EntryBytes);
        var (x, y) = map.Name switch
        {
            MapPlan.OutageByWriteRate => (trial.OutageS, trial.WriteRatePerS),
            MapPlan.OutageByLoad => (trial.OutageS, trial.WriteRatePerS / trial.CatchupRatePerS),
            _ => (trial.BacklogEntries / RetainedEntries(), trial.WriteRatePerS / trial.CatchupRatePerS),
        };
        var (column, row) = (map.X.Axis.CellOf(x), map.Y.Axis.CellOf(y));
        return column < 0 || row < 0 ? -1 : (row * map.X.Axis.CellCount) + column;
    }

    public void Dispose() => _folder.Dispose();

    private double Constant(ParameterDefinition definition) => ((ConstantSpec)Config.Specs[definition]).Value;

    private static List<StoredTrial> TrialsOf(string path)
    {
        using var reader = RowReader.Open(path);
        RowColumn Named(string name) => reader.Schema.Columns.Single(column => column.Name == name);
        var cursor = reader.Read(
        [
            reader.Schema.Protocol, RowColumns.FirstOutageS, Named("write_rate_per_s"), Named("catchup_rate_per_s"),
            RowColumns.BacklogEntries,
            RowColumns.Ended, RowColumns.Path, RowColumns.Explicit, RowColumns.NeedlessRebuild, RowColumns.RecoveryS,
        ]);
        var trials = new List<StoredTrial>();
        while (cursor.MoveNext())
        {
            for (var row = 0; row < cursor.RowCount; row++)
            {
                double Value(int place) => cursor.Number(place, row);
                var kind = OutcomeKinds.Of((Ending)Value(5), (RecoveryPath)Value(6), Value(7) != 0);
                trials.Add(new StoredTrial((int)Value(0), Value(1), Value(2), Value(3), Value(4), kind, Value(8) != 0, Value(9)));
            }
        }

        return trials;
    }

    [GeneratedRegex("""<script type="application/json" class="cells">(.*?)</script>""", RegexOptions.Singleline)]
    private static partial Regex Cells();
}

/// <summary>A row of a sweep. Missing values are NaN.</summary>
internal sealed record StoredTrial(int ProtocolIndex, double OutageS, double WriteRatePerS, double CatchupRatePerS, double BacklogEntries,
    OutcomeKind OutcomeKind, bool IsNeedlessRebuild, double RecoveryS);
