using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Rows;
using static WalSweep.Sweep.Space.VolumeParameters;
using static WalSweep.Sweep.Space.WeatherParameters;

namespace WalSweep.Analysis.Plotting;

/// <summary>A value that a plot computes for each row: a product of parameters, divided by at most one more.</summary>
internal sealed record DerivedValue(
    string Key, string ColumnName, string Label, UnitKind Kind, ParameterDefinition[] Factors, ParameterDefinition? Divisor = null)
{
    internal static readonly DerivedValue WriteBytes =
        new("write_bytes", "write_bytes_per_s", "write rate", UnitKind.ByteRate, [WriteRate, EntryBytes]);

    internal static readonly DerivedValue MissedWal =
        new("missed_wal", "missed_wal_bytes", "missed WAL", UnitKind.Size, [WriteRate, EntryBytes, Outage]);

    internal static readonly DerivedValue MissedOverRetention =
        new("missed_over_retention", "missed_over_retention", "missed WAL ÷ retention", UnitKind.Ratio, MissedWal.Factors, RetentionBytes);

    internal static readonly DerivedValue WriteOverCatchup =
        new("write_over_catchup", "write_over_catchup", "write rate ÷ catch-up rate", UnitKind.Ratio, [WriteRate], CatchupRate);

    internal static readonly DerivedValue[] All = [WriteBytes, MissedWal, MissedOverRetention, WriteOverCatchup];

    private const double _ratioSteps = 1e12;

    /// <summary>The factors, and then the divisor. A retention comes with the other arguments of <see cref="RetainedWal"/>.</summary>
    internal ParameterDefinition[] Parameters => Divisor switch
    {
        null => Factors,
        _ when Divisor == RetentionBytes => [.. Factors, RetentionBytes, CheckpointWindow, WalCapacityBytes],
        _ => [.. Factors, Divisor],
    };

    /// <summary>Rounds to twelve decimals, so that x ÷ 5x is 0.2 for every x.</summary>
    internal static double Ratio(double product, double divisor) => Math.Floor((product / divisor * _ratioSteps) + 0.5) / _ratioSteps;

    /// <summary>Whether its values fill <see cref="RangeIn"/>: its parameters are independent and bounded, and one is continuous.</summary>
    internal bool FillsRangeIn(SpaceSpecs specs) =>
        Parameters.All(one => specs[one] is ConstantSpec or ChoiceSpec or FamilySpec { Family.IsPair: true })
        && Parameters.Take(Factors.Length + 1).Any(one => specs[one] is FamilySpec && !one.IsWhole)
        && (specs.Support(Outages).Min > 0 || !Factors.Contains(Outage));

    internal (double Min, double Max) RangeIn(SpaceSpecs specs)
    {
        var min = Factors.Aggregate(1.0, (product, factor) => product * specs.Support(factor).Min);
        var max = Factors.Aggregate(1.0, (product, factor) => product * specs.Support(factor).Max);
        return Array.ConvertAll(Parameters[Factors.Length..], specs.Support) switch
        {
            [var divisor] => (Ratio(min, divisor.Max), Ratio(max, divisor.Min)),
            [var retention, var window, var device] => (
                Ratio(min, RetainedWal.Bytes(retention.Max, window.Max, device.Max)),
                Ratio(max, RetainedWal.Bytes(retention.Min, window.Min, device.Min))),
            _ => (min, max),
        };
    }

    /// <summary>Null if neither the rows nor the config have one of its parameters.</summary>
    internal RowField? FieldIn(RowSchema schema, SpaceSpecs specs)
    {
        RowTerm[] terms = [.. Parameters.Select(parameter => RowTerm.Of(parameter, schema, specs)).OfType<RowTerm>()];
        if (terms.Length < Parameters.Length)
        {
            return null;
        }

        var column = new RowColumn
        {
            Name = ColumnName,
            Type = ColumnType.Double,
            Meaning = Label,
            IsOncePerScenario = terms.All(term => term.Column?.IsOncePerScenario ?? true),
        };
        return new(column, null) { Derived = this, Terms = terms };
    }
}

/// <summary>A parameter's value in a row: a column times a number, or just the number if the config fixes it.</summary>
internal sealed record RowTerm(RowColumn? Column, double Times, bool IsRounded = false, double Least = 0)
{
    internal static RowTerm? Of(ParameterDefinition parameter, RowSchema schema, SpaceSpecs specs)
    {
        if (schema.Columns.FirstOrDefault(column => column.Name == parameter.Column) is { } stored)
        {
            return new(stored, 1);
        }

        if (SweepFields.FixedValue(parameter, [specs]) is { } value)
        {
            return new(null, value);
        }

        if (specs[parameter] is not RelativeSpec { Ratio: ConstantSpec ratio } multiple)
        {
            return null;
        }

        var source = Of(multiple.BaseParameter, schema, specs);
        return source is null ? null
            : new(source.Column, source.Times * ratio.Value, parameter.IsWhole, Math.Max(multiple.Least, source.Least * ratio.Value));
    }
}
