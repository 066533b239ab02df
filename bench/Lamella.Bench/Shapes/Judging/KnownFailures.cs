namespace Lamella.Bench;

/// <summary>The known failures of studies with differential privacy. They are printed and counted, but do not fail a run.</summary>
internal static class KnownFailures
{
    private static readonly Entry[] All =
    [
        new(nameof(HeadlineRule), "blends", LacksTotals, "A study without totals has one figure for its own and for external patients."),
        new(nameof(HeadlineRule), "do not lead", LacksTotals, "In a study without totals, external patients do not lead the first page."),
        new(nameof(HeadlineRule), "has no figure for external", _ => true,
            "Under differential privacy, external hospitals send no totals, and may have figures only one by one."),
        new(nameof(SplitRule), "who is marked", HasSmallHospital,
            "A hospital that is too small to train becomes external, and tests its patients whatever their marks."),
        new(nameof(FigureRule), "(pooled) is", HasPrivateTotals, "Under differential privacy, the noise of a small study's AUC is large."),
        new(nameof(HeadlineRule), "has no figure", HasPrivateTotals, "Under differential privacy, the noise hides a small study's AUC."),
    ];

    /// <summary>Finds the reason for a breach; null if it is not known. A crash never is.</summary>
    public static string? FindReason(StudyShape shape, RuleBreach breach)
    {
        if (breach.Rule == nameof(NoCrashRule) || !shape.Has(Trait.Privacy))
            return null;
        return Array.Find(All, entry => entry.Rule == breach.Rule && breach.Message.Contains(entry.Words) && entry.Applies(shape))?.Reason;
    }

    private static bool HasSmallHospital(StudyShape shape) => shape.HasAny(Trait.OnePatient, Trait.Thirty, Trait.Lopsided);

    private static bool HasPrivateTotals(StudyShape shape) => shape.Has(Trait.Binary);

    private static bool LacksTotals(StudyShape shape) => !HasPrivateTotals(shape);

    /// <param name="Words">A part of the breach's message.</param>
    private sealed record Entry(string Rule, string Words, Func<StudyShape, bool> Applies, string Reason);
}
