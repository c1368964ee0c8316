using WalSweep.Tests.Sweep.Parquet;
using WalSweep.Tests.Sweep.Space;

namespace WalSweep.Tests.Sweep.Rows;

/// <summary>A part as the worker writes it, and its expected rows, for which each scenario is drawn and run separately.</summary>
internal sealed class SimulatedPart
{
    /// <param name="name">The committed configuration's name.</param>
    /// <param name="stored">Scenarios of which rows are stored: the sweep's first.</param>
    public SimulatedPart(string name, int stored)
        : this(ConfigReader.Load(ShippedConfigs.PathOf(name)), stored)
    {
    }

    /// <param name="config">The configuration.</param>
    /// <param name="stored">Scenarios of which rows are stored: the sweep's first.</param>
    public SimulatedPart(SweepConfig config, int stored)
    {
        config = config.EndingAt(Math.Max(config.Count, stored * config.RowsEvery));
        var job = new SweepJob(config, new RunOptions { Origin = config.Name, Threads = 1, Poison = true }, config.RowsEvery);
        Bytes = Write(job, stored * config.RowsEvery);
        Table = TableOf(config, job, stored);
    }

    /// <summary>The file.</summary>
    public byte[] Bytes { get; }

    /// <summary>The expected contents.</summary>
    public TestTable Table { get; }

    private static byte[] Write(SweepJob job, long scenarios)
    {
        using var file = new MemoryStream();
        new PartSimulator(job).TryWrite(new Part(0, 0, scenarios), file, CancellationToken.None, out _);
        return file.ToArray();
    }

    private static TestTable TableOf(SweepConfig config, SweepJob job, int stored)
    {
        var (scene, changed) = (new Scene(config), config.OwnParameters);
        var ownScenes = config.Protocols.ToDictionary(version => version, version => new Scene(config, config.CreateSource(version)));
        var rows = new List<object?[]>();
        for (int i = 0; i < stored; i++)
        {
            scene.Draw(i * config.RowsEvery);
            foreach (var version in config.Protocols)
            {
                var own = ownScenes[version];
                own.Draw(i * config.RowsEvery);
                var parameters = own.Parameters;
                var outcome = Simulation.Run(version.Base, new Scenario(in parameters, own.Timeline));
                object?[] mode =
                    config.Durability.IsDrawn ? ["best_effort,sync_quorum,sync_all".Split(',')[(int)parameters.Durability]] : [];
                double Own(ParameterDefinition one) => one.Field!.Value.Get(ref parameters);
                var drawn = scene.Varied.Zip(job.Source.Varied, (value, one) => changed.Contains(one) ? Own(one) : value);
                var added = changed.Except(job.Source.Varied).ToList();
                object?[] varied = [.. drawn.Zip(job.Source.Varied, Value), .. mode, .. added.Select(Own).Zip(added, Value)];
                rows.Add(
                    [i * config.RowsEvery, version.Name, .. varied, .. RowFileTests.Contract.Select(c => c.Value(scene.Weather, outcome))]);
            }
        }

        return new TestTable(
            $"part_of_{config.Name}", job.Schema.Table, [rows.Count], (column, row) => rows[row][column], [.. job.Metadata]);
    }

    private static object Value(double value, ParameterDefinition definition) => definition.IsWhole ? (object)(long)value : value;
}
