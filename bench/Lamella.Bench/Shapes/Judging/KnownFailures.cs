namespace Lamella.Bench;

/// <summary>The failures that wait for a new recipe of drafts. They are printed and counted, but do not fail a run.</summary>
internal static class KnownFailures
{
    private static readonly Entry[] All =
    [
        new(nameof(HeadlineRule), "blends", LacksTotals, "A study without totals has one figure for its own and for external patients."),
        new(nameof(CountRule), "The headline counts", LacksMasks,
            "A study without masks splits again for each seed, and its headline counts the test patients of all seeds."),
        new(nameof(RemedyRule), "updates.maxRebuilt", LacksMasks,
            "A new draft for two hospitals sends exact gradients, so the trial attack may refuse it and need a second remedy."),
        new(nameof(HeadlineRule), "has no figure for external", shape => shape.HasAny(Trait.SplitByHospital, Trait.External),
            "External patients never lead the first page, even where the training hospitals test too few patients or none."),
        new(nameof(SplitRule), "who is marked", HasSmallHospital,
            "A hospital that is too small to train becomes external, and tests its patients whatever their marks."),
        new(nameof(FalseClaims), NullAnswer.SlidesAdd, MayOmitConfounder,
            "A draft does not adjust for a variable that has a rare code or too few tested events."),
        new(nameof(FigureRule), "(pooled) is", HasPrivateTotals, "Under differential privacy, the noise of a small study's AUC is large."),
        new(nameof(HeadlineRule), "has no figure", HasPrivateTotals, "Under differential privacy, the noise hides a small study's AUC."),
    ];

    /// <summary>Finds the reason for a breach; null if it is not known. A crash never is.</summary>
    public static string? FindReason(StudyShape shape, RuleBreach breach)
    {
        if (breach.Rule == nameof(NoCrashRule))
            return null;
        return Array.Find(All, entry => entry.Rule == breach.Rule && breach.Message.Contains(entry.Words) && entry.Applies(shape))?.Reason;
    }

    private static bool HasOwnSplit(StudyShape shape) => shape.HasAny(Trait.OwnSplit, Trait.OwnSplitWithVal, Trait.SplitByHospital);

    private static bool HasSmallHospital(StudyShape shape) => shape.HasAny(Trait.OnePatient, Trait.Thirty, Trait.Lopsided);

    private static bool HasPrivateTotals(StudyShape shape) => shape.Has(Trait.Privacy) && shape.Has(Trait.Binary);

    /// <summary>Of three hospitals, only two train if the single patient of the third does not.</summary>
    private static bool LacksMasks(StudyShape shape) => shape.Has(Trait.Two) || (shape.Has(Trait.Three) && shape.Has(Trait.OnePatient));

    private static bool LacksTotals(StudyShape shape) => LacksMasks(shape) || (shape.Has(Trait.Privacy) && !shape.Has(Trait.Binary));

    private static bool MayOmitConfounder(StudyShape shape)
    {
        var hasDraftedTerms = shape.HasAny(Trait.Binary, Trait.Survival) && !shape.Has(Trait.AdjustFor);
        var hasSmallGroups = shape.HasAny(Trait.RareCode, Trait.RareClass, Trait.Two) || HasOwnSplit(shape);
        return shape.Has(Trait.ClinicalSignal) && hasDraftedTerms && hasSmallGroups;
    }

    /// <param name="Words">A part of the breach's message.</param>
    private sealed record Entry(string Rule, string Words, Func<StudyShape, bool> Applies, string Reason);
}
