namespace Lamella.Pathology;

/// <summary>Finds out whether outlines choose a slide's tissue. Regions that only label tiles are no outlines.</summary>
internal static class OutlineUse
{
    /// <summary>Values of <c>--mpp</c> that people give even if every slide states its own.</summary>
    private static readonly double?[] UsualResolutions = [null, 0.25, 0.5];

    /// <summary>
    /// Gets the answer for each slide. Up to 0.4.0, only the hash of a row's inputs records its regions. Such a slide is whole
    /// if that hash can be made without any. A slide is missing from the result if its hash proves nothing.
    /// </summary>
    public static Dictionary<string, bool> Recall(IReadOnlyList<(SlideRecord Row, BagHeader Bag)> slides)
    {
        var known = new Dictionary<string, bool>();
        var unexplained = new List<string>();
        var given = slides.Select(slide => slide.Row.Measures).Where(own => own.MicronsPerPixel != own.ClaimedMicronsPerPixel);
        var resolutions = UsualResolutions.Union(given.Select(own => own.MicronsPerPixel)).ToList();
        var hasMatch = false;
        foreach (var (row, bag) in slides)
        {
            if (row.Measures.IsOutlined is { } recorded)
            {
                known[row.Slide] = recorded;
            }
            else if (bag.Contract is { } contract && IsWhole(row, contract.Hash(), resolutions))
            {
                known[row.Slide] = false;
                hasMatch = true;
            }
            else if (!bag.HasTileLabels && !HasDoubtfulRegions(row))
            {
                // The class of labels is in the hash too, and is not recorded either.
                unexplained.Add(row.Slide);
            }
        }

        // If no hash matches, an unknown option explains that as well as outlines on every slide.
        if (hasMatch)
            unexplained.ForEach(slide => known[slide] = true);
        return known;
    }

    private static bool HasDoubtfulRegions(SlideRecord row) =>
        row.Findings.Any(finding => finding is { Code: FindingCodes.RegionsUnused, Verdict: SlideVerdict.Warning });

    private static bool IsWhole(SlideRecord row, string contract, List<double?> resolutions)
    {
        var listed = new SlideOverride(MicronsPerPixel: null, Exclude: false, Region: null);
        var corrected = listed with { MicronsPerPixel = row.Measures.MicronsPerPixel };
        SlideOverride?[] settings = [null, listed, corrected, listed with { HasAllScenes = true }, corrected with { HasAllScenes = true }];
        return resolutions.Exists(resolution => settings.Any(own => SlideInputs.MatchesWithoutRegions(row, contract, resolution, own)));
    }
}
