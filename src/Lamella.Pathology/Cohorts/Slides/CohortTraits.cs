namespace Lamella.Pathology;

/// <summary>Measures the traits of the slides that a cohort uses, from their bags and their store's catalogue.</summary>
internal sealed class CohortTraits
{
    /// <summary>Only the most frequent scanners are tried, because some files state another resolution for every slide.</summary>
    private const int MaxScanners = 8;

    private readonly Cohort cohort;
    private readonly List<CohortPatient> patients;
    private readonly ILookup<string, SlideRecord> rows;
    private readonly ILookup<string, BagHeader> bags;
    private readonly Dictionary<string, bool> outlines;

    public CohortTraits(Cohort cohort)
    {
        this.cohort = cohort;
        patients = [.. cohort.Patients];
        var used = cohort.UsedSlides.ToList();
        var catalogue = used is [var first, ..] ? SlideStore.ReadRowsOf(Path.GetDirectoryName(first.BagFile)!) : [];
        var slides = (from slide in used
                      let bag = slide.ReadSignature().Header
                      where bag is not null
                      select (slide.Patient, Bag: bag, Name: Path.GetFileNameWithoutExtension(slide.BagFile))).ToList();
        var listed = slides.FindAll(slide => catalogue.ContainsKey(slide.Name));
        bags = slides.ToLookup(slide => slide.Patient, slide => slide.Bag);
        rows = listed.ToLookup(slide => slide.Patient, slide => catalogue[slide.Name]);
        outlines = OutlineUse.Recall(listed.ConvertAll(slide => (catalogue[slide.Name], slide.Bag)));
        HasEarlierTissueRule = listed.Exists(slide => slide.Bag.Contract is { } contract && EarlierTissueRule.IsIn(contract));
        UnlistedCount = slides.Count - listed.Count;
        UnknownOutlineCount = listed.Count(slide => !outlines.ContainsKey(slide.Name));
    }

    public IEnumerable<BagHeader> Bags => bags.SelectMany(own => own);

    /// <summary>Gets the number of slides that no catalogue describes.</summary>
    public int UnlistedCount { get; }

    /// <summary>Gets the number of the other slides of which it is unknown whether they have outlines.</summary>
    public int UnknownOutlineCount { get; }

    public int OutlinedCount => outlines.Count(slide => slide.Value);

    public bool HasEarlierTissueRule { get; }

    public HospitalTraits Measure()
    {
        List<TraitColumn> columns =
        [
            new(SlideTrait.TileCount, "", [.. patients.Select(patient => (float)bags[patient.Id].Sum(bag => bag.Count))]),
            Average(SlideTrait.Pen, "", row => Math.Max(row.Measures.PenShare, ShareOf(row, bad => bad.Ink) ?? 0)),
            Average(SlideTrait.DarkTiles, "", row => ShareOf(row, bad => bad.Fold)),
            Average(SlideTrait.Blur, "", row => row.Has(FindingCodes.OutOfFocus) ? 1 : ShareOf(row, bad => bad.Blur) ?? 0),
            Average(SlideTrait.Outlines, "", row => outlines.TryGetValue(row.Slide, out var has) ? Convert.ToDouble(has) : null),

            // Many files name no scanner, but each model has its own format and size of a pixel.
            .. ListScanners(row => $"{row.Format} {row.Measures.MicronsPerPixel:F3}"),
            .. ListScanners(row => row.Description?.Device ?? ""),
        ];
        float[] outcomes = [.. patients.Select(patient => patient.OutcomeValue)];
        return new HospitalTraits(cohort.Site, outcomes, [.. patients.Select(patient => patient.OutcomeTime)], columns);
    }

    /// <summary>Gets the share of a slide's tiles with a defect; null if its contract scores none.</summary>
    private static double? ShareOf(SlideRecord row, Func<BadTiles, int> count) =>
        row.Measures.BadTiles is { } bad ? (double)count(bad) / (row.TilesInBag + bad.LeftOut) : null;

    /// <summary>Averages a measure over each patient's slides.</summary>
    private TraitColumn Average(SlideTrait trait, string name, Func<SlideRecord, double?> measure) =>
        new(trait, name, [.. patients.Select(patient => (float)(rows[patient.Id].Average(measure) ?? double.NaN))]);

    /// <param name="nameOf">Names a slide's scanner; empty if it is unknown.</param>
    private IEnumerable<TraitColumn> ListScanners(Func<SlideRecord, string> nameOf)
    {
        var counts = rows.SelectMany(own => own).CountBy(nameOf).Where(scanner => scanner.Key.Length > 0);
        foreach (var (scanner, _) in counts.OrderByDescending(scanner => scanner.Value).Take(MaxScanners))
            yield return Average(SlideTrait.Scanner, scanner, row => nameOf(row) is "" ? null : Convert.ToDouble(nameOf(row) == scanner));
    }
}
