using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Scenarios;

/// <summary>Reads the replicas' initial states and the faults, in time order.</summary>
internal sealed class TimelineReader(ErrorList errors, NumberReader numbers)
{
    public const int MostFaults = 1_000;

    private static readonly ParameterDefinition _time =
        new(purpose: 0, ScenarioKeys.Time, UnitKind.Duration, 0, RecoveryParameters.Horizon.Max) { Meaning = "When it happens." };

    private readonly List<Fault> _faults = [];
    private readonly List<LocatedValue> _places = [];

    /// <summary>Returns the initial states, then the faults. Reports and skips invalid entries.</summary>
    public IReadOnlyList<Fault> Read(LocatedValue root)
    {
        ReadList(root.Find(ScenarioKeys.Initial), ScenarioParameters.MaxReplicas, FaultForm.Starts, "a starting state", "states");
        ReadList(root.Find(ScenarioKeys.Timeline), MostFaults, FaultForm.All, "a fault", "faults");
        return _faults;
    }

    /// <summary>
    /// Validates an error-free timeline against the engine's rules. Parameter errors are reported at <paramref name="start"/>.
    /// </summary>
    public void Validate(in ScenarioParameters parameters, TextPlace start)
    {
        foreach (var problem in new Scenario(in parameters, [.. _faults]).Validate())
        {
            if (problem.FaultIndex is { } index)
            {
                errors.Add(_places[index], problem.Rule);
            }
            else
            {
                errors.Add(start, ConfigKeys.Parameters, problem.Rule);
            }
        }
    }

    private void ReadList(LocatedValue? given, int most, IReadOnlyList<FaultForm> forms, string singular, string plural)
    {
        if (given is { Kind: not JsonKind.Array } || given?.Items.Count > most)
        {
            errors.AddExpected(given, $"a list of at most {most} {plural}");
            return;
        }

        foreach (var item in given?.Items ?? [])
        {
            if (ReadFault(item, forms, singular) is { } fault)
            {
                _faults.Add(fault);
                _places.Add(item);
            }
        }
    }

    private Fault? ReadFault(LocatedValue item, IReadOnlyList<FaultForm> forms, string what)
    {
        string[] keys = [.. forms.SelectMany(form => form.Keys).Distinct()];
        if (item.Find(forms[0].NameKey) is not { } given)
        {
            errors.CheckKeys(item, keys, required: keys[..2]);
            return null;
        }

        if (given.Kind != JsonKind.Text || forms.FirstOrDefault(form => form.Name == given.Text) is not { } form)
        {
            string[] names = [.. forms.Select(form => form.Name)];
            var nearest = given.Kind == JsonKind.Text ? NearestKey.Hint(given.Text, names) : "";
            var hint = nearest.Length > 0 ? nearest : $"; expected one of {string.Join(", ", names)}";
            errors.AddExpected(given, what, hint);
            return null;
        }

        // Missing or invalid values become 0. Their errors reject the scenario anyway.
        errors.CheckKeys(item, form.Keys, required: form.Keys, elsewhere: key => keys.Contains(key) ? $"; {form.Name} has none" : null);
        LocatedValue? Own(string key) => form.Keys.Contains(key) ? item.Find(key) : null;
        var timeS = Own(ScenarioKeys.Time) is { } time ? numbers.ReadInRange(_time, time) : 0;
        var node = errors.ReadWhole(Own(ScenarioKeys.Node), form.IsStart ? 1 : 0, ScenarioParameters.MaxReplicas, 0);
        var value = Own(form.ValueKey) is not { } number ? 0
            : form.IsStart ? errors.ReadWhole(number, 0, (long)form.Value!.Max, 0)
            : numbers.ReadInRange(form.Value!, number);
        return new Fault(timeS ?? 0, form.Kind, (int)node, value ?? 0);
    }
}
