namespace Lamella.Federation;

/// <summary>Tallies the flow of slides: those that a study uses, and those that each reason leaves out.</summary>
internal static class SlideCounts
{
    /// <summary>The most slides of one patient that count for each use, which bounds what a patient adds.</summary>
    public const int MaxOfPatient = 10;

    private const string Name = "slides";

    private static readonly ImmutableArray<SlideUse> Uses = [SlideUse.Used, SlideUse.NotSelected, SlideUse.OtherStain, SlideUse.Copy];

    public static bool IsDeclared(StudyProtocol model) => model.Stain is not null;

    public static Tally Declare()
    {
        var words = $"the number of slides used, and left out for each reason, up to {MaxOfPatient} each";
        return Tally.OfExactCounts(Name, round: 0, cells: Uses.Length, words, Count) with { IsAboutModel = false };
    }

    public static ImmutableSortedDictionary<SlideUse, double> Read(TallyTotals totals) =>
        Uses.Zip(totals[Name], KeyValuePair.Create).ToImmutableSortedDictionary();

    private static double[] Count(TalliedPatients patients, TallyTotals earlier) =>
        [.. Uses.Select(use => patients.Slides.Sum(own => Math.Min(MaxOfPatient, own.Count(slide => slide == use))))];
}
