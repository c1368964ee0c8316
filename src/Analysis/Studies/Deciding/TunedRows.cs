namespace WalSweep.Analysis.Studies;

/// <summary>Gives V2's best rows the values that the curves choose, so that the table and the slides have one advice.</summary>
internal static class TunedRows
{
    /// <summary><paramref name="rows"/> are those of one version, and begin with it as configured.</summary>
    public static List<DecidingRow> Of(List<DecidingRow> rows, DecidingRows source, CurveLab curves)
    {
        var asConfigured = rows[0];
        List<DecidingRow> Tune(List<DecidingRow> all, RowRole kind, Func<List<Change>, IEnumerable<TunedLimits>> propose)
        {
            var searched = DecidingRows.BestOf(all, kind);
            var proposed = propose(searched?.Changes ?? [])
                .Select(tuned => source.Simulate(asConfigured.Version, kind, tuned.Changes) with { Tuning = tuned });
            var best = proposed.FirstOrDefault(row => CanReplace(row, searched, asConfigured));
            return best is null ? all : Replaced(all, searched, best);
        }

        // The curves have the config's hardware. Only their verdict on the progress check carries over to other hardware.
        static IEnumerable<TunedLimits> WithoutCheck(List<Change> hardware) =>
            hardware.Count == 0 ? [] : [new TunedLimits(hardware) { DropsCheck = true }.With(LimitTuner.NoCheck)];

        var withSettings = Tune(rows, RowRole.Settings, searched => new LimitTuner(curves, searched).Proposals());
        var dropsCheck = withSettings.Exists(row => row.Tuning is { DropsCheck: true });
        return dropsCheck ? Tune(withSettings, RowRole.Hardware, WithoutCheck) : withSettings;
    }

    /// <summary>A row without changes means that the curves prefer the config's own values.</summary>
    private static bool CanReplace(DecidingRow tuned, DecidingRow? searched, DecidingRow asConfigured)
    {
        var losesSevereGain = searched is not null && RowRules.CutsSevereHarm(searched.Result, than: tuned.Result);
        return !losesSevereGain && (tuned.Changes.Count == 0 || tuned.IsAdvisable(asConfigured));
    }

    /// <summary>A single lifted limit keeps its row, because that shows a cause.</summary>
    private static List<DecidingRow> Replaced(List<DecidingRow> rows, DecidingRow? searched, DecidingRow tuned)
    {
        if (tuned.Changes.Count == 0)
        {
            return rows.FindAll(row => row != searched);
        }

        var spelled = tuned.Changes.Select(change => $"{change}").ToHashSet();
        var isSingleLift = searched is { Kind: RowRole.Settings, Changes: [var only] } && !only.Sets(VolumeParameters.RetentionBytes);
        bool Stays(DecidingRow row) => (row != searched || isSingleLift) && !spelled.SetEquals(row.Changes.Select(change => $"{change}"));
        var next = 1 + (searched is null ? rows.FindLastIndex(row => row.Kind <= tuned.Kind) : rows.IndexOf(searched));
        return [.. rows[..next].Where(Stays), tuned, .. rows[next..].Where(Stays)];
    }
}
