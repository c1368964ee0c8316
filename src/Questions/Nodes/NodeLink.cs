namespace WalSweep.Questions.Nodes;

/// <summary>What a volume does with its node's link.</summary>
internal enum Activity
{
    Waiting,
    CatchingUp,
    Copying,

    /// <summary>It gets the live writes, and needs nothing else.</summary>
    Live,
}

/// <summary>A volume's load on the link.</summary>
/// <param name="Activity">What it does.</param>
/// <param name="LiveBytesPerS">Its live writes, which come first.</param>
/// <param name="WantedBytesPerS">What its backlog or its copy could use besides, at its own rate.</param>
/// <param name="ShareBytesPerS">The most that the link gives it for that.</param>
internal readonly record struct LinkUse(Activity Activity, double LiveBytesPerS, double WantedBytesPerS, double ShareBytesPerS)
{
    public double TakenBytesPerS => Math.Min(WantedBytesPerS, ShareBytesPerS);

    public bool IsHeldBack => WantedBytesPerS > ShareBytesPerS;
}

/// <summary>
/// All that a node can receive. Live writes come first. Backlogs and copies share the rest equally, each up to its own rate. Keeping the
/// account takes a constant time for each change, and new shares are handed out only when they are due.
/// </summary>
internal sealed class NodeLink(double bandwidthBytesPerS)
{
    /// <summary>Up to this many users get their exact share after every change.</summary>
    private const int _fewUsers = 16;

    /// <summary>
    /// More users get new shares only if this much of the link is idle, or if it is overloaded. Otherwise the time would grow with the
    /// square of their number. So a crowded link is, on average, half this much slower than it could be.
    /// </summary>
    private const double _mostIdle = 0.02;

    /// <summary>What is idle goes to only a few of them, in turn. Each gets up to this many times the fair share.</summary>
    private const double _topUp = 1.1;

    /// <summary>After an overload, they get this much less than their share, so that a few more can join.</summary>
    private const double _room = 0.01;

    /// <summary>A burst can take the whole link, and the simulator needs rates above 0.</summary>
    private const double _leastShareBytesPerS = 1;

    /// <summary>The sums are kept up by additions and subtractions, which round.</summary>
    private const double _rounding = 1e-9;

    /// <summary>The volumes that want more than their live writes.</summary>
    private readonly List<VolumeTrial> _users = [];
    private readonly List<(VolumeTrial Volume, double ShareBytesPerS)> _newShares = [];
    private double _liveBytesPerS, _takenBytesPerS, _heldBackBytesPerS;
    private int _heldBack, _nextToTopUp;
    private bool _hasChanged;

    public double BandwidthBytesPerS => bandwidthBytesPerS;

    /// <summary>Whether no backlog or copy uses it.</summary>
    public bool IsFree => _users.Count == 0;

    /// <summary>The mean share of the users that want more than they get; +∞ if there are none.</summary>
    public double HeldBackShareBytesPerS =>
        _heldBack == 0 ? double.PositiveInfinity : Math.Max(_leastShareBytesPerS, _heldBackBytesPerS / _heldBack);

    private double SpareBytesPerS => Math.Max(bandwidthBytesPerS - _liveBytesPerS, _leastShareBytesPerS * _users.Count);

    /// <summary>Takes note that a volume's use is no longer what it was.</summary>
    public void Update(VolumeTrial volume, in LinkUse before)
    {
        var now = volume.Use;
        _hasChanged |= now.LiveBytesPerS != before.LiveBytesPerS || now.WantedBytesPerS != before.WantedBytesPerS;
        Count(in before, sign: -1);
        Count(in now, sign: 1);
        if (now.WantedBytesPerS > 0 && before.WantedBytesPerS == 0)
        {
            volume.PlaceOnLink = _users.Count;
            _users.Add(volume);
        }
        else if (now.WantedBytesPerS == 0 && before.WantedBytesPerS > 0)
        {
            _users[volume.PlaceOnLink] = _users[^1];
            _users[volume.PlaceOnLink].PlaceOnLink = volume.PlaceOnLink;
            _users.RemoveAt(_users.Count - 1);
        }
    }

