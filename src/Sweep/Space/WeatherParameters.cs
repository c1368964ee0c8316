using static WalSweep.Sweep.Space.Units;

namespace WalSweep.Sweep.Space;

/// <summary>
/// The parameters from which <see cref="WeatherTimeline"/> lays out a scenario's faults. Other draws are in <see cref="DrawPurposes"/>.
/// </summary>
internal static class WeatherParameters
{
    public const int MaxOutages = 16;

    public const int MaxPrimaryLosses = 4;

    // Must come first: the declarations below add to it.
    private static readonly ParameterList _all = new();

    /// <summary>In documentation order.</summary>
    public static IReadOnlyList<ParameterDefinition> All => _all;

    public static readonly ParameterDefinition Outages = Declare(
        41, "outages", UnitKind.Count, 0, MaxOutages, defaultValue: 1, "Number of outages of replica 1, one after another. 0 for none.",
        isWeatherFact: true);

    public static readonly ParameterDefinition Outage = Time(
        42, "outage", 1e-6, 30 * Day, defaultS: 2, "Length of an outage. Each outage has its own.", DrawnFor.Outage, isWeatherFact: true);

    public static readonly ParameterDefinition OutageGap = Time(
        43, "outage_gap", 1e-6, 30 * Day, defaultS: 3, "Time from the end of one outage to the start of the next. Each gap has its own.",
        DrawnFor.Outage);

    public static readonly ParameterDefinition OutageStart = Time(44, "outage_start", 0, Day, defaultS: 1,
        "When the first outage starts. All other delays count from this moment, even if there are no outages.");

    public static readonly ParameterDefinition RestartProbability = Chance(
        45, "restart_probability",
        "Probability that the outages of a scenario are crashes with a restart. Otherwise the network link fails.");

    public static readonly ParameterDefinition AddressChangeProbability = Chance(
        46, "address_change_probability", "Probability that a process restarts at a new address. Each restart is drawn on its own.");

    public static readonly ParameterDefinition OutageDiskLossProbability = Chance(
        101, "outage_disk_loss_probability",
        "Probability that replica 1 loses its disk in its first outage, and restarts empty. The scenario's outages are then crashes.");

    public static readonly ParameterDefinition CorrelatedProbability =
        Chance(47, "correlated_probability", "Probability that all other replicas have the same outages as replica 1.");

    public static readonly ParameterDefinition CorrelatedDelay = Time(
        48, "correlated_delay", 0, Day, defaultS: 0,
        "How much later each further replica has these outages. 0 for a failed switch, more for a rolling restart.");

    public static readonly ParameterDefinition BurstProbability = Chance(49, "burst_probability", "Probability of a burst of writes.");

    public static readonly ParameterDefinition BurstFactor = Declare(
        50, "burst_factor", UnitKind.Ratio, 0, 1000, defaultValue: 4,
        "Write rate during the burst, as a multiple of write_rate. Below 1 it is a lull.");

    public static readonly ParameterDefinition BurstDelay = Time(
        51, "burst_delay", 0, 30 * Day, defaultS: 0, "Time from the start of the first outage to the start of the burst.");

    public static readonly ParameterDefinition BurstDuration =
        Time(52, "burst_duration", 1e-6, 30 * Day, defaultS: 10, "Length of the burst.");

    public static readonly ParameterDefinition SpikeProbability =
        Chance(53, "spike_probability", "Probability of a latency spike: the last replica is slow, but alive.");

    public static readonly ParameterDefinition SpikeLatency =
        Time(54, "spike_latency", 1e-6, Hour, defaultS: 1, "Latency that the spike adds each way.");

    public static readonly ParameterDefinition SpikeDelay = Time(
        55, "spike_delay", 0, 30 * Day, defaultS: 0, "Time from the start of the first outage to the start of the spike.");

    public static readonly ParameterDefinition SpikeDuration =
        Time(56, "spike_duration", 1e-6, 30 * Day, defaultS: 5, "Length of the spike.");

