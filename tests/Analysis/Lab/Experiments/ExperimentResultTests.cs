using WalSweep.Tests.Analysis.Studies;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Experiments;

public sealed class ExperimentResultTests
{
    [Fact]
    [Heavy]
    public void Its_measures_and_a_new_one_equal_a_recount_from_the_rows()
    {
        using var folder = new TemporaryFolder();
        TestCli.Expect(ExitCode.Done, "run", "failover", "--count", "700", "--protocols", "v1_5", "--no-report", "--out", folder["out"]);
        var rows = StoredRows.Of(folder["out"]);
        var synchronous = rows.FindAll(row => row["durability"] != "best_effort");
        var exposed = Measure.Time("exposed", "exposed", TrialValue.Stored(RowColumns.ExposedS, trial => trial.Outcome.ExposedS));

        var set = new Lab(default).Get(new SampleStudy(ConfigReader.Load(Golden.PathOf("configs/failover.json")).EndingAt(rows.Count)));
        var sample = new Lab(default).Get(new Experiment(ProtocolVersion.V15, set, [.. Measure.OfTrials, exposed]).Paired());

        var lost = synchronous.FindAll(row => row.Number("lost_entries") > 0);
        Assert.Equal(Total.OfShare(lost.Count, synchronous.Count), sample.TotalOf(Measure.Lost));
        Assert.Equal((int)lost[0].Number("scenario"), sample.Trials!.FirstWith(Measure.Lost));
        Assert.Equal(Total.OfShare(rows.Count(row => row["ended"] != "completed"), rows.Count), sample.TotalOf(Measure.NotRecovered));
        Assert.Equal(1, sample[exposed] / rows.Average(row => row.Number("exposed_s")), tolerance: 1e-6);
        Assert.Equal(1, sample[Measure.MeanPeakWal] / rows.Average(row => row.Number("wal_peak_bytes")), tolerance: 1e-6);
    }

    [Fact]
    [Heavy]
    public void A_report_simulates_a_measure_that_its_counts_lack()
    {
        using var sweep = new JudgedSweep("regions", "--count", "500");
        var settled = sweep.StoredRowsOf("v1").FindAll(row => !row.ContainsKey(Recount.Unsettled));

        var sent = VersionMeasure.Of(sweep.Findings, Measure.Sent, ProtocolVersion.V1);

        Assert.Null(VersionMeasure.Counted(sweep.Findings, Measure.Sent, ProtocolVersion.V1));
        Assert.Equal(1, sent.Value / settled.Average(row => row.Number("transferred_bytes")), tolerance: 1e-6);
    }
}
