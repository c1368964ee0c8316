using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Questions.Chains;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Questions.Fleet;

/// <summary>How often a fleet's volumes lose writes or need an operator: in sentences, as a table and as a slide.</summary>
internal sealed class RiskText(FleetStudy study)
{
    public const string SlideName = "losses";

    private const string _onOperator = "A volume waits for an operator if its version will not promote a copy that may lack writes.";

    /// <summary>Null if no incidents can overlap, and no single one does such a harm.</summary>
    public static RiskText? Of(FleetStudy study) => study.Years.Exists(year => year.Chains is not null) ? new(study) : null;

    /// <summary>The losses under the main version with each value, or else under it and the version that it is measured against.</summary>
    public string OnLosses
    {
        get
        {
            var byRate = Named.GroupBy(year => Rate(year, RareHarm.Loss, isInSentence: true), (rate, same) => $"{rate} {Under([.. same])}");
            return $"Somewhere in the fleet, a volume loses acknowledged writes {FleetText.Joined([.. byRate])}.";
        }
    }

    /// <summary>A sentence if the safest of those needs an operator clearly more often than the riskiest.</summary>
    public string[] OnCost
    {
        get
        {
            var (safest, riskiest) = (Named.MinBy(year => year.Sum(Measure.Lost))!, Named.MaxBy(year => year.Sum(Measure.Lost))!);
            var calls = safest.RiskOf(RareHarm.NoPrimary);
            return !YearlyRate.IsBound(calls) && calls.Interval.Low > riskiest.RiskOf(RareHarm.NoPrimary).Interval.High
                ? [$"The cost: {Under([safest])}, a volume waits for an operator {Rate(safest, RareHarm.NoPrimary, isInSentence: true)}."]
                : [];
        }
    }

    /// <summary>What follows the table, a line each.</summary>
    public List<string> Notes =>
    [
        $"{OnAssumptions} Each counts volumes, so an event that hits ten counts ten times.",
        .. OnCost.Select(_ => _onOperator), .. OnOverrun, .. OnBounds, .. Explained.Select(one => OnChain(one.Year, one.Harm)),
    ];

    /// <summary>The years and harms whose commonest chain is named. The first is the one to look at.</summary>
    public List<(FleetYear Year, RareHarm Harm)> Explained
    {
        get
        {
            var ofMain = study.Years.FindAll(year => year.Version.Equals(study.Main));
            (List<FleetYear> Years, RareHarm Harm)[] asked =
                [(Named, RareHarm.Loss), (ofMain, RareHarm.Loss), (ofMain, RareHarm.NoPrimary)];
            var worst = asked.Select(one => (Year: one.Years.MaxBy(year => year.Sum(one.Harm.Measure))!, one.Harm)).Distinct();
            return [.. worst.Where(one => HasCommonestChain(one.Year, one.Harm))];
        }
    }

    private List<FleetYear> Named
    {
        get
        {
            var (years, explained) = (FleetText.Featured(study), FleetText.Explained(study));
            var named = years.FindAll(year => year == explained || year.Version.Equals(study.Main));
            return named.Count > 1 ? named : years;
        }
    }

    private string OnAssumptions =>
        study.Years.SelectMany(year => year.Parts).Any(part => part.Specs.Support(WeatherParameters.CorrelatedProbability).Max > 0)
            ? $"The rates assume that incidents are independent, apart from {WeatherParameters.CorrelatedProbability.Key}."
            : "The rates assume that incidents are independent, and that a volume's copies lie in different racks.";

    private string[] OnOverrun => study.Years.FindAll(year => year.Parts.Exists(RollingText.OverrunsYear)) is [_, ..] slow
        ? [$"{DisplayText.Capital(Under(slow))}, the year has more rolling incidents than it has room for, and all are counted."]
        : [];

    private IEnumerable<string> OnBounds => study.Years[0].CanOverlap
        ? OnUnseenHarms
        : ["Rolling incidents never overlap, so a bound is only what the sample of single incidents could have missed."];

    private IEnumerable<string> OnUnseenHarms =>
        from harm in RareHarm.All
        let unseen = study.Years.FindAll(year => year.Chains is not null && year.Sum(harm.Measure) == 0)
        where unseen.Count > 0
        let chains = NumberText.Count(unseen.Min(year => year.Chains!.Chains))
        select $"{DisplayText.Capital(Under(unseen))}, none of {chains} chains of up to {unseen.Min(year => year.Chains!.Depth)} incidents "
            + $"{(harm == RareHarm.Loss ? "lost a write" : "needed an operator")}. The bound is what they could have missed.";

    /// <summary>Such as "Under V1.5, 61 % of the losses follow 3 overlapping incidents: deploy, reboot, reboot."</summary>
    public static string OnChain(FleetYear year, RareHarm harm)
    {
        var chain = year.Chains!.Commonest[harm];
        var classes = year.ByClass.ToList();
        var most = classes.MaxBy(one => one.Sum(harm.Measure))!;
        var (name, share) = (most.Parts[0].Experiment.Class.Name, Math.Min(1, most.Sum(harm.Measure) / year.Sum(harm.Measure)));
        var where = classes.Count > 1 ? $" The class {name} has {NumberText.Percent(share)} of {harm.Cases}." : "";
        return $"Under {year.Name}, {NumberText.Percent(chain.Share)} of {harm.Cases} follow {chain.InWords}.{where}";
    }

