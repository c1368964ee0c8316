namespace WalSweep.Sweep.Space;

/// <summary>Which corrections of docs/model.md §24 a trial has.</summary>
internal enum Corrections
{
    All,

    /// <summary>As in Release 11.</summary>
    AllButBase,

    /// <summary>As in Releases 9 and 10, which also lack the correction of the base.</summary>
    AllButSharedLink,

    /// <summary>As in Release 7 and earlier.</summary>
    None,
}
