namespace WalSweep.Tests;

/// <summary>Discards test output when tests run against a mutant (tests/Mutants).</summary>
internal sealed class SilentOutput : ITestOutputHelper
{
    public string Output => "";

    public void Write(string message)
    {
    }

    public void Write(string format, params object[] args)
    {
    }

    public void WriteLine(string message)
    {
    }

    public void WriteLine(string format, params object[] args)
    {
    }
}
