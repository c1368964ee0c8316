using System.Reflection;

namespace WalSweep.Tests.Engine;

/// <summary>Every field of an outcome, spelled out to the last bit, for comparison and for messages.</summary>
internal static class OutcomeText
{
    private static readonly FieldInfo[] _fields = typeof(Outcome).GetFields();

    public static string Of(Outcome outcome)
    {
        // Property tests call this for every trial, so the outcome is boxed once and not for each field.
        object boxed = outcome;
        var text = new StringBuilder(capacity: 640);
        foreach (var field in _fields)
        {
            text.Append(CultureInfo.InvariantCulture, $"{field.Name}={field.GetValue(boxed)} ");
        }

        return text.ToString(0, text.Length - 1);
    }
}
