namespace Lamella.Protocols;

/// <summary>Lets a draft run whose masks were removed, by leaving out the totals that only masks can give.</summary>
internal static class RemovedMasks
{
    public static StudyProtocol Apply(StudyProtocol asked)
    {
        if (!AppliesTo(asked))
            return asked;
        return asked with { Analyses = KeepsAnalyses(asked) ? asked.Analyses! with { Version = null } : null };
    }

    /// <summary>Says what <see cref="Apply"/> leaves out; null if it changes nothing.</summary>
    public static string? FindWarning(StudyProtocol? asked)
    {
        if (asked is null || !AppliesTo(asked))
            return null;
        var key = KeepsAnalyses(asked) ? "analyses.version" : "analyses";
        return $"Warning: the study has no masks, so '{key}' is ignored. The coordinator sees what each hospital sends, and the report "
            + "has fewer figures (docs/reference/older-protocols.md). To keep the masks, write: secureAggregation: {}";
    }

    /// <summary>The key <c>privacy</c> brings masks of its own.</summary>
    private static bool AppliesTo(StudyProtocol asked) => asked is { Analyses.Version: not null, SecureAggregation: null, Privacy: null };

    /// <summary>Without masks, only a study that trains on two classes or on survival has totals.</summary>
    private static bool KeepsAnalyses(StudyProtocol asked) => asked is { IsEvaluation: false, Task: BinaryTask or SurvivalTask };
}
