namespace Lamella.Pathology;

/// <summary>Orders slides so that a pathologist sees those first whose masks are most likely to be wrong.</summary>
internal static class DoubtOrder
{
    /// <summary>These say nothing about the tissue. An excluded slide keeps its place, so that the pages do not shift.</summary>
    private static readonly string[] Unrelated =
    [
        FindingCodes.NoPyramid, FindingCodes.BrokenPyramid, FindingCodes.NameInFileName, FindingCodes.NoPatient, FindingCodes.OtherPatient,
        FindingCodes.OtherResolution, FindingCodes.UnequalPixels, FindingCodes.Rescan, FindingCodes.ExcludedByHand,
        FindingCodes.TwoPatients,
    ];

    /// <summary>Puts refused slides first, then those with warnings, and within each those with the most ink and bad tiles.</summary>
    public static IEnumerable<SlideRecord> Sort(IEnumerable<SlideRecord> slides) => slides
        .OrderByDescending(slide => SlideJudge.Overall(ListFindings(slide)))
        .ThenByDescending(slide => slide.Measures.PenShare + slide.Measures.BlackShare + GetBadShare(slide))
        .ThenBy(slide => slide.Measures.TissueSquareMillimetres)
        .ThenBy(slide => slide.Slide, StringComparer.Ordinal);

    /// <summary>Lists the findings about a slide's tissue.</summary>
    public static IEnumerable<Finding> ListFindings(SlideRecord slide) =>
        slide.Findings.Where(finding => !Unrelated.Contains(finding.Code));

    private static double GetBadShare(SlideRecord slide) =>
        slide.Measures.BadTiles is { } bad ? bad.Count / Math.Max(1.0, slide.TilesInBag + bad.LeftOut) : 0;
}
