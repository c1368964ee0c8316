using System.Reflection;
using System.Text.RegularExpressions;

namespace WalSweep.Tests.Repository;

/// <summary>The names on docs/engine.md exist, and only what they reach is public.</summary>
public sealed class PublicTypesTests
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly;

    private static readonly string _page = Golden.Read("docs/engine.md");

    private static readonly Type[] _public =
    [
        .. new[] { typeof(Simulation), typeof(FileReader), typeof(ConfigReader), typeof(ReportedSweep), typeof(SweepPlot), typeof(Verb) }
            .SelectMany(type => type.Assembly.ExportedTypes),
    ];

    [Fact]
    public void Exactly_the_listed_types_and_those_that_they_expose_are_public()
    {
        var listed = Regex.Matches(_page.Split("## The types you need")[1], @"(?<=`)\w+(?=`[, ])").Select(name => name.Value).ToList();
        Assert.Empty(listed.Except(_public.Select(type => type.Name)));

        var reached = new HashSet<Type>();
        var pending = new Stack<Type>(_public.Where(type => listed.Contains(type.Name)));
        while (pending.TryPop(out var type))
        {
            if (_public.Contains(type) && reached.Add(type))
            {
                ExposedBy(type).SelectMany(PartsOf).ToList().ForEach(pending.Push);
            }
        }

        Assert.Empty(_public.Except(reached));
    }

    [Fact]
    public void Every_member_that_the_page_names_is_public()
    {
        var named = Regex.Matches(_page, @"\b(?<type>[A-Z]\w+)\.(?<member>[A-Z]\w+)")
            .Select(match => (Type: _public.SingleOrDefault(type => type.Name == match.Groups["type"].Value), match.Groups["member"].Value))
            .Where(name => name.Type is not null).ToList();
        Assert.NotEmpty(named);
        Assert.All(named, name => Assert.NotEmpty(name.Type!.GetMember(name.Value)));
    }

    private static IEnumerable<Type> ExposedBy(Type type) =>
    [
        type.BaseType ?? typeof(object),
        .. type.GetInterfaces(),
        .. type.GetFields(Declared).Select(field => field.FieldType),
        .. type.GetMethods(Declared).Select(method => method.ReturnType),
        .. type.GetMembers(Declared).OfType<MethodBase>().SelectMany(method => method.GetParameters()).Select(one => one.ParameterType),
    ];

    /// <summary>The type itself, its elements and its type arguments.</summary>
    private static IEnumerable<Type> PartsOf(Type type) =>
        type.HasElementType ? PartsOf(type.GetElementType()!) : type.GenericTypeArguments.SelectMany(PartsOf).Append(type);
}