    /// <summary>A user's share, or the least that another volume would get if it began now. Its protocol decides by that.</summary>
    public double OfferTo(VolumeTrial volume)
    {
        if (volume.Use.WantedBytesPerS > 0)
        {
            return volume.Use.ShareBytesPerS;
        }

        var spareBytesPerS = bandwidthBytesPerS - _liveBytesPerS + volume.Use.LiveBytesPerS - volume.WritesBytesPerS;
        var amongAll = spareBytesPerS / (_users.Count + 1);
        var amongHeldBack = (spareBytesPerS - _takenBytesPerS + _heldBackBytesPerS) / (_heldBack + 1);
        return Math.Max(_leastShareBytesPerS, Math.Max(amongAll, amongHeldBack));
    }

    /// <summary>The users that must now be given another share. The list is valid until the next call.</summary>
    public List<(VolumeTrial Volume, double ShareBytesPerS)> NewShares()
    {
        _newShares.Clear();
        if (!_hasChanged)
        {
            return _newShares;
        }

        _hasChanged = false;
        var idleBytesPerS = SpareBytesPerS - _takenBytesPerS;
        var isOverloaded = idleBytesPerS < -_rounding * bandwidthBytesPerS;
        var areFew = _users.Count <= _fewUsers;
        if (isOverloaded || (areFew && _heldBack > 0))
        {
            GiveAll(areFew ? FairShare() : Math.Max(_leastShareBytesPerS, (1 - _room) * FairShare()));
        }
        else if (_heldBack > 0 && idleBytesPerS > _mostIdle * _heldBackBytesPerS)
        {
            TopUp(FairShare(), idleBytesPerS);
        }

        return _newShares;
    }

    private void GiveAll(double shareBytesPerS)
    {
        foreach (var user in _users)
        {
            if (Math.Min(user.Use.WantedBytesPerS, shareBytesPerS) != user.Use.TakenBytesPerS)
            {
                _newShares.Add((user, shareBytesPerS));
            }
        }
    }

    private void TopUp(double fairBytesPerS, double idleBytesPerS)
    {
        for (var seen = 0; seen < _users.Count && idleBytesPerS > 0; seen++)
        {
            _nextToTopUp = (_nextToTopUp + 1) % _users.Count;
            var user = _users[_nextToTopUp];
            if (user.Use.IsHeldBack && user.Use.ShareBytesPerS < fairBytesPerS)
            {
                var ownBytesPerS = user.Use.ShareBytesPerS;
                var addedBytesPerS = Math.Min(idleBytesPerS, Math.Min(_topUp * fairBytesPerS, user.Use.WantedBytesPerS) - ownBytesPerS);
                idleBytesPerS -= addedBytesPerS;
                _newShares.Add((user, ownBytesPerS + addedBytesPerS));
            }
        }
    }

    private void Count(in LinkUse use, int sign)
    {
        _liveBytesPerS += sign * use.LiveBytesPerS;
        _takenBytesPerS += sign * use.TakenBytesPerS;
        if (use.IsHeldBack)
        {
            _heldBack += sign;
            _heldBackBytesPerS += sign * use.TakenBytesPerS;
        }
    }

    /// <summary>The max-min fair share: users that want less get what they want, and the others split the rest. +∞ if all do.</summary>
    private double FairShare()
    {
        var shareBytesPerS = SpareBytesPerS / _users.Count;
        while (true)
        {
            var (leftBytesPerS, sharing) = (SpareBytesPerS, _users.Count);
            foreach (var user in _users)
            {
                if (user.Use.WantedBytesPerS <= shareBytesPerS)
                {
                    leftBytesPerS -= user.Use.WantedBytesPerS;
                    sharing--;
                }
            }

            if (sharing == 0)
            {
                return double.PositiveInfinity;
            }

            if (leftBytesPerS / sharing <= shareBytesPerS)
            {
                return shareBytesPerS;
            }

            shareBytesPerS = leftBytesPerS / sharing;
        }
    }
}
