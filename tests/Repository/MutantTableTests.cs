using System.Text.RegularExpressions;
using WalSweep.Mutants;

namespace WalSweep.Tests.Repository;

/// <summary>The mutant table matches today's engine. To run the mutants, use `dotnet run -c Release --project tests/Mutants`.</summary>
public sealed class MutantTableTests
{
    private const int _leastMutants = 140;

    [Fact]
    public void Every_mutant_applies_to_the_current_source()
    {
        Assert.All(MutantTable.All, mutant =>
        {
            var text = File.ReadAllText(mutant.PathIn(Golden.PathOf("")));
            Assert.NotEqual(text, mutant.Apply(text));
        });
    }

    [Fact]
    public void A_mutant_whose_text_is_missing_or_ambiguous_fails_with_its_name()
    {
        var mutant = new Mutant("some-rule", "Some.cs", "a < b", "a > b");
        Assert.Equal("if (a > b)", mutant.Apply("if (a < b)"));
        Assert.Contains("some-rule", Assert.Throws<MutantException>(() => mutant.Apply("if (a <= b)")).Message, StringComparison.Ordinal);
        Assert.Contains(
            "some-rule", Assert.Throws<MutantException>(() => mutant.Apply("a < b || a < b")).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Mutants_are_numerous_have_unique_names_and_cover_the_main_engine_files()
    {
        var names = MutantTable.All.Select(mutant => mutant.Name).ToArray();
        Assert.True(names.Length >= _leastMutants, $"only {names.Length} mutants");
        Assert.Equal(names.Length, names.Distinct().Count());
        Assert.All(names, name => Assert.Matches(new Regex("^[a-z0-9_-]+$"), name));
        Assert.Subset(MutantTable.All.Select(mutant => mutant.File).ToHashSet(),
            new HashSet<string> { "ProtocolV1.cs", "ProtocolV15.cs", "ProtocolV2.cs", "Simulator.cs" });
    }

    /// <summary>The mutant runner creates test classes itself. It supports neither async tests nor fixtures.</summary>
    [Fact]
    public void The_mutant_runner_can_run_every_test_class_that_a_mutant_lists()
    {
        foreach (var name in MutantTable.All.SelectMany(mutant => mutant.Tests).Distinct())
        {
            var type = typeof(MutantTableTests).Assembly.GetType(name, throwOnError: true)!;
            var tests = new TestClass(type);
            Assert.IsType(type, tests.Create());
            Assert.All(tests.Tests(), test => Assert.Equal(typeof(void), test.Method.ReturnType));
            Assert.All(tests.Tests(), test => Assert.Equal(test.Method.GetParameters().Length, test.Arguments.Length));
        }
    }

    /// <summary>Otherwise such a class would look like a failing test, and the mutant would count as caught.</summary>
    [Fact]
    public void The_mutant_runner_rejects_a_test_class_with_unsupported_constructor_arguments() =>
        Assert.Contains(nameof(NeedsArgument), Assert.Throws<MutantException>(() => new TestClass(typeof(NeedsArgument)).Create()).Message,
            StringComparison.Ordinal);

    private sealed class NeedsArgument(string argument)
    {
        public string Argument => argument;
    }
}
