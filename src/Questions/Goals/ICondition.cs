using WalSweep.Questions.Alternatives;

namespace WalSweep.Questions.Goals;

/// <summary>What a value must meet: a <see cref="Goal"/> or a <see cref="HarmLimit"/>. Both rows have the same scenarios.</summary>
internal interface ICondition
{
    bool IsMetBy(ComparedRow row, ComparedRow asConfigured);

    /// <summary>Whether it is missed by so much that more scenarios would hardly change that.</summary>
    bool IsClearlyMissedBy(ComparedRow row, ComparedRow asConfigured);
}
