namespace Lamella.Evidence;

/// <summary>The rule that turns the interval of a difference into a verdict (docs/explanations/verdicts.md).</summary>
internal static class VerdictRule
{
    /// <summary>The quantile of the normal distribution for a power of 80 %.</summary>
    public const double PowerQuantile = 0.8416;

    /// <param name="margin">The margin of non-inferiority; null if the protocol has none.</param>
    public static VerdictKind Decide(Interval difference, double? margin)
    {
        if (difference.Low > 0)
            return VerdictKind.Better;
        if (difference.High < 0)
            return VerdictKind.Worse;
        if (margin is not null && difference.Low > -margin)
            return VerdictKind.NotInferior;
        return VerdictKind.NotShown;
    }

    /// <summary>Allows no verdict on an unfinished training, and none in favour of a model that may be no better than chance.</summary>
    public static ArmDifference ApplyExceptions(ArmDifference difference, bool isUnfinished, bool isAtChance)
    {
        var verdict = difference.Verdict;
        if (isUnfinished && verdict is not null)
            verdict = VerdictKind.NotShown;
        if (isAtChance && verdict is VerdictKind.Better or VerdictKind.NotInferior)
            verdict = VerdictKind.NotShown;
        return difference with { Verdict = verdict, IsUnfinished = isUnfinished, IsAtChance = isAtChance };
    }
}