    public static readonly ParameterDefinition ControlOutageProbability = Chance(
        57, "control_outage_probability", "Probability that the control plane fails when the first outage starts.");

    public static readonly ParameterDefinition ControlOutage =
        Time(58, "control_outage", 1e-6, 30 * Day, defaultS: 60, "How long the control plane is down.");

    public static readonly ParameterDefinition PrimaryLosses = Declare(
        59, "primary_losses", UnitKind.Count, 0, MaxPrimaryLosses, defaultValue: 0,
        "Number of node losses, one after another. The first hits the primary, each later one a random node. 0 for none.",
        isWeatherFact: true);

    public static readonly ParameterDefinition PrimaryLossDelay = Time(
        60, "primary_loss_delay", 0, 30 * Day, defaultS: 0, "Time from the start of the first outage to the first node loss.");

    public static readonly ParameterDefinition PrimaryLoss = Time(
        61, "primary_loss", 1e-6, 30 * Day, defaultS: 60, "How long the node is lost. Each loss has its own length.", DrawnFor.PrimaryLoss);

    public static readonly ParameterDefinition PrimaryLossGap = Time(
        62, "primary_loss_gap", 1e-6, 30 * Day, defaultS: 60,
        "Time from the end of one node loss to the start of the next, which also waits until the replicas' outages are over. "
            + "Each gap has its own.", DrawnFor.PrimaryLoss);

    public static readonly ParameterDefinition IsolationProbability = Chance(
        63, "isolation_probability",
        "Probability that a lost node keeps running without contact to the control plane. Otherwise it crashes and restarts.");

    public static readonly ParameterDefinition PartitionProbability = Chance(
        73, "partition_probability", "Probability that a node without contact to the control plane is also cut off from the other nodes.");

    public static readonly ParameterDefinition DiskLossProbability = Chance(
        94, "disk_loss_probability", "Probability that a node loss that is a crash also destroys the disk. The node then restarts empty.");

    public static readonly ParameterDefinition PayloadLossProbability =
        Chance(74, "payload_loss_probability", "Probability that payloads stored outside the WAL are lost.");

    public static readonly ParameterDefinition PayloadLossDelay = Time(
        75, "payload_loss_delay", 0, 30 * Day, defaultS: 0, "Time from the start of the first outage to the loss of payloads.");

    public static readonly ParameterDefinition BaseNewerProbability = Chance(
        76, "base_newer_probability", "Probability that, for a time, rebuilds start from a checkpoint with newer data than it claims.");

    public static readonly ParameterDefinition BaseNewerDelay = Time(
        77, "base_newer_delay", 0, 30 * Day, defaultS: 0, "Time from the start of the first outage to the start of that time.");

    public static readonly ParameterDefinition BaseNewer =
        Time(78, "base_newer", 1e-6, 30 * Day, defaultS: 60, "How long the checkpoint holds newer data than it claims.");

    private static ParameterDefinition Chance(int purpose, string key, string meaning) =>
        Declare(purpose, key, UnitKind.Probability, 0, 1, defaultValue: 0, meaning);

    private static ParameterDefinition Time(
        int purpose, string key, double minS, double maxS, double defaultS, string meaning, DrawnFor drawnFor = DrawnFor.Scenario,
        bool isWeatherFact = false) =>
        Declare(purpose, key, UnitKind.Duration, minS, maxS, defaultS, meaning, drawnFor, isWeatherFact);

    private static ParameterDefinition Declare(
        int purpose, string key, UnitKind unit, double min, double max, double defaultValue, string meaning,
        DrawnFor drawnFor = DrawnFor.Scenario,
        bool isWeatherFact = false) =>
        _all.Add(purpose, key, unit, min, max, field: null, meaning, new ConstantSpec(defaultValue), drawnFor: drawnFor,
            isWeatherFact: isWeatherFact);
}
