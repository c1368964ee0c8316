using System.Text.Json;
using Json.Schema;

namespace WalSweep.Tests.Sweep.Config;

internal static class SchemaValidation
{
    private static readonly JsonDocumentOptions _lenient = new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };

    /// <summary>Like a config, the document may have comments and trailing commas.</summary>
    public static bool Accepts(this JsonSchema schema, string document) => schema.Evaluate(JsonElement.Parse(document, _lenient)).IsValid;
}
