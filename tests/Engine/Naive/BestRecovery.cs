namespace WalSweep.Tests.Engine.Naive;

/// <summary>The faster of the two ideal recoveries, computed tick by tick from the trial's head (spec/model.md §11).</summary>
internal static class BestRecovery
{
    public static double Seconds(
        GridParameters p, Grid grid, long end, HeadHistory course, Recovery first, double catchupRate, double copyRate)
    {
        var start = first.ReachableAgain!.Value;
        var copyTicks = p.SharesLink ? CopyTicksOnSharedLink(p, end, course, first, copyRate) : first.BytesToCopy / copyRate;
        var mayCatchUp = first.DiskValid && (first.Backlog <= p.Keep || first.Position >= Math.Floor(first.Tail));
        var head = course.HeadAt(start);
        var position = first.Position;
        var lastRate = course.AdmittedAt(end);

        // If a new term sets the head back at that very moment, the head before it counts too.
        var bestBase = first.HeadWhenReachable;
        double? catchupBefore = null;
        double? rebuildBefore = null;
        for (var tick = start; tick <= p.Horizon; tick++)
        {
            var headOnArrival = head + lastRate;
            var rateBefore = tick <= end && tick > start ? course.AdmittedAt(tick - 1) : lastRate;
            var rateAfter = tick <= end ? HighestCountedRate(course, first, tick) : lastRate;
            if (tick > start)
            {
                headOnArrival = tick <= end ? course.HeadOnArrivalAt(tick) : headOnArrival;
                head = tick <= end ? course.HeadAt(tick) : headOnArrival;
                position += catchupRate;
            }
            else
            {
                headOnArrival = first.HeadWhenReachable;
                rateBefore = first.Admitted;
            }

            var arrived = false;
            var beforeNewHead = tick <= end ? course.HighestAdmittedBeforeNewHeadAt(tick) : 0;
            foreach (var (at, before, after) in headOnArrival == head
                ? new[] { (head, rateBefore, rateAfter) }
                : [(headOnArrival, rateBefore, beforeNewHead), (head, rateAfter, rateAfter)])
            {
                bestBase = Math.Max(bestBase, at - (catchupRate * (tick - start)));
                var isNewHead = at != headOnArrival || head == headOnArrival;
                var becomesPossible = !mayCatchUp && tick == first.CatchupPossibleFrom && isNewHead;
                mayCatchUp |= becomesPossible;
                arrived |= mayCatchUp && Arrives(
                    p, grid, at - position, ref catchupBefore, becomesPossible ? after : before, after, jumped: at != headOnArrival);
                if (tick >= start + copyTicks && p.StreamsBesideCopies)
                {
                    arrived = true;
                }
                else if (tick >= start + copyTicks)
                {
                    var rebuilt = bestBase - p.SnapshotLag + (catchupRate * (tick - start - copyTicks));
                    arrived |= Arrives(p, grid, at - rebuilt, ref rebuildBefore, before, after, jumped: at != headOnArrival);
                }
            }

            grid.Require(tick < start + copyTicks || copyTicks == Math.Floor(copyTicks), "the time of a copy is not on the grid");
            if (arrived)
            {
                return grid.Seconds(tick - start + p.RoundTrip);
            }
        }

        return double.NaN;
    }

    /// <summary>The ideal copy could start later, so its progress never falls below 0 (§26).</summary>
    private static double CopyTicksOnSharedLink(GridParameters p, long end, HeadHistory course, Recovery first, double linkRate)
    {
        var start = first.ReachableAgain!.Value;
        var left = first.BytesToCopy;
        for (var tick = start; tick < p.Horizon && left > 0; tick++)
        {
            var gain = linkRate - p.LinkBytesOf(course.AdmittedAt(Math.Min(tick, end)));
            if (gain >= left)
            {
                return tick - start + (left / gain);
            }

            left = Math.Min(first.BytesToCopy, left - gain);
        }

        return left > 0 ? double.PositiveInfinity : 0;
    }

    /// <summary>A rate that lasts for no time counts only once the replica is reachable again and has left InSync.</summary>
    private static double HighestCountedRate(HeadHistory course, Recovery first, long tick) =>
        tick < first.JudgedAt ? course.AdmittedAt(tick)
        : tick == first.JudgedAt ? Math.Min(first.HighestAdmittedWhenJudged, course.HighestAdmittedAt(tick))
        : course.HighestAdmittedAt(tick);

    /// <summary>
    /// Whether the gap is within one barrier now; it must not have become so between two ticks, unless a new term set the head back.
    /// </summary>
    private static bool Arrives(
        GridParameters p, Grid grid, double gap, ref double? gapBefore, double rateBefore, double rateAfter, bool jumped)
    {
        var barrier = p.OneBarrier(rateBefore);
        grid.Require(jumped || !(gapBefore > barrier && gap < barrier), "the best recovery");
        gapBefore = gap;
        return gap <= barrier || gap <= p.OneBarrier(rateAfter);
    }
}
