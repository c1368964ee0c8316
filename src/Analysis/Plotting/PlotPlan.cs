using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Measures;
using WalSweep.Readers.Files;

namespace WalSweep.Analysis.Plotting;

/// <summary>A request that is checked against a sweep, with its defaults filled in and its bins chosen.</summary>
internal sealed record PlotPlan
{
    private const int _fewestBins = 6, _coarseBins = 32, _mostLineBins = 64, _mostMapBins = 128;
    private const int _fewestAskedBins = 2, _mostDefaultPanels = 6;

    /// <summary>These limit the memory. A quantile needs a histogram of several KiB in each cell.</summary>
    private const int _mostCells = 1 << 20, _mostHistograms = 1 << 15;

    /// <summary>The share of those limits that a plot may use without <c>--bins</c>.</summary>
    private const double _defaultMemoryShare = 0.25;

    private readonly PlotScan _rows;
    private readonly FieldExtent _across;
    private readonly FieldExtent? _up;

    /// <exception cref="ConfigException">The request does not fit the sweep.</exception>
    internal PlotPlan(SweepConfig config, PlotScan rows, PlotRequest request, bool mayLeaveOut)
    {
        (Config, _rows, Request) = (config, rows, request);
        if (request.Minus is { } name)
        {
            var subtracted = VersionNamed("--minus", name);
            Baseline = new(subtracted, config.Protocols.ToList().IndexOf(subtracted), config.Protocols.Count);
        }

        Versions = ChooseVersions();
        Fields = new SweepFields(config, rows, Versions);
        Measure = PlotMeasure.Parse(request.Show, Fields);
        if (Baseline is not null && Measure == PlotMeasure.Outcome)
        {
            throw PlotRequest.Refusal("--minus", "it needs one number, but outcome has three. Show caught_up, rebuilt or not_recovered.");
        }

        Filters = [.. request.Where.Select(text => RowFilter.Parse(text, Fields))];
        var (across, up, by) = ChooseFields();
        Faults = [.. NeededFault.Of(Fields, [.. new[] { across, up, by }.OfType<RowField>()], Filters)];
        Filters = [.. Filters, .. Faults.Select(fault => fault.FilterIn(Fields))];

        RowField?[] used = [across, up, by, Measure.Field, .. Filters.Select(filter => filter.Field)];
        DividesByRetention = used.Any(field => field?.Derived == DerivedValue.MissedOverRetention);
        static bool ReservesWal(ProtocolVersion version) => version.ReservesToBreakEven;
        if (mayLeaveOut && DividesByRetention && !Versions.All(ReservesWal))
        {
            // V1 ignores the retention too, but stays as the baseline that shows what the retention gains.
            LeftOut = Array.FindAll(Versions, ReservesWal);
            Versions = [.. Versions.Except(LeftOut)];
            Fields = new SweepFields(config, rows, Versions);
        }

        PlaceOfVersion = [.. config.Protocols.Select(version => Array.IndexOf(Versions, version))];
        By = by is null ? null : PlotBins.OfPanels(by, ExtentOf(by));
        (_across, _up) = (ExtentOf(across), up is null ? null : ExtentOf(up));
        (Across, Up) = Cut(across, up, rows.Scenarios);
        var cells = Splits.Aggregate((long)Versions.Length, (product, bins) => product * bins.Count);
        if (request.Bins is not null && cells > MostCells)
        {
            throw PlotRequest.Refusal("--bins", $"this needs {NumberText.Count(cells)} cells, but the limit for {Measure.Name} is "
                + $"{NumberText.Count(MostCells)}. Use fewer bins, or fewer panels with --protocols or --where.");
        }
    }

    internal SweepConfig Config { get; }

    internal PlotRequest Request { get; }

    internal ProtocolVersion[] Versions { get; }

    /// <summary>Whether an axis, the panels, a filter or the measure is missed WAL ÷ retention.</summary>
    internal bool DividesByRetention { get; }

    /// <summary>The versions that are not plotted, because the plot divides by a retention that they ignore.</summary>
    internal ProtocolVersion[] LeftOut { get; } = [];

    /// <summary>For each version of the rows, its place in <see cref="Versions"/>, or −1.</summary>
    internal int[] PlaceOfVersion { get; }

    internal SweepFields Fields { get; }

