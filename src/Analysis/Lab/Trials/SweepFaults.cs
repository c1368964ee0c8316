namespace WalSweep.Analysis.Trials;

/// <summary>What can happen in a sweep's scenarios.</summary>
internal static class SweepFaults
{
    extension(SweepConfig config)
    {
        internal bool CanLosePrimary => config.Specs.Support(WeatherParameters.PrimaryLosses).Max > 0;

        /// <summary>Whether a volume can be without a serving primary: because it fails, or because nobody renews its lease.</summary>
        internal bool CanStopServing => config.CanLosePrimary
            || config.Protocols.Any(version => config.Specs.For(version).LosesControlPlaneWith(LeaseRenewal.Required));

        /// <summary>Whether a primary can fail, and a disk can die too: in an outage, or in a node loss that is a crash.</summary>
        internal bool CanLoseDisk
        {
            get
            {
                var specs = config.Specs;
                var diesInCrash = specs.Support(WeatherParameters.DiskLossProbability).Max > 0
                    && specs.Support(WeatherParameters.IsolationProbability).Min < 1;
                return config.CanLosePrimary && (diesInCrash || specs.Support(WeatherParameters.OutageDiskLossProbability).Max > 0);
            }
        }
    }
}
