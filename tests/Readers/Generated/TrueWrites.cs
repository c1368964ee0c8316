namespace WalSweep.Tests.Readers.Generated;

/// <summary>What a server really wrote: a rate for each step.</summary>
/// <param name="BytesPerS">The rates.</param>
/// <param name="StepS">The length of a step.</param>
/// <param name="OutageSteps">The length of the outage that is asked about.</param>
internal sealed record TrueWrites(double[] BytesPerS, int StepS, int OutageSteps)
{
    /// <summary>No burst comes before this step, so damage up to here hides nothing that decides the size.</summary>
    public const int QuietSteps = 8;

    public int Count => BytesPerS.Length;

    public int OutageS => OutageSteps * StepS;

    public double BusiestBytes =>
        Enumerable.Range(0, Count - OutageSteps + 1).Max(first => BytesPerS.Skip(first).Take(OutageSteps).Sum()) * StepS;

    /// <summary>The first and last steps decide nothing, because tools differ in whether a time starts or ends its step.</summary>
    public static TrueWrites Of(Form form, int stepS)
    {
        int count = form.Whole(18, 30), first = form.Whole(QuietSteps, count - 8), last = first + form.Whole(0, 4);
        double usual = 3e5 * Math.Pow(100, form.Next()), burst = form.Between(2, 8);
        string shape = form.Pick("load", "with a burst", "with a burst", "with a burst", "idle at times", "steady", "rising");
        double Share(int step) => shape switch
        {
            "steady" => form.Between(0.995, 1.005),
            "rising" => 1 + (0.008 * step),
            _ when step >= first && step <= last => burst * form.Between(0.9, 1.1),
            "idle at times" when step > 0 && form.Chance(0.3) => 0,
            _ => form.Between(0.7, 1.3),
        };
        return new([.. Enumerable.Range(0, count).Select(step => usual * Share(step))], stepS, form.Whole(stepS < 60 ? 6 : 1, 6));
    }

    /// <summary>The load of a less busy server beside this one.</summary>
    public TrueWrites Quieter(Form form)
    {
        double usual = BytesPerS[0] * form.Between(0.05, 0.5);
        return this with { BytesPerS = Array.ConvertAll(BytesPerS, _ => usual * form.Between(0.8, 1.2)) };
    }

    public double BytesBefore(int step) => BytesPerS.Take(step).Sum() * StepS;

    public Export In(ExportText file) => new(Subject.Writes, file, BusiestBytes) { OutageS = OutageS };
}
