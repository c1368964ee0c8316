namespace WalSweep.Analysis.Why;

/// <summary>One threshold of a finding. The cases lie on its inner side.</summary>
/// <param name="Values">What the threshold applies to, by scenario.</param>
/// <param name="Threshold">Where the finding begins or ends.</param>
/// <param name="IsLower">Whether the inner side is over the threshold, rather than up to it.</param>
internal sealed record Edge(double[] Values, double Threshold, bool IsLower)
{
    /// <summary>Readers take a threshold to be about this exact, so only values within this factor of it can show a blur.</summary>
    private const double _nearFactor = 1.25;

    /// <summary>A sharp edge is wrong about at most this share of the near scenarios on either side. Chance gives a half.</summary>
    private const double _mostWrongShare = 0.25;

    /// <summary>Whether the cases begin right at each edge, among the scenarios that are inside all the other edges.</summary>
    public static bool AreSharp(List<Edge> edges, bool[] isCase)
    {
        bool IsSharp(Edge edge)
        {
            bool IsDecidedByIt(int scenario) => edges.TrueForAll(other => other == edge || other.IsInside(scenario));
            bool IsWrong(int scenario) => edge.IsInside(scenario) != isCase[scenario];

            var near = Enumerable.Range(0, isCase.Length).Where(edge.IsNear).Where(IsDecidedByIt);
            return near.GroupBy(edge.IsInside).All(side => side.Count(IsWrong) <= _mostWrongShare * side.Count());
        }

        return edges.TrueForAll(IsSharp);
    }

    private bool IsInside(int scenario) => IsLower ? Values[scenario] > Threshold : Values[scenario] <= Threshold;

    private bool IsNear(int scenario) => Values[scenario] > Threshold / _nearFactor && Values[scenario] < Threshold * _nearFactor;
}
