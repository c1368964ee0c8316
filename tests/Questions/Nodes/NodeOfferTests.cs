using WalSweep.Questions.Nodes;

namespace WalSweep.Tests.Questions.Nodes;

public sealed class NodeOfferTests
{
    [Fact]
    public void A_trial_follows_each_change_of_the_offer()
    {
        var follower = new Wavering(changes: 20);
        NodeOffer.Follow(follower, follower.Trial, nowS: 1);
        Assert.Equal(20, follower.Steps);
    }

    [Fact]
    public void An_offer_that_never_settles_is_an_error()
    {
        var follower = new Wavering(changes: int.MaxValue);
        var failure = Assert.Throws<ModelViolationException>(() => NodeOffer.Follow(follower, follower.Trial, nowS: 1));
        MessageAssert.Names(failure.Message, "keeps changing");
    }

    /// <summary>Its node takes the permit to copy away and gives it back, in turn.</summary>
    private sealed class Wavering : ITrialOnNode
    {
        private readonly int _changes;
        private readonly VolumeRates _rates;

        public Wavering(int changes)
        {
            var parameters = NodeRun.Copy(bytes: 1e9);
            _changes = changes;
            _rates = new(node: 1, ProtocolVersion.V2, in parameters, crowdedCopyBytesPerS: double.PositiveInfinity);
            Trial.Start(ProtocolVersion.V2, in parameters);
        }

        public PausingTrial Trial { get; } = new();

        public int Steps { get; private set; }

        public NodeOffer OfferAt(double nowS) =>
            new(_rates, ShareBytesPerS: double.PositiveInfinity, HoldsCopies: int.IsOddInteger(Math.Min(Steps + 1, _changes)));

        public void Continue(ReadOnlySpan<Fault> faults, double nowS)
        {
            Steps++;
            Trial.Continue(faults, nowS);
        }
    }
}
