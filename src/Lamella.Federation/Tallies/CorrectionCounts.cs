namespace Lamella.Federation;

/// <summary>Tallies the slides that pathologists have excluded, and the used slides that have outlines.</summary>
internal static class CorrectionCounts
{
    private const string Name = "corrections";

    public static bool IsDeclared(StudyProtocol model) => model.Analyses is { CountCorrections: true };

    public static Tally Declare()
    {
        var words = $"the number of slides excluded by hand, and of outlined ones, up to {SlideCounts.MaxOfPatient} each";
        return Tally.OfExactCounts(Name, round: 0, cells: 2, words, Count) with { IsAboutModel = false };
    }

    public static (double Excluded, double Outlined) Read(TallyTotals totals) => (totals[Name][0], totals[Name][1]);

    private static double[] Count(TalliedPatients patients, TallyTotals earlier)
    {
        static int Limit(int slides) => Math.Min(SlideCounts.MaxOfPatient, slides);
        var excluded = patients.Slides.Select(own => own.Count(use => use == SlideUse.ExcludedByHand));
        return [excluded.Sum(Limit), patients.OutlinedSlides.Sum(Limit)];
    }
}
