using System.Collections.Concurrent;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>The config of a sweep, checked and complete. Immutable.</summary>
public sealed class SweepConfig
{
    /// <summary>Most scenarios of a sweep.</summary>
    public const long MaxCount = 1_000_000_000_000;

    /// <summary>The largest integer that every JSON reader represents exactly.</summary>
    public const long MaxSeed = (1L << 53) - 1;

    private long _count;
    private Corrections _corrections;

    internal SweepConfig()
    {
    }

    /// <summary>Also its folder name: lower-case letters, digits, "_" and "-".</summary>
    public required string Name { get; init; }

    /// <summary>The question at the top of the report; the name if there is none.</summary>
    public required string Title { get; init; }

    /// <summary>A note by its author; may be empty.</summary>
    public required string Note { get; init; }

    /// <summary>The random seed, 0..<see cref="MaxSeed"/>.</summary>
    public required ulong Seed { get; init; }

    internal Sampler Sampler { get; init; }

    /// <summary>Scenarios, 1..<see cref="MaxCount"/>.</summary>
    public required long Count { get => _count; init => _count = value; }

    /// <summary>The versions in row order: as in <see cref="ProtocolVersion.All"/>, then variants and others by name.</summary>
    public required IReadOnlyList<ProtocolVersion> Protocols { get; init; }

    /// <summary>Which nodes must store a write before it is acknowledged.</summary>
    public required DurabilitySpec Durability { get; init; }

    /// <summary>Only scenarios whose index is a multiple of this have stored rows.</summary>
    public required long RowsEvery { get; init; }

    /// <summary>Warnings about settings without effect and omitted measured values.</summary>
    public IReadOnlyList<ConfigError> Warnings { get; internal init; } = [];

    /// <summary>Whether the user set <c>retention_time</c>, even if to its default.</summary>
    internal bool GivesTimeLimit { get; init; }

    /// <summary>How each parameter gets its value.</summary>
    public required SpaceSpecs Specs { get; init; }

    /// <summary>The current model version, or that of the results folder the config was read from.</summary>
    public int ModelVersion { get; private set; } = Simulation.ModelVersion;

    /// <summary>
    /// The tally format of the sweep's stored parts; null if there are none. New parts use its cells, so that all counts add up.
    /// </summary>
    public string? StoredTally { get; private set; }

    /// <summary>What the sweep compares instead of writing a report; empty for a report.</summary>
    internal IReadOnlyList<CompareTerm> Compare { get; set; } = [];

    /// <summary>The values of each "choice" as the user typed them. A lock file has them in base units, and so gives none.</summary>
    internal Dictionary<ParameterDefinition, string[]> TypedChoices { get; init; } = [];

    /// <summary>The cluster and the axes of the report's first map.</summary>
    internal MapChoice Map { get; set; } = MapChoice.Default;

    /// <summary>The map of the results folder, if one report is drawn with another <see cref="Map"/>.</summary>
    internal MapChoice? StoredMap { get; set; }

    /// <summary>
    /// The names of the variants as the config lists them, if it has so many that their order helps readers. Otherwise empty.
    /// </summary>
    internal List<string> VariantOrder { get; init; } = [];

    internal IReadOnlyList<ProtocolVersion> InListedOrder => [.. Protocols.OrderBy(version => VariantOrder.IndexOf(version.Name))];

    /// <summary>The parameters that a variant changes, in the order of their columns. Each row has its version's value of these.</summary>
    internal IReadOnlyList<ParameterDefinition> OwnParameters => field ??=
    [
        .. Specs.Varied.Union(ParameterSpace.All).Intersect(Protocols.OfType<Variant>().SelectMany(variant => variant.ChangesIn(Specs))),
    ];

    /// <summary>The server whose volumes these are; null for a sweep.</summary>
    internal ServerSpec? Server { get; set; }

    /// <summary>Caches <see cref="ConfigLock.Digest(SweepConfig)"/>, which is slow for a million measured values.</summary>
    internal string? Digest { get; set; }

