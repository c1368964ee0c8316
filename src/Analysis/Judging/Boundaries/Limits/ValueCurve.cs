using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Boundaries;

/// <summary>The same scenarios with several values of one limit, while the other limits are as advised.</summary>
/// <param name="Setting">What varies.</param>
/// <param name="Own">The config's lowest and highest value.</param>
/// <param name="Value">The advised value, or the config's highest if that stays.</param>
/// <param name="Points">By ascending value.</param>
/// <param name="WithChoices">The same with <see cref="ThreeChoices"/>.</param>
/// <param name="Flaws">For each point, the first measure in which it is worse than the advised one; null for none.</param>
internal sealed record ValueCurve(
    ParameterDefinition Setting, (double Min, double Max) Own, double Value, List<StudyPoint> Points, List<StudyPoint> WithChoices,
    List<Measure?> Flaws)
{
    public List<StudyPoint> OwnPoints => Points.FindAll(point => point.At >= Own.Min && point.At <= Own.Max);

    public StudyPoint Advised => Points.Find(point => point.At == Value)!;

    /// <summary>The value that shows why less will not do: the config's own, or else the nearest. Null if there is none.</summary>
    public StudyPoint? TooLow => OwnPoints.Concat(Enumerable.Reverse(Points)).FirstOrDefault(point => point.At < Value && HasFlaw(point));

    public StudyPoint? TooHigh => Enumerable.Reverse(OwnPoints).Concat(Points).FirstOrDefault(point => point.At > Value && HasFlaw(point));

    /// <summary>The config's own value with the most important flaw; null if none has one.</summary>
    public StudyPoint? Worst => OwnPoints.Where(HasFlaw).MinBy(point => StudyPoint.Measures.IndexOf(FlawOf(point)!));

    public static ValueCurve Simulate(LimitTrials trials, V2Limit limit, List<Move> advice)
    {
        var setting = limit.Setting!;
        var own = trials.Specs.Support(setting);
        var value = advice.Find(move => move.Setting == setting)?.Value ?? own.Max;
        List<double> values = [.. trials.ValuesOf(setting).Union([value]).Order()];
        var samples = trials.SimulateValues(limit, values, advice.Select(move => move.Change));
        var withChoices = trials.SimulateValues(limit, values, [.. advice.Select(move => move.Change), .. ThreeChoices.All]);

        var advised = samples[values.IndexOf(value)];
        Measure[] judged = [.. LimitCost.Measures, Measure.WalKept];
        var flaws = samples.ConvertAll(sample =>
            Array.Find(judged, measure => LimitCost.IsWorse(sample, advised, measure, LimitSearch.OtherAllowance)));
        return new(setting, own, value, [.. samples.Zip(values, StudyPoint.Of)], [.. withChoices.Zip(values, StudyPoint.Of)], flaws);
    }

    public static ValueCurve Read(BinaryReader reader, ParameterDefinition setting) => new(
        setting, (reader.ReadDouble(), reader.ReadDouble()), reader.ReadDouble(), StudyPoint.ReadAll(reader), StudyPoint.ReadAll(reader),
        reader.ReadEach(_ => StudyPoint.Measures.ElementAtOrDefault(reader.ReadInt32())));

    public void Write(BinaryWriter writer)
    {
        Array.ForEach([Own.Min, Own.Max, Value], writer.Write);
        StudyPoint.WriteAll(writer, Points);
        StudyPoint.WriteAll(writer, WithChoices);
        writer.WriteEach(Flaws, flaw => writer.Write(StudyPoint.Measures.IndexOf(flaw!)));
    }

    public Measure? FlawOf(StudyPoint? point) => point is null ? null : Flaws[Points.IndexOf(point)];

    private bool HasFlaw(StudyPoint point) => FlawOf(point) is not null;
}
