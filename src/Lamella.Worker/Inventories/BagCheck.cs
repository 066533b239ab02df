namespace Lamella.Worker;

/// <summary>
/// Asks whether a study's bags are alike. It finds those on another scale: a gap in the sizes of the values divides the bags,
/// and a prediction would call the one part unlike the other (<see cref="SlideLikeness"/>).
/// </summary>
internal static class BagCheck
{
    private const int MaxNamed = 100;

    /// <summary>The factor between the two parts' sizes from which a study stops.</summary>
    private const double MinFactor = 1.5;

    /// <summary>A gap must be so many times the scatter within the larger part, both as logarithms.</summary>
    private const double MinGapInScatters = 4;

    public static IEnumerable<InventoryDoubt> ListDoubts(List<Cohort> cohorts)
    {
        var stranded = cohorts.SelectMany(ListStranded).ToList();
        if (stranded.Count > 0)
        {
            var words = $"The protocol keeps patients whose features are all empty, damaged or constant: {Name(stranded)}.";
            yield return new InventoryDoubt(words, IsStop: true) { ByOption = "To leave them out, add to it: requireSlides: true" };
        }

        var slides = cohorts.SelectMany(cohort => cohort.UsedSlides).DistinctBy(slide => slide.BagFile).ToList();
        if (BagNotes.FindEmbeddings([.. slides.Select(slide => slide.ReadSignature().Header).OfType<BagHeader>()]) is { } mixture)
        {
            yield return new InventoryDoubt(mixture, IsStop: true)
            {
                Check = DataChecks.Bags,
                ForReport = "Some slides have one vector, and the others one for each tile. The model may have learned this difference.",
                ByOption = "Keep slide embeddings and tile features in separate folders.",
            };
        }

        var profiles = AllCores.Select(slides, slide => slide.ReadSignature().Profile);
        var bags = slides.Zip(profiles).Where(pair => pair.Second is { Magnitude: > 0 }).Select(pair => new Bag(pair.First, pair.Second!));
        if (FindOtherScale([.. bags.OrderBy(bag => bag.Size)]) is { } other)
            yield return other;
    }

    /// <summary>Lists the unusable slides of patients who have no other, and whom the protocol has no reason to exclude.</summary>
    private static IEnumerable<StudySlide> ListStranded(Cohort cohort)
    {
        var without = cohort.Patients.Select(patient => patient.Id).Except(cohort.UsedSlides.Select(slide => slide.Patient)).ToHashSet();
        return cohort.Slides.Where(slide => slide.Use == SlideUse.Unusable && without.Contains(slide.Patient));
    }

    /// <param name="bags">In the order of their sizes.</param>
    private static InventoryDoubt? FindOtherScale(List<Bag> bags)
    {
        if (bags.Count <= SlideLikeness.MinGroup || bags.DistinctBy(bag => bag.Profile.Mean.Length).Count() > 1)
            return null;

        // One very odd bag can have the widest gap, and must not hide a whole part. So each gap is tried, the most central first.
        var cuts = Enumerable.Range(1, bags.Count - 1).Where(cut => bags[cut].Size - bags[cut - 1].Size >= Math.Log(MinFactor));
        foreach (var cut in cuts.OrderBy(cut => Math.Abs((2 * cut) - bags.Count)))
        {
            var isLowerUsual = 2 * cut > bags.Count;
            var usual = isLowerUsual ? bags[..cut] : bags[cut..];
            var odd = isLowerUsual ? bags[cut..] : bags[..cut];
            var gap = bags[cut].Size - bags[cut - 1].Size;
            if (gap >= MinGapInScatters * MeasureScatter(usual) && (IsUnlike(odd, usual) || IsUnlike(usual, odd)))
                return DescribeScale(odd, usual);
        }

        return null;
    }

    private static double MiddleSize(List<Bag> sorted) => sorted[sorted.Count / 2].Size;

    /// <summary>Gets the standard deviation of a normal distribution with the sizes' distance between the quartiles.</summary>
    private static double MeasureScatter(List<Bag> sorted)
    {
        const double QuartilesInDeviations = 1.349;
        return (sorted[3 * sorted.Count / 4].Size - sorted[sorted.Count / 4].Size) / QuartilesInDeviations;
    }

    /// <summary>Gets whether a model of some bags would call most of the others unlike its own.</summary>
    private static bool IsUnlike(List<Bag> others, List<Bag> own)
    {
        var dimension = own[0].Profile.Mean.Length;
        var sum = new double[dimension];
        var squares = new double[dimension];
        foreach (var bag in own)
            ColumnArithmetic.AddMoments(bag.Profile.Mean, 1, sum, squares);

        var scale = Standardiser.FromSums([new ColumnSums([.. Enumerable.Repeat((long)own.Count, dimension)], [.. sum], [.. squares])]);
        int[] columns = [.. Enumerable.Range(0, dimension)];
        var distances = others.ConvertAll(bag => SlideDistance.AddScores(0, bag.Profile.Mean, scale, columns) / dimension);

        // The reference needs a group. Fewer bags get its limit, because the gap has set them apart already.
        var reference = new DistanceReference(Math.Max(own.Count, SlideLikeness.MinGroup), dimension, dimension, Noise: 0);
        var likeness = new SlideLikeness(reference, distances);
        return likeness.IsGroupUnlike ?? 2 * distances.Count(likeness.IsUnlike) > distances.Count;
    }

    private static InventoryDoubt DescribeScale(List<Bag> odd, List<Bag> usual)
    {
        var difference = MiddleSize(odd) - MiddleSize(usual);
        var factor = Math.Exp(Math.Abs(difference));
        var all = odd.Count + usual.Count;
        var words = $"{odd.Count:N0} of {all:N0} bags are on another scale: their values are about {factor:N1} times "
            + $"{(difference > 0 ? "larger" : "smaller")} than the others'. "
            + $"They may be normalised, or be from another encoder: {Name(odd.ConvertAll(bag => bag.Slide))}.";
        return new InventoryDoubt(words, IsStop: true)
        {
            Check = DataChecks.Bags,
            ForReport = "The features of some slides are on another scale than the others. The model may have learned this difference "
                + "instead of the tissue.",
            ByOption = "Extract all slides in the same way, or move these files out of the folder.",
        };
    }

    private static string Name(List<StudySlide> bags)
    {
        var names = bags.Select(bag => PrintableText.Of(Path.GetFileName(bag.BagFile))).Order(StringComparer.Ordinal);
        return string.Join(", ", names.Take(MaxNamed)) + (bags.Count > MaxNamed ? $" and {bags.Count - MaxNamed:N0} more" : "");
    }

    private sealed record Bag(StudySlide Slide, BagProfile Profile)
    {
        public double Size { get; } = Math.Log(Profile.Magnitude);
    }
}
