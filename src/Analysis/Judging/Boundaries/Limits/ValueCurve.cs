using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Boundaries;

/// <summary>The same scenarios with several values of one setting, and the advice that follows (docs/boundaries.md).</summary>
/// <param name="Setting">What varies.</param>
/// <param name="Own">The config's lowest and highest value.</param>
/// <param name="Others">The other settings that differ from the config, in the same way at every point.</param>
/// <param name="Points">By ascending value.</param>
/// <param name="Flaws">For each point, the measure that rules it out; null if it is good enough.</param>
internal sealed record ValueCurve(
    ParameterDefinition Setting, (double Min, double Max) Own, List<Move> Others, List<StudyPoint> Points, List<Measure?> Flaws)
{
    /// <summary>Whether chance could move the advice by more than one point.</summary>
    public bool IsInDoubt { get; private init; }

    public List<StudyPoint> OwnPoints => Points.FindAll(point => point.At >= Own.Min && point.At <= Own.Max);

    public bool Keeps => OwnPoints.TrueForAll(IsGood);

    /// <summary>The config's value if that is good enough. Otherwise the smallest that is, but below the default only if need be.</summary>
    public StudyPoint Advised =>
        Keeps ? OwnPoints[0] : Points.Find(point => IsGood(point) && point.At >= Floor) ?? Points.FindLast(IsGood)!;

    /// <summary>Null unless it is clear that the setting should change.</summary>
    public Move? Move => Keeps || IsInDoubt ? null : new(Setting, Advised.At);

    /// <summary>The value that shows why less will not do: the config's own, or else the nearest. Null if there is none.</summary>
    public StudyPoint? TooLow => OwnPoints.Concat(Enumerable.Reverse(Points)).FirstOrDefault(one => one.At < Advised.At && !IsGood(one));

    public StudyPoint? TooHigh => Enumerable.Reverse(OwnPoints).Concat(Points).FirstOrDefault(one => one.At > Advised.At && !IsGood(one));

    /// <summary>The config's own value that fails the most important criterion; null if all are good enough.</summary>
    public StudyPoint? Worst => new[] { TooLow, TooHigh }.OfType<StudyPoint>().Intersect(OwnPoints)
        .MinBy(point => StudyPoint.Criteria.IndexOf(FlawOf(point)!));

    /// <summary>A default of "none" counts only if the config has it.</summary>
    private double Floor =>
        Setting.Default is ConstantSpec { Value: var usual } && (double.IsFinite(usual) || usual == Own.Max) ? usual : 0;

    public static ValueCurve Of(
        ParameterDefinition setting, (double Min, double Max) own, List<Move> others, List<double> values, List<TrialSample> samples)
    {
        List<StudyPoint> points = [.. samples.Zip(values, StudyPoint.Of)];

        // Only the retention costs disk space all the time. So a larger one may give up the last tenth of the gain in time.
        var firstCostly = setting == VolumeParameters.RetentionBytes ? values.IndexOf(own.Min) : values.Count;
        ValueCurve Reading(int errorSign) => new(setting, own, others, points, Sift(samples, firstCostly, errorSign));
        List<ValueCurve> readings = [Reading(0), Reading(-1), Reading(1)];
        var places = readings.ConvertAll(one => points.IndexOf(one.Advised));
        return readings[0] with { IsInDoubt = places.Max() - places.Min() > 1 };
    }

    public static ValueCurve Read(BinaryReader reader, ParameterDefinition setting) => new(
        setting, (reader.ReadDouble(), reader.ReadDouble()), Move.ReadAll(reader), StudyPoint.ReadAll(reader),
        reader.ReadEach(_ => StudyPoint.Criteria.ElementAtOrDefault(reader.ReadInt32())))
    { IsInDoubt = reader.ReadBoolean() };

    public void Write(BinaryWriter writer)
    {
        writer.Write(Own.Min);
        writer.Write(Own.Max);
        Move.WriteAll(writer, Others);
        StudyPoint.WriteAll(writer, Points);
        writer.WriteEach(Flaws, flaw => writer.Write(StudyPoint.Criteria.IndexOf(flaw!)));
        writer.Write(IsInDoubt);
    }

    /// <summary>Whether it gives the same advice, and also finds that less will not do.</summary>
    public bool AgreesWith(ValueCurve other) => (Move, IsInDoubt, TooLow is null) == (other.Move, other.IsInDoubt, other.TooLow is null);

    public ValueCurve Doubted() => this with { IsInDoubt = true };

    public Measure? FlawOf(StudyPoint? point) => point is null ? null : Flaws[Points.IndexOf(point)];

    /// <summary>
    /// Each criterion in turn rules out the values that are clearly worse than the best one left. An <paramref name="errorSign"/> of 1 or
    /// −1
    /// takes every difference at one end of its 95 % interval.
    /// </summary>
    private static List<Measure?> Sift(List<TrialSample> samples, int firstCostly, int errorSign)
    {
        var flaws = samples.ConvertAll(Measure? (_) => null);
        foreach (var measure in StudyPoint.Criteria)
        {
            var left = samples.Where((sample, at) => flaws[at] is null && double.IsFinite(sample[measure].Value)).ToList();
            var best = left.MinBy(sample => sample[measure].Value)!;
            foreach (var sample in left.Except([best]))
            {
                var (least, gain) = (best[measure].Value, samples[0][measure].Value - best[measure].Value);
                var isCostly = samples.IndexOf(sample) >= firstCostly && measure.IsRecoveryTime && gain is > 0 and < double.MaxValue;
                var allowed = StudyPoint.MarginOf(measure, least) + (isCostly ? gain / 10 : 0);

                // Safety has no least gap, so a difference must always be more than chance.
                var error = (measure.Topic == Topic.Safety ? 1 : errorSign) * sample.ErrorAgainst(best, measure);
                flaws[samples.IndexOf(sample)] = sample[measure].Value - least > Math.Max(0, allowed + error) ? measure : null;
            }
        }

        return flaws;
    }

    private bool IsGood(StudyPoint point) => FlawOf(point) is null;
}
