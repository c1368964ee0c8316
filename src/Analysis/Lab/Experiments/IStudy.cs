using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Experiments;

/// <summary>
/// A question that takes simulation. A study is a record, so the <see cref="Lab"/> knows if it has run an equal one. A config or a list
/// is equal only to itself. With a copy of one, the study runs again, but finds its saved parts.
/// </summary>
internal interface IStudy<out TResult>
{
    /// <summary>Only the lab calls this. The study asks it for trials, and for the results of other studies.</summary>
    TResult Run(Lab lab);
}

/// <summary>
/// A study whose result the next report of the same build reads from a file. <see cref="StudyKey"/> makes its key from the public
/// properties that have <c>init</c>, such as a record's parameters. So the result must follow from those alone.
/// </summary>
[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicProperties)]
internal interface ISavedStudy<out TResult> : IStudy<TResult>
{
    /// <summary>What people who wait for it see, such as "the safety test".</summary>
    string Name { get; }

    /// <summary>How its result is saved, which must be plain data. Null keeps the result out of the file.</summary>
    JsonTypeInfo? Format { get; }
}

/// <summary>The formats of results that several studies have. A study with a result of its own declares that beside it.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
    Converters = [typeof(ArrayAsBytes<bool>), typeof(ArrayAsBytes<Total>)])]
[JsonSerializable(typeof(bool))]
[JsonSerializable(typeof(bool[]))]
[JsonSerializable(typeof(int))]
[JsonSerializable(typeof(double))]
[JsonSerializable(typeof(string))]
[JsonSerializable(typeof(ExperimentResult))]
internal sealed partial class PlainFormats : JsonSerializerContext;