    internal PlotMeasure Measure { get; }

    internal Baseline? Baseline { get; }

    /// <summary>The request's conditions, and then one for each of the <see cref="Faults"/>.</summary>
    internal RowFilter[] Filters { get; }

    internal NeededFault[] Faults { get; }

    internal PlotBins Across { get; private init; }

    /// <summary>Null for lines and stacks.</summary>
    internal PlotBins? Up { get; private init; }

    internal PlotBins? By { get; }

    /// <summary>Cells are numbered by version, and then by these bins.</summary>
    internal PlotBins[] Splits => [.. new[] { By, Up, Across }.OfType<PlotBins>()];

    /// <summary>The write rate in bytes gives the default map too.</summary>
    internal bool HasDefaultAxes =>
        Request.Across is null && (Request.Up is null || Fields.Find("--up", Request.Up).Derived == DerivedValue.WriteBytes);

    /// <summary>The fields on the axes, and the one that is shown.</summary>
    internal IEnumerable<RowField> DrawnFields => Splits.Select(bins => bins.Field).Append(Measure.Field).OfType<RowField>();

    /// <summary>Whether the versions share their panels, with a line each.</summary>
    internal bool IsOfLines => Up is null && Measure != PlotMeasure.Outcome;

    private int MostCells =>
        (Measure.Measure.Statistic is Statistic.Median or Statistic.P99 ? _mostHistograms : _mostCells) / (Baseline is null ? 1 : 2);

    /// <summary>The plan with bins that suit this many scenarios; null if they are the same.</summary>
    internal PlotPlan? CoarserFor(long scenarios)
    {
        var (across, up) = Cut(Across.Field, Up?.Field, scenarios);
        var hasSameBins = across.Count == Across.Count && up?.Count == Up?.Count;
        return hasSameBins ? null : this with { Across = across, Up = up };
    }

    /// <summary>Says which values each filter's column has, so that the user can correct it.</summary>
    internal ConfigException NoMatch()
    {
        string ValuesOf(RowField field) => FieldExtent.InRows(field, _rows, PlaceOfVersion, []) switch
        {
            null => $"{field.Key} has no values.",
            { Values: { } values } => $"{field.Key} is {string.Join(" or ", values.Select(field.Text))}.",
            var range => $"{field.Key} runs from {field.Text(range.StartsAtZero ? 0 : range.Min)} to {field.Text(range.Max)}"
                + (range.HasInfinity ? $", or is {field.WordForInfinity}." : "."),
        };
        var lines = Filters.Select(filter => filter.Field).Distinct().Select(field => $"\n  {ValuesOf(field)}");
        return PlotRequest.Refusal("--where", $"no row has {DisplayText.Listed(Filters.Select(filter => filter.Text))}. "
            + $"Change or drop a condition. In this sweep:{string.Concat(lines)}");
    }

    private ProtocolVersion[] ChooseVersions()
    {
        var wanted = Request.Protocols.Count > 0
            ? Request.Protocols.Select(name => VersionNamed("--protocols", name)).Distinct()
            : Config.Protocols.OrderBy(ProtocolList.ReadingPlaceOf);
        ProtocolVersion[] versions = [.. wanted.Where(version => version != Baseline?.Version)];
        return versions.Length > 0
            ? versions
            : throw PlotRequest.Refusal("--minus", "it needs two different versions, as in --protocols v2 --minus v1_5.");
    }

    private ProtocolVersion VersionNamed(string option, string name)
    {
        string[] known = [.. Config.Protocols.Select(version => version.Name)];
        return ProtocolVersion.Find(name, Config.Protocols) ?? throw PlotRequest.Refusal(
            option, $"this sweep has no version {QuotedText.Of(name)}. It has {DisplayText.Listed(known)}.");
    }

