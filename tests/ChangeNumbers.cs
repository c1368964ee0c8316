namespace WalSweep.Tests;

internal static class ChangeNumbers
{
    extension(Change change)
    {
        /// <summary>The new value of a setting. Any other change fails the test.</summary>
        public double Number => Assert.IsType<SettingChange>(change).Number;
    }
}