    public ReportTable Table()
    {
        var columns = Columns("somewhere in the fleet, a volume…");
        columns.Add("lost_writes", "loses acknowledged writes", year => ReportCell.Of(Rate(year, RareHarm.Loss)));
        columns.Add("needs_operator", "needs an operator to get a primary", year => ReportCell.Of(Rate(year, RareHarm.NoPrimary)));
        return columns.Of("risk", "How often writes are lost", study.Years, year => year.Version.Name) with { IsOfPageOnly = true };
    }

    /// <summary>The interval of the losses, and the probability that one volume has any in a year.</summary>
    public ReportTable Details()
    {
        var columns = Columns("losses of writes");
        columns.Add("interval", "the fleet, 95 % interval", year => ReportCell.Of(YearlyRate.IntervalOf(year.RiskOf(RareHarm.Loss))));
        columns.Add("average", "an average volume, in a year", year =>
            ReportCell.Of(Probability(year.RiskOf(RareHarm.Loss), year.Volumes)));
        if (study.Fleet.Classes.Count > 1)
        {
            columns.Add("riskiest", "a volume of the riskiest class", year => ReportCell.Of(OfRiskiestClass(year)));
        }

        return columns.Of("nines", "The risk of one volume", study.Years, year => year.Version.Name) with { IsOfPageOnly = true };
    }

    /// <summary>What the safety costs stands beside it: calls for an operator, time without writes, and WAL.</summary>
    public DeckSlide Slide(List<FleetYear> years)
    {
        static double KnownRateOf(FleetYear year)
        {
            var risk = year.RiskOf(RareHarm.Loss);
            return YearlyRate.IsBound(risk) ? 0 : risk.Value;
        }

        var most = years.Max(KnownRateOf);
        BarRow RowOf(FleetYear year)
        {
            CellLine rate = new(Rate(year, RareHarm.Loss), TextStyle.Strong);
            return new(
            [
                [new(year.Name, TextStyle.Strong)],
                KnownRateOf(year) > 0 ? [rate, CellLine.Bar(KnownRateOf(year) / most, Theme.Worse)] : [rate],
                [new(Rate(year, RareHarm.NoPrimary), TextStyle.Detail)],
                [new(FleetTables.TimeWithoutWrites(year), TextStyle.Detail)],
                [new(NumberText.RoughBytes(year.WalBytes), TextStyle.Detail)],
            ]);
        }

        var volumes = NumberText.Counted(years[0].Volumes, "volume");
        List<string> headings =
            [$"among {volumes}", "one loses writes", "one needs an operator", "each stalls, a\u00a0year", FleetTables.WalHeading];
        string[] line = [.. OnCost, OnAssumptions, .. OnOverrun];
        return new(SlideName, OnLosses, new BarTable(headings, years.ConvertAll(RowOf)), string.Join(' ', line));
    }

    /// <summary>Behind a bound, there are too few chains to say which is the commonest.</summary>
    private static bool HasCommonestChain(FleetYear year, RareHarm harm) =>
        year.Chains?.Commonest.ContainsKey(harm) == true && !YearlyRate.IsBound(year.RiskOf(harm));

    private static TableColumns<FleetYear> Columns(string heading) =>
        new() { { new ReportColumn("name", heading, IsNumber: false), year => ReportCell.Of(year.Name) } };

    private static string Rate(FleetYear year, RareHarm harm, bool isInSentence = false) => YearlyRate.Of(year.RiskOf(harm), isInSentence);

    private static string OfRiskiestClass(FleetYear year)
    {
        var riskiest = year.ByClass.MaxBy(one => one.Sum(Measure.Lost) / one.Volumes)!;
        var risk = riskiest.RiskOf(RareHarm.Loss);
        return risk.Value == 0 ? "–" : $"{riskiest.Parts[0].Experiment.Class.Name}: {Probability(risk, riskiest.Volumes)}";
    }

    /// <summary>Such as "1 in 170,000 (5 nines)".</summary>
    private static string Probability(Measured risk, long volumes)
    {
        const double LeastInPercent = 0.1;
        var isBound = YearlyRate.IsBound(risk);
        var probability = -DeterministicMath.Expm1(-(isBound ? risk.Interval.High : risk.Value) / volumes);
        var nines = (long)Math.Floor(-DeterministicMath.Log(probability) / DeterministicMath.Log(10));
        var odds = probability > LeastInPercent ? NumberText.Percent(probability)
            : $"1 in {YearlyRate.Large(NumberText.TwoDigits(1 / probability))} ({NumberText.Counted(nines, "nine")})";
        return isBound ? $"less than {odds}" : odds;
    }

    private string Under(List<FleetYear> years) =>
        years[0].Condition.Length > 0 && !study.HasGoal && study.Fleet.Common.Protocols.Count == 1
            ? $"with {FleetText.Few(years.ConvertAll(year => year.Condition))}"
            : $"under {FleetText.Few(years.ConvertAll(year => year.Name))}";
}
