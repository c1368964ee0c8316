using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Studies;

/// <summary>Simulates the retention's curve, if the retention may vary. A point that is also a row of the answer runs only once.</summary>
/// <param name="Sweep">It ends where the sweep has got to.</param>
internal sealed record RetentionStudy(SweepConfig Sweep) : IStudy<ValueCurve?>
{
    public ValueCurve? Run(Lab lab)
    {
        if (lab.Get(new AdvisedLimitsStudy(Sweep)) is not { HasLimits: true } limits || !CanVary(limits.Version))
        {
            return null;
        }

        var scenarios = lab.Get(new SampleStudy(Sweep));
        var specs = Sweep.Specs.For(limits.Version);
        var (least, most) = specs.Support(RetentionBytes);
        var advisedBytes = limits.SettingChanges.Find(change => change.Sets(RetentionBytes))?.Number ?? most;
        var others = Design.Of(limits.Version).With(limits.SettingChanges.Where(change => !change.Sets(RetentionBytes)));
        Design With(double bytes) => bytes == least && bytes == most ? others : others.With(new SettingChange(RetentionBytes, bytes));
        ExperimentResult PointAt(double bytes) =>
            lab.Get(new Experiment(With(bytes).AsVariant(), scenarios, Measure.OfReport)).AsPoint(bytes);

        var valid = RetentionSteps.Of(specs).Where(bytes => With(bytes).Suits(Sweep.Specs));
        List<double> retentions = [.. valid.Union([advisedBytes]).Order()];
        return new(new(least, most), advisedBytes, [.. lab.Map(retentions, PointAt)]);
    }

    private bool CanVary(ProtocolVersion version)
    {
        // If the config's variants differ in the retention, the verdict on the versions chooses its value.
        var variants = Sweep.Protocols.OfType<Variant>();
        if (variants.Count(variant => variant.Base == version.Base && variant.Settings.ContainsKey(RetentionBytes)) > 1)
        {
            return false;
        }

        var specs = Sweep.Specs.For(version);
        var (least, most) = specs.Support(RetentionBytes);
        var movesDevice = specs[WalCapacityBytes] is RelativeSpec device && device.BaseParameter == RetentionBytes;
        var hasNumber = specs[RetentionBytes] is not AutoSpec && double.IsFinite(least);
        bool Suits(double bytes) => Design.Of(version).With(new SettingChange(RetentionBytes, bytes)).Suits(Sweep.Specs);
        return !movesDevice && hasNumber && Suits(least) && Suits(most);
    }
}

internal static class RetentionFindings
{
    extension(SweepFindings findings)
    {
        internal ValueCurve? RetentionCurve => findings.Get(new RetentionStudy(findings.Done));
    }
}
