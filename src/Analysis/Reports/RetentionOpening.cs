using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The opening of a sweep whose only varying setting is the retention: the least WAL that does about as well as any.</summary>
internal static class RetentionOpening
{
    private const string _question = "How much WAL should we keep?";

    /// <summary>Ranges with too few scenarios are left out only if they are the tails of a distribution.</summary>
    private const double _mostLeftOut = 0.02;

    /// <summary>Null for any other sweep. The advice is for the <paramref name="chosen"/> version, or else for the newest.</summary>
    internal static Opening? Of(SweepFindings findings, ProtocolVersion? chosen = null)
    {
        if (findings.Settings is not { Varied: [{ Knob.IsRetention: true } retention] } found)
        {
            return null;
        }

        var axis = retention.Knob.Axis;
        List<int> ranges = [.. Enumerable.Range(0, axis.CellCount).Where(range => retention.Costs[found.Main][range].HasEnoughTrials)];
        var thin = retention.Costs[found.Main].Where(costs => !costs.HasEnoughTrials).Sum(costs => costs.Trials);
        if (ranges.Count < 2 || thin > _mostLeftOut * findings.Scenarios)
        {
            var tooFew = $"Too few scenarios to tell: each range of the retention needs {SettingCosts.LeastTrials}.";
            return ranges.Count == 0 || thin == 0 ? null : new(_question, tooFew, null, [], SettingSection.Id);
        }

        // V2 gets a second sentence, because it depends on the retention far more.
        var subject = chosen ?? VersionsOpening.Columns(findings).Select(line => line.Protocol)
            .LastOrDefault(version => ProtocolVersion.Successors.Contains(version)) ?? found.Version;
        List<(ProtocolVersion Version, Verdict Verdict)> advice =
            [.. new[] { subject, found.Version }.Distinct().Select(version => (version, Decide(findings, retention, ranges, version)))];
        var measure = advice.SelectMany(one => one.Verdict.Named).Select(one => one.Measure).FirstOrDefault(Measure.CaughtUp);
        var columns = new TableColumns<ProtocolVersion> { { new ReportColumn("protocol", "", IsNumber: false), TableCells.Version } };
        foreach (var range in Shown(retention, ranges, advice.ConvertAll(one => one.Verdict)))
        {
            columns.Add(
                new ReportColumn($"setting_{range}", $"{measure.Heading} with {AxisText.Range(axis, range)}")
                {
                    Fate = measure == Measure.CaughtUp ? Fate.CaughtUp : null,
                },
                version => Cell(measure, retention.Costs[findings.IndexOf(version)][range]));
        }

        columns.Add(findings.Summary.TellsSafety ? [VersionMeasure.Row(findings, Measure.Lost)] : []);
        var numbers = columns.Of(Opening.TableName, "The answer in numbers", findings.Config.Shown, version => version.Name);
        var json = VerdictText.Json(advice[0].Verdict);
        json["version"] = subject.Name;
        return new Opening(
            _question, Sentence(advice[0]), numbers with { IsTurned = true, IsOfPageOnly = true }, [], SettingSection.Id)
        {
            Cautions = [.. advice.Skip(1).Select(Sentence), .. Cap(findings.Config.Specs), .. Failures(findings, subject)],
            Subject = subject,
            InTwo = InTwo(advice[0]),
            Verdict = json,
            DependsOnCutOff = advice.Exists(one => CutOffRemarks.Matters(findings, one.Version)),
        };
    }

    private static Verdict Decide(SweepFindings findings, KnobSettings retention, List<int> ranges, ProtocolVersion version)
    {
        var axis = retention.Knob.Axis;
        Alternative Named(int range) => new(retention.Knob.NameOf(range), AxisText.Range(axis, range));
        return SettingCosts.Decide(
            [.. ranges.Select(range => (Named(range), retention.Costs[findings.IndexOf(version)][range]))],
            ranges.Contains(retention.Knob.DefaultSetting) ? Named(retention.Knob.DefaultSetting) : null).ExplainingSize();
    }

    /// <summary>The ranges that the sentences name, then the two ends, then those near the choice. Lost writes need a row too.</summary>
    private static IEnumerable<int> Shown(KnobSettings retention, List<int> ranges, List<Verdict> verdicts)
    {
        var named = verdicts.SelectMany(verdict => verdict.Named.Select(one => one.Rival).Prepend(verdict.Choice))
            .Select(one => ranges.Find(range => retention.Knob.NameOf(range) == one.Name)).ToList();
        return named.Union([ranges[0], ranges[^1]]).Union(ranges.OrderBy(range => Math.Abs(range - named[0])))
            .Take(Opening.MostRows - 1).Order();
    }

    private static string Sentence((ProtocolVersion Version, Verdict Verdict) advice) => $"{Keep(advice)}: "
        + (advice.Verdict.Named.Any() ? $"it then {VerdictText.OfValues(advice.Verdict)}." : "more does not clearly help.");

    private static (string Advice, string Reason) InTwo((ProtocolVersion Version, Verdict Verdict) advice) => (
        $"{Keep(advice)}.",
        advice.Verdict.Named.Any()
            ? $"With {advice.Verdict.Choice.Label}, {advice.Version.Label} {VerdictText.OfValues(advice.Verdict)}."
            : $"More WAL does not clearly help {advice.Version.Label}.");

    private static string Keep((ProtocolVersion Version, Verdict Verdict) advice)
    {
        var choice = advice.Verdict.Choice;
        var end = advice.Verdict.Alternatives switch
        {
            [var least, ..] when least == choice => ", the least that was compared",
            [.., var most] when most == choice => ", the most that was compared",
            _ => "",
        };
        return $"For {advice.Version.Label}, keep {choice.Label} of WAL{end}";
    }

    private static ReportCell Cell(Measure measure, SettingCosts costs) => measure == Measure.CaughtUp
        ? TableCells.Share(costs.CaughtUp, costs.Trials)
        : new(measure.Text(costs.ValueOf(measure).Value), "");

    private static IEnumerable<string> Cap(SpaceSpecs specs) =>
        specs.Support(VolumeParameters.WalCapacityBytes).Max is var deviceBytes
        && specs.Support(VolumeParameters.RetentionBytes).Max > deviceBytes
            ? [$"The WAL device caps the retention at {NumberText.Bytes(deviceBytes)}."]
            : [];

    private static IEnumerable<string> Failures(SweepFindings findings, ProtocolVersion version) =>
        VersionMeasure.Of(findings, Measure.NotRecovered, version).Value is >= CutOffTrials.LeastShare and var share
            ? (findings.HasCureFor(version) ? LimitTable.UrgentCure(findings) : [])
                .Prepend($"{version.Label} does not recover in {NumberText.Percent(share)} of the scenarios.")
            : [];
}
