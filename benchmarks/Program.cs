using System.Globalization;
using WalSweep.Benchmarks;
using WalSweep.Benchmarks.Analysis;
using WalSweep.Benchmarks.Engine;
using WalSweep.Benchmarks.Precompiling;
using WalSweep.Benchmarks.Rows;
using WalSweep.Benchmarks.Sampling;
using WalSweep.Benchmarks.Sweeps;

return args switch
{
    [BitFlips.Verb] => BitFlips.Run(),
    [ManyParts.Verb, var folder, var parts, var config, .. var full] =>
        ManyParts.Run(folder, int.Parse(parts, CultureInfo.InvariantCulture), config, isFull: full is ["full"]),
    [SearchSpeed.Verb] => SearchSpeed.Run(),
    [CommandProfiles.Verb] => CommandProfiles.Run(),
    [Precision.Verb] => Precision.Run(),
    [RareLosses.Verb] => RareLosses.Run(),
    [MixSpeed.Verb] => MixSpeed.Run(),
    [PlotSpeed.Verb, var folder] => PlotSpeed.Run(folder),
    _ => Tables.Run(args),
};
