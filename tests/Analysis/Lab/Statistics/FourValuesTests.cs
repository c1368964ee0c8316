using System.Runtime.Intrinsics;
using WalSweep.Tests.Engine;

namespace WalSweep.Tests.Analysis.Statistics;

public sealed class FourValuesTests
{
    public static TheoryData<int> Lanes => [0, 1, 2, 3];

    [Theory]
    [MemberData(nameof(Lanes))]
    public void Min_and_max_of_four_match_a_comparison_bit_for_bit(int lane) => BranchlessTests.AssertMatchComparison(
        (a, b) => FourValues.Min(Four(lane, a), Four(lane, b))[lane], (a, b) => FourValues.Max(Four(lane, a), Four(lane, b))[lane]);

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Min_and_max_of_two_match_a_comparison_bit_for_bit(int lane) => BranchlessTests.AssertMatchComparison(
        (a, b) => FourValues.Min(Four(lane, a).GetLower(), Four(lane, b).GetLower())[lane],
        (a, b) => FourValues.Max(Four(lane, a).GetLower(), Four(lane, b).GetLower())[lane]);

    private static Vector256<double> Four(int lane, double value) => Vector256.Create(7.0).WithElement(lane, value);
}