    private (RowField Across, RowField? Up, RowField? By) ChooseFields()
    {
        List<RowField> taken = [];
        RowField? Named(string option, string? name)
        {
            if (name is null)
            {
                return null;
            }

            var field = Fields.Find(option, name, prefersFlag: option == "--by");
            if (field.Column == _rows.Schema.Protocol)
            {
                throw PlotRequest.Refusal(option, "each version already has its own map or line. Choose versions with --protocols.");
            }

            if (taken.Contains(field))
            {
                throw PlotRequest.Refusal(option, $"{field.Key} is already an axis. Choose another.");
            }

            taken.Add(field);
            return field;
        }

        var (across, up, by) = (Named("--across", Request.Across), Named("--up", Request.Up), Named("--by", Request.By));
        List<RowField> free = [.. Fields.Chosen.Except(taken).Where(field => ValueCount(field) != 1)];
        if (up?.Derived == DerivedValue.WriteBytes)
        {
            free.RemoveAll(field => field.Parameter == VolumeParameters.WriteRate);
        }

        across ??= free.FirstOrDefault() ?? throw PlotRequest.Refusal(
            "--across", "no varying parameter is left for this axis. Name a column, such as restarted, or vary more in the config.");
        if (HasDefaultAxes)
        {
            up ??= free.ElementAtOrDefault(1);

            // A durability mode decides whether writes can be lost at all.
            by ??= Measure.Measure.IsLostWrites
                ? Fields.All.FirstOrDefault(one => one.Key == DurabilitySpec.Column)
                : null;
            by ??= free.Where(one => one != across && one != up)
                .FirstOrDefault(one => one.Parameter == VolumeParameters.RetentionBytes && ValueCount(one) <= _mostDefaultPanels);
        }

        return (across, up, by);
    }

    private int? ValueCount(RowField field) => FieldExtent.InConfig(field, Fields.Specs, Filters)?.Values?.Count;

    /// <summary>If no selected row has a value, any extent will do: counting then finds nothing, and says why.</summary>
    private FieldExtent ExtentOf(RowField field) => FieldExtent.InConfig(field, Fields.Specs, Filters)
        ?? FieldExtent.InRows(field, _rows, PlaceOfVersion, Filters)
        ?? new(0, 0, default, [0]);

    private (PlotBins Across, PlotBins? Up) Cut(RowField across, RowField? up, long scenarios)
    {
        var bins = Request.Bins is { } text ? ParseBins(text) : [DefaultBins(scenarios, _across), DefaultBins(scenarios, _up)];
        return (PlotBins.OfAxis(across, _across, bins[0]), up is null ? null : PlotBins.OfAxis(up, _up!, bins[^1]));
    }

    private int[] ParseBins(string text)
    {
        var bins = Array.ConvertAll(text.Split('x', 'X', '×'), word => int.TryParse(word, CultureInfo.InvariantCulture, out var n) ? n : 0);
        if (bins is not ([_] or [_, _]) || bins.Min() < _fewestAskedBins || bins.Max() > Axis.MaxCellCount)
        {
            throw PlotRequest.Refusal("--bins", $"expected one or two numbers from {_fewestAskedBins} to {Axis.MaxCellCount}, "
                + $"such as 64 or 96x64, found {QuotedText.Of(text)}.");
        }

        return bins is [_] || _up is not null
            ? bins
            : throw PlotRequest.Refusal("--bins", "this plot has only one axis with bins. Give one number, or add --up.");
    }

    /// <summary>Few scenarios get few bins, so that the cells are not mostly noise.</summary>
    private int DefaultBins(long scenarios, FieldExtent? extent)
    {
        // Noise shows more in a line than in a colour, and most in a measure of rare events.
        var isRare = Measure.IsFailure || Measure.Measure.Statistic is Statistic.P99 or Statistic.Peak;
        var cells = scenarios / (_up is null ? 300.0 : 30.0) / (isRare ? 7 : 1);
        var filled = BinsFor(cells);

        // Beyond a coarse grid, more rows give both smaller cells and less noise in each.
        var bins = Math.Min(filled, Math.Sqrt(filled * _coarseBins));
        var affordable = BinsFor(_defaultMemoryShare * MostCells / Versions.Length);
        var most = _up is null ? _mostLineBins : _mostMapBins;

        // A bin for 0 or "never" must stay wide enough to see.
        return (int)Math.Clamp(Math.Min(bins, affordable), _fewestBins, extent?.ExtraBins > 0 ? _coarseBins : most);
    }

    /// <summary>The bins on an axis that give each version this many cells.</summary>
    private double BinsFor(double cells)
    {
        cells /= By?.Count ?? 1;
        var listedBins = _up is null ? 1 : (_across.Values ?? _up.Values)?.Count;
        return cells / listedBins ?? Math.Sqrt(cells);
    }
}