    private ConcurrentDictionary<ProtocolVersion, RecordedProtocol> Records { get; } = new();

    /// <summary>What other programs need to report a version; null for built-in versions.</summary>
    internal RecordedProtocol? RecordOf(ProtocolVersion version)
    {
        RecordedProtocol Describe(ProtocolVersion own) =>
            RecordedProtocol.Of(own, ProtocolChecksum.Of(this, own), LossTimeline.SpellLossesOf(own, Specs));
        return version.Record ?? (version.IsBuiltIn ? null : Records.GetOrAdd(version, Describe));
    }

    /// <summary>The scenarios of this sweep.</summary>
    public ScenarioSource CreateSource() => SourceOf(Specs);

    /// <summary>The same scenarios as one version meets them: for a variant, with its own settings.</summary>
    /// <param name="version">One of <see cref="Protocols"/>. Run the scenarios under its <see cref="ProtocolVersion.Base"/>.</param>
    public ScenarioSource CreateSource(ProtocolVersion version) => SourceOf(Specs.For(version));

    /// <summary>The same draws for other specs.</summary>
    internal ScenarioSource SourceOf(SpaceSpecs specs, long[]? mix = null) => new(specs, Durability, Seed, Sampler, mix, _corrections);

    /// <summary>The same sweep without the corrections of spec/model.md §24.</summary>
    internal SweepConfig Uncorrected() => WithOnly(Corrections.None);

    /// <summary>The same sweep as earlier releases simulated it, latest first. A stored row is intact if one of them gives it.</summary>
    internal SweepConfig[] AsInEarlierReleases()
    {
        List<SweepConfig> earlier = [.. EarlierReleasesWithCorrectedLink()];
        if (SharesLink)
        {
            earlier.Add(WithOnly(Corrections.AllButSharedLink));
        }

        return [.. earlier, Uncorrected()];
    }

    /// <summary>The same sweep as Releases 15 and 14 simulated it, and as Release 11 did if a version has <c>even_empty</c>.</summary>
    internal SweepConfig[] EarlierReleasesWithCorrectedLink()
    {
        SweepConfig[] latest = [WithOnly(Corrections.AllButStall), WithOnly(Corrections.AllButDeadlineAndPeak)];
        var resumesEmpty = Protocols.Any(version => version.Rules?[Rule.EpochOnRestart] == Behaviour.EvenEmpty);
        return resumesEmpty ? [.. latest, WithOnly(Corrections.AllButBase)] : latest;
    }

    /// <summary>Whether any version streams, and obeys a <c>rebuild_reservation_ttl</c>.</summary>
    internal bool HasDeadlineOfStreams => Protocols.Where(version => version.LimitsRebuilds && Specs.Streams(version))
        .Any(version => Specs.For(version).HasLimit(RecoveryParameters.RebuildReservationTtl));

    /// <summary>Whether any version has <c>rebuild_tail: shared</c>.</summary>
    internal bool SharesLink => Protocols.Any(version => Specs.RebuildTailOf(version) == RebuildTail.Shared);

    /// <summary>The same sweep with only some of the corrections of spec/model.md §24.</summary>
    internal SweepConfig WithOnly(Corrections corrections) => Changed(copy => copy._corrections = corrections);

    /// <summary>The same sweep without the protocols that only another program can simulate.</summary>
    /// <exception cref="ConfigException">No protocol is left.</exception>
    internal SweepConfig WithoutRecords()
    {
        ProtocolVersion[] known = [.. Protocols.Where(version => version.Record is null)];
        if (known.Length == Protocols.Count)
        {
            return this;
        }

        if (known.Length == 0)
        {
            throw new ConfigException(
                [new(new(Name), "", $"{string.Join(", ", Protocols)}: only the program that ran this sweep can simulate it")]);
        }

        return With(known);
    }

    /// <summary>Whether this program can simulate a version as the sweep did.</summary>
    internal bool CanRepeat(ProtocolVersion version) => version.Record is null && ModelVersion == Simulation.ModelVersion;

