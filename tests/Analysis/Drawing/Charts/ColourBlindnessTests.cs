namespace WalSweep.Tests.Analysis.Charts;

/// <summary>
/// Measures how far apart the shades of outcomes, and of changes, stay for colour-blind readers. Distances are in CIELAB (CIE 1976,
/// D65). Vision is simulated on linear sRGB at severity 1, following G. M. Machado, M. M. Oliveira and L. A. F. Fernandes, "A
/// physiologically-based model for simulation of color vision deficiency" (IEEE Transactions on Visualization and Computer Graphics 15,
/// 2009).
/// </summary>
public sealed class ColourBlindnessTests
{
    private static readonly Dictionary<string, double[]> _sights = new()
    {
        ["usual"] = [1, 0, 0, 0, 1, 0, 0, 0, 1],
        ["protanopia"] = [0.152286, 1.052583, -0.204868, 0.114503, 0.786281, 0.099216, -0.003882, -0.048116, 1.051998],
        ["deuteranopia"] = [0.367322, 0.860646, -0.227968, 0.280085, 0.672501, 0.047413, -0.011820, 0.042940, 0.968881],
        ["tritanopia"] = [1.255528, -0.076749, -0.178779, -0.078411, 0.930809, 0.147602, 0.004733, 0.691367, 0.303900],
    };

    /// <summary>Linear sRGB to XYZ.</summary>
    private static readonly double[] _xyz =
        [0.4124564, 0.3575761, 0.1804375, 0.2126729, 0.7151522, 0.0721750, 0.0193339, 0.1191920, 0.9503041];

    /// <summary>The white of D65 in XYZ.</summary>
    private static readonly double[] _white = [0.95047, 1, 1.08883];

    private static readonly int[] _channels = [1, 3, 5];

    [Fact]
    public void The_cluster_map_has_the_same_outcome_colours_and_keeps_them_apart()
    {
        var kinds = Enumerable.Range(0, PointKind.CutOff).Select(kind => (kind, ClusterLooks.OfPoints[kind].Colour)).ToList();
        Assert.Equal(
            [OutcomeColours.CaughtUp, OutcomeColours.Rebuilt, OutcomeColours.RebuiltByAccident, OutcomeColours.Harm],
            OutcomeKinds.All.Select(outcomeKind => ClusterLooks.OfPoints[2 * (int)outcomeKind].Colour));
        Assert.InRange(Least(kinds, (one, other) => AreOtherOutcomes(PointKind.OutcomeOf(one), PointKind.OutcomeOf(other))), 25, 100);
        Assert.InRange(Least(kinds, (one, other) => one != other), 14, 100);
    }

    [Fact]
    public void Right_and_wrong_choices_stay_apart()
    {
        var kinds = Enumerable.Range(0, ChoiceKind.CutOff).Select(kind => (kind, ClusterLooks.OfChoices[kind].Colour)).ToList();
        Assert.InRange(Least(kinds, (one, other) => one != other), 25, 100);
    }

    [Theory]
    [InlineData(OutcomeColours.CaughtUp, OutcomeColours.CaughtUpSlowed)]
    [InlineData(OutcomeColours.Rebuilt, OutcomeColours.RebuiltSlowed)]
    [InlineData(OutcomeColours.Rebuilt, OutcomeColours.RebuiltByAccident)]
    [InlineData(OutcomeColours.Rebuilt, OutcomeColours.RebuiltByAccidentSlowed)]
    public void Kinds_of_one_outcome_share_its_hue(string outcome, string kind)
    {
        static double HueDegrees(double[] lab) => double.RadiansToDegrees(Math.Atan2(lab[2], lab[1]));
        Assert.Equal(HueDegrees(Lab(outcome, "usual")), HueDegrees(Lab(kind, "usual")), tolerance: 15);
    }

    /// <summary>
    /// Checks the simulation itself. Greys stay grey because each matrix row adds up to one, and lightness follows CIELAB.
    /// </summary>
    [Fact]
    public void Simulated_colour_blindness_leaves_greys_unchanged()
    {
        foreach (var sight in _sights.Keys)
        {
            Assert.Equal([100.0, 0.0, 0.0], Lab("#ffffff", sight).Select(value => Math.Abs(Math.Round(value, 2))));
            Assert.Equal([53.2, 0.0, 0.0], Lab("#7f7f7f", sight).Select(value => Math.Abs(Math.Round(value, 1))));
        }

        // Pure sRGB red in CIELAB, from published tables.
        Assert.Equal([53.2, 80.1, 67.2], Lab("#ff0000", "usual").Select(value => Math.Round(value, 1)));
    }

    private static bool AreOtherOutcomes(OutcomeKind one, OutcomeKind other) => one != other && !(IsRebuilt(one) && IsRebuilt(other));

    private static bool IsRebuilt(OutcomeKind outcomeKind) => outcomeKind is OutcomeKind.RebuiltByDecision or OutcomeKind.RebuiltByAccident;

    /// <summary>The smallest distance between shades of two compared kinds, over all types of vision.</summary>
    private static double Least<TKind>(List<(TKind Kind, string Colour)> shades, Func<TKind, TKind, bool> areCompared)
        where TKind : notnull =>
        (from sight in _sights.Keys
         let seen = shades.Select(shade => (shade.Kind, Lab: Lab(shade.Colour, sight))).ToList()
         from one in seen
         from other in seen
         where !EqualityComparer<TKind>.Default.Equals(one.Kind, other.Kind) && areCompared(one.Kind, other.Kind)
         select Math.Sqrt(one.Lab.Zip(other.Lab, (a, b) => (a - b) * (a - b)).Sum())).Min();

    /// <summary>Converts sRGB (IEC 61966-2-1) to linear light, applies the vision matrix, and converts to XYZ and then L*a*b*.</summary>
    private static double[] Lab(string colour, string sight)
    {
        double[] linear =
        [
            .. _channels.Select(at => int.Parse(colour.AsSpan(at, 2), NumberStyles.HexNumber, CultureInfo.InvariantCulture) / 255.0)
                .Select(value => value <= 0.04045 ? value / 12.92 : Math.Pow((value + 0.055) / 1.055, 2.4)),
        ];
        double[] seen = [.. Times(_sights[sight], linear).Select(value => Math.Clamp(value, 0, 1))];
        double[] xyz = Times(_xyz, seen);
        double[] roots =
        [
            .. xyz.Zip(_white, (value, white) => value / white)
                .Select(value => value > 216 / 24389.0 ? Math.Cbrt(value) : ((24389 / 27.0 * value) + 16) / 116),
        ];
        return [(116 * roots[1]) - 16, 500 * (roots[0] - roots[1]), 200 * (roots[1] - roots[2])];
    }

    private static double[] Times(double[] matrix, double[] vector) =>
    [
        .. Enumerable.Range(0, 3)
            .Select(row => (matrix[3 * row] * vector[0]) + (matrix[(3 * row) + 1] * vector[1]) + (matrix[(3 * row) + 2] * vector[2])),
    ];
}
