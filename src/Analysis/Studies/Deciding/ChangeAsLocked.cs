using System.Text.Json;
using System.Text.Json.Serialization;

namespace WalSweep.Analysis.Studies;

/// <summary>Saves a change of a config as three lines: its key, its text, and its value as a lock spells it.</summary>
internal sealed class ChangeAsLocked : JsonConverter<Change>
{
    public override Change Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var lines = reader.GetString()!.Split('\n');
        if (ParameterSpace.Find(lines[0]) is not { } setting)
        {
            return new DurabilityChange(Enum.GetValues<Durability>().Single(mode => Spelling.Of(mode) == lines[1]));
        }

        var errors = new ErrorList();
        var value = LocatedJson.Read(Encoding.UTF8.GetBytes(lines[2]), file: "");
        var spec = new SpecReader(errors, new(errors), folder: "").Read(setting, value);
        var change = spec is null ? null : new SettingChange(setting, spec, lines[1]);
        return change?.Canonical == lines[2] ? change : throw new JsonException($"no config can have {setting.Key}={lines[2]}");
    }

    public override void Write(Utf8JsonWriter writer, Change value, JsonSerializerOptions options) =>
        writer.WriteStringValue(string.Join('\n', value.Key, value.Text, value.Canonical));
}
