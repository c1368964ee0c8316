using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>How the slides of the curves write values and shares.</summary>
internal sealed class CurveWords(SweepFindings findings, LimitCurve curve)
{
    /// <summary>Such as "16,384 outages".</summary>
    internal string Sample => NumberText.Counted(curve.Scenarios, findings.Noun);

    /// <summary>What "late" means, as the line below a picture.</summary>
    internal string Line(string limit)
    {
        var noCheck = curve.Others.Contains(LimitTuner.NoCheck) ? ", no progress check" : "";
        return $"Late: over 10\u00a0% slower than with the best {limit}; {Sample}{noCheck}.";
    }

    internal static string Share(double share) => share == 0 ? "none" : NumberText.RarePercent(share);

    /// <summary>Such as "1/4 gap", "2 rebuilds", "16 GiB" or "none".</summary>
    internal static string ValueOf(CurvePoint point)
    {
        if (point.Multiple is not { } multiple)
        {
            return LimitText.ValueOf(point.Value);
        }

        var (one, many) = point.Value.Sets(VolumeParameters.RetentionBytes) ? ("gap", "gaps") : ("rebuild", "rebuilds");
        return $"{FactorOf(point)}\u00a0{(multiple > 1 ? many : one)}";
    }

    /// <summary>The multiple of a point that has one, such as "1/4" or "2".</summary>
    internal static string FactorOf(CurvePoint point)
    {
        var multiple = point.Multiple!.Value;
        return double.IsInteger(1 / multiple) && multiple < 1 ? $"1/{NumberText.Plain(1 / multiple)}" : NumberText.Plain(multiple);
    }

    /// <summary>A harm or the late share, in a title. "None" comes with its number of scenarios.</summary>
    internal string Counted(CurvePoint point, Measure measure) =>
        point.Result[measure] == 0 ? $"none of {NumberText.Count(curve.Scenarios)}" : Share(point.Result[measure]);

    internal string Late(CurvePoint point) => Counted(point, LimitCurve.Late);
}
