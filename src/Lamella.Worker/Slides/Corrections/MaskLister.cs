namespace Lamella.Worker;

/// <summary>Lists a store's slides for a pathologist, the most doubtful first. It leaves out patients and the labels of tiles.</summary>
internal static class MaskLister
{
    public static MaskList List(MasksJob job)
    {
        using var store = SlideStore.OpenForReading(job.Store);
        var contract = store.ReadContract();
        var withdrawn = job.Without.ToHashSet(ComposedText.Comparer);
        var rows = SlideCorrector.ListSlides(store).Where(row => !withdrawn.Contains(row.Patient)).ToDictionary(row => row.Slide);
        var slides = DoubtOrder.Sort(rows.Values).Select(row => Describe(row, store.Corrections)).ToList();
        var counts = new MaskCounts(
            Slides: slides.Count,
            Doubtful: slides.Count(slide => slide.IsDoubtful && !slide.IsExcluded),
            Excluded: slides.Count(slide => slide.IsExcluded),
            Outlined: slides.Count(slide => slide.IsOutlined),
            Unread: store.Catalogue.Slides().Count(row => row.Width == 0));

        var pages = slides.Where(slide => IsWanted(slide, job)).Chunk(MasksJob.PageSize).DefaultIfEmpty([]).ToList();
        var page = Math.Clamp(job.Page, 1, pages.Count);
        var shown = pages[page - 1].Select(slide => slide with { Pictures = MaskOverlay.Draw(store, rows[slide.Slide], contract) });
        var area = contract.ToStudy(dimension: 0).DescribeArea();
        return new MaskList(area, [.. contract.Outlines ?? []], counts, page, pages.Count, [.. shown]);
    }

    private static bool IsWanted(MaskedSlide slide, MasksJob job)
    {
        if (job.IsOnlyCorrected && slide is { IsExcluded: false, IsOutlined: false, IsPending: false })
            return false;
        return slide.Slide == job.Search || slide.Name.Contains(job.Search, StringComparison.OrdinalIgnoreCase);
    }

    private static MaskedSlide Describe(SlideRecord row, StoredCorrections corrections)
    {
        var findings = DoubtOrder.ListFindings(row).ToList();
        var name = ArchivedSlide.Parse(row.File)?.ToRelativePath() ?? Path.GetFileName(row.File);
        var facts = $"{row.Measures.TissueSquareMillimetres ?? 0:0.##} mm\u00b2 of tissue, {SlideReport.Tiles(row)} tiles read";
        return new MaskedSlide(row.Slide, name, facts, [.. findings.Select(finding => finding.OnPage ?? finding.Words)])
        {
            IsRefused = row.Verdict == SlideVerdict.Refused,
            IsDoubtful = SlideJudge.Overall(findings) != SlideVerdict.Ok,
            IsExcluded = row.Has(FindingCodes.ExcludedByHand),
            IsOutlined = row.Measures.IsOutlined is true,
            HasUpload = corrections.FindOutlines(row.Slide) is not null,
            IsPending = corrections.IsPending(row),
        };
    }
}
