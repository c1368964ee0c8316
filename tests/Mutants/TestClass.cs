using System.Reflection;

namespace WalSweep.Mutants;

/// <summary>
/// A class of tests as a mutant's run sees it: facts, and theories with their data, which is what the tests that catch mutants
/// are. Attributes and parameters go by their names, for the types are those that the test assembly was built with.
/// </summary>
/// <param name="type">The class.</param>
internal sealed class TestClass(Type type)
{
    /// <summary>Where tests write what they have to tell when nobody listens: a class of the test assembly.</summary>
    private const string SilentOutput = "WalSweep.Tests.SilentOutput";

    /// <summary>
    /// Its tests in the order of the file, each with the arguments of its cases. The last case comes first: cases list the versions from
    /// old to new, and the mutants that are hard to catch are in the newest.
    /// </summary>
    /// <exception cref="MutantException">It has none.</exception>
    public List<(MethodInfo Method, object?[] Arguments)> Tests()
    {
        var tests = type.GetMethods().SelectMany(method => Rows(method).Reverse().Select(row => (method, row))).ToList();
        return tests.Count > 0 ? tests : throw new MutantException($"{type.FullName} has no test");
    }

    /// <summary>An object to run a test on.</summary>
    /// <exception cref="MutantException">Its constructor takes something else than where to write.</exception>
    public object Create() => type.GetConstructors() switch
    {
        [var constructor] => constructor.Invoke([.. constructor.GetParameters().Select(Argument)]),
        var constructors => throw new MutantException($"{type.FullName} has {constructors.Length} constructors"),
    };

    private object? Argument(ParameterInfo parameter) => parameter.ParameterType.Name == "ITestOutputHelper"
        ? Activator.CreateInstance(type.Assembly.GetType(SilentOutput, throwOnError: true)!)
        : throw new MutantException(
            $"{type.FullName} wants {parameter.ParameterType.Name} {parameter.Name}, which no mutant's run can give it");

    private static IEnumerable<object?[]> Rows(MethodInfo method)
    {
        var attributes = method.GetCustomAttributes().ToList();
        if (attributes.Exists(attribute => attribute.GetType().Name == "FactAttribute"))
        {
            return [[]];
        }

        var isTheory = attributes.Exists(attribute => attribute.GetType().Name == "TheoryAttribute");
        var sources = attributes.Where(attribute => attribute.GetType().Name.EndsWith("DataAttribute", StringComparison.Ordinal));
        return isTheory ? sources.SelectMany(source => Data(source, method)) : [];
    }

    private static IEnumerable<object?[]> Data(Attribute attribute, MethodInfo method)
    {
        // xUnit tells [MemberData] its class during discovery.
        if (attribute.GetType().GetProperty("MemberType") is { } owner && owner.GetValue(attribute) is null)
        {
            owner.SetValue(attribute, method.ReflectedType);
        }

        var getData = attribute.GetType().GetMethod("GetData")!;
        dynamic tracker = Activator.CreateInstance(getData.GetParameters()[1].ParameterType)!;
        IEnumerable<dynamic> rows = ((dynamic)attribute).GetData(method, tracker).AsTask().Result;
        return rows.Where(row => row.Skip is null).Select(ArgumentsOf);
    }

    private static object?[] ArgumentsOf(object row) =>
        (object?[])row.GetType().GetInterface("ITheoryDataRow")!.GetMethod("GetData")!.Invoke(row, parameters: null)!;
}