    /// <summary>The same sweep under fewer versions.</summary>
    internal SweepConfig With(IReadOnlyList<ProtocolVersion> protocols) =>
        Copy(Name, Title, Count, protocols, RowsEvery, Specs).SimulatedBy(ModelVersion).CountedAs(StoredTally);

    /// <summary>The same seed and versions with other values.</summary>
    internal SweepConfig With(SpaceSpecs specs, DurabilitySpec durability) =>
        Copy(Name, Title, Count, Protocols, RowsEvery, specs, durability);

    /// <summary>
    /// Another sweep of this one's first scenarios, in which some parameters have other specs. It stores all rows, and has the versions
    /// that this program can simulate. Its name ends in <paramref name="suffix"/>.
    /// </summary>
    internal SweepConfig Sample(string suffix, string title, long most, IReadOnlyDictionary<ParameterDefinition, ParameterSpec> changes) =>
        Copy(NameWith(suffix), title, Math.Min(Count, most),
            [.. Protocols.Where(version => version.Record is null)], rowsEvery: 1, Specs.With(changes));

    /// <summary>Another sweep on the same clusters and faults. Its name ends in <paramref name="suffix"/>.</summary>
    internal SweepConfig Sibling(string suffix, string title, long count, IReadOnlyList<ProtocolVersion> protocols) =>
        Named(NameWith(suffix), title, count, protocols);

    /// <summary>The same with any name.</summary>
    internal SweepConfig Named(string name, string title, long count, IReadOnlyList<ProtocolVersion> protocols) => new()
    {
        Name = name,
        Title = title,
        Note = "",
        Seed = Seed,
        Sampler = Sampler,
        Count = count,
        Protocols = protocols,
        Durability = Durability,
        RowsEvery = 1,
        Specs = Specs,
    };

    /// <summary>A sweep of a single scenario, which has the specs of a <see cref="OneCluster"/>.</summary>
    internal SweepConfig HeldAt(SpaceSpecs specs)
    {
        var startS =
            OneCluster.StartS(specs.Support(WeatherParameters.Outage).Min, specs.Support(RecoveryParameters.ControlCycle).Min, Seed);
        specs = specs.With(WeatherParameters.OutageStart, new ConstantSpec(startS));
        return Copy(Name, Title, count: 1, [.. Protocols.Select(OneCluster.Fixed)], rowsEvery: 1, specs, OneCluster.Fixed(Durability));
    }

    /// <summary>A copy with another map of one cluster.</summary>
    internal SweepConfig WithMap(MapChoice map) => Changed(copy => copy.Map = map);

    /// <summary>A copy with another count.</summary>
    internal SweepConfig EndingAt(long count) => Changed(copy => copy._count = count);

    /// <summary>A copy with another model version.</summary>
    internal SweepConfig SimulatedBy(int modelVersion) => Changed(copy => copy.ModelVersion = modelVersion);

    /// <summary>A copy with another tally format.</summary>
    internal SweepConfig CountedAs(string? storedTally) => Changed(copy => copy.StoredTally = storedTally);

    private SweepConfig Changed(Action<SweepConfig> change)
    {
        var copy = (SweepConfig)MemberwiseClone();
        change(copy);
        return copy;
    }

    private string NameWith(string suffix) => $"{Name[..Math.Min(Name.Length, FieldRules.LongestName - suffix.Length)]}{suffix}";

    private SweepConfig Copy(
        string name, string title, long count, IReadOnlyList<ProtocolVersion> protocols, long rowsEvery, SpaceSpecs specs,
        DurabilitySpec? durability = null) => new()
        {
            Name = name,
            Title = title,
            Note = name == Name ? Note : $"The first scenarios of {Name}, as its report changes them.",
            Seed = Seed,
            Sampler = Sampler,
            Count = count,
            Protocols = protocols,
            Durability = durability ?? Durability,
            RowsEvery = rowsEvery,
            Specs = specs,
            VariantOrder = VariantOrder,
            Map = name == Name ? Map : MapChoice.Default,
            GivesTimeLimit = GivesTimeLimit,
            Warnings = name == Name ? Warnings : [],
        };
}
