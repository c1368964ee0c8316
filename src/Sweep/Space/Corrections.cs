namespace WalSweep.Sweep.Space;

/// <summary>Which corrections of spec/model.md §24 a trial has. Each value also lacks what those before it lack.</summary>
internal enum Corrections
{
    All,

    /// <summary>As in Release 15.</summary>
    AllButStall,

    /// <summary>As in Releases 12 to 14.</summary>
    AllButDeadlineAndPeak,

    /// <summary>As in Release 11.</summary>
    AllButBase,

    /// <summary>As in Releases 9 and 10.</summary>
    AllButSharedLink,

    /// <summary>As in Release 7 and earlier.</summary>
    None,
}
