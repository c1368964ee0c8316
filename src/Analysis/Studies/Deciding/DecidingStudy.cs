using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>Holds the answer's table against the counts. A sweep whose numbers cannot be trusted gets its rows, but no advice.</summary>
internal sealed record DecidingStudy(SweepFindings Findings) : IStudy<DecidingFindings?>
{
    public DecidingFindings? Run(Lab lab)
    {
        var table = Findings.Scenarios == 0 ? null : lab.Get(new TableStudy(Findings.Done));
        return table is null ? null : WithCounts(table);
    }

    internal DecidingFindings WithCounts(DecidingFindings table)
    {
        var unseen = from version in Findings.Versions
                     from harm in RowRules.Harms.Append(Measure.Leaked)
                     let swept = VersionMeasure.Of(Findings, harm, version).Value
                     where swept > 0 && table.ResultOf(version)![harm] == 0
                     select KeyValuePair.Create((version, harm), swept);
        var marked = table with { BeyondSample = unseen.ToDictionary() };
        return Distrust.IfUntrustworthy(Findings) is null ? marked : marked with { Advice = null, Where = null };
    }
}

internal static class TableFindings
{
    extension(SweepFindings findings)
    {
        /// <summary>The answer's table. There is none if this program cannot simulate one of the versions.</summary>
        internal DecidingFindings? Deciding => findings.Get(new DecidingStudy(findings));

        /// <summary>The scorecard's columns: the sweep's versions, with V1.5 patched and V2 recommended if the table has them.</summary>
        internal List<ProtocolVersion> Compared => findings.Deciding is { } table
            ? [.. table.Rows.Where(row => row.Kind is RowRole.AsConfigured or RowRole.Reference).Select(row => row.Version)]
            : findings.Versions;

        internal ProtocolVersion? Patched => findings.Deciding?.Patched?.Version;

        /// <summary>"No rebuild", unless the counts are too old for it and the versions cannot run again. They have the outcomes.</summary>
        internal Measure RebuildMeasure =>
            findings.Deciding is null && findings.Counts.Find(Measure.NoRebuild) is null ? Measure.CaughtUp : Measure.NoRebuild;

        /// <summary>For a picture of the sample, a remark on the failures that only the whole sweep has. Empty if there are none.</summary>
        internal string[] BeyondSample
        {
            get
            {
                var shares = from unseen in findings.Deciding?.BeyondSample ?? []
                             let harm = unseen.Key.Harm
                             select $"{unseen.Key.Version.Label}, {harm.Heading} {harm.Text(unseen.Value)}";
                return shares.Any() ? [$"Too rare for this sample, but found in the whole sweep: {string.Join("; ", shares)}."] : [];
            }
        }
    }
}
