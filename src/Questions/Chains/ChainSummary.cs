namespace WalSweep.Questions.Chains;

/// <summary>What the chains of one year show, besides what they add to each experiment.</summary>
/// <param name="Chains">How many were simulated.</param>
/// <param name="Depth">Each was forced up to at least this many incidents.</param>
/// <param name="UnseenPerYear">The bound on a harm that none of them did.</param>
/// <param name="Commonest">For each harm that any did.</param>
internal sealed record ChainSummary(long Chains, int Depth, double UnseenPerYear, Dictionary<RareHarm, CommonestChain> Commonest);

/// <summary>The chains with the same incidents in the same order that do a harm, on any nodes.</summary>
/// <param name="Share">Their share of that harm.</param>
/// <param name="Examples">A few of them.</param>
internal sealed record CommonestChain(double Share, List<HarmfulChain> Examples)
{
    /// <summary>Such as "3 overlapping incidents: deploy, reboot, reboot".</summary>
    public string InWords => Examples[0].Incidents is [var only]
        ? $"a single incident: {only.Kind.Experiment.Incident.Name}"
        : $"{NumberText.Count(Examples[0].Incidents.Length)} overlapping incidents: {NamesIn(Examples[0])}";

    public static string NamesIn(HarmfulChain chain) => string.Join(", ", chain.Incidents.Select(one => one.Kind.Experiment.Incident.Name));
}
