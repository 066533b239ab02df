namespace Lamella.Worker;

/// <summary>Names the slides that new patients have lost: missing, shared or unusable ones, and those that an extraction refused.</summary>
internal static class LostSlides
{
    /// <returns>A sentence for each slide, by its patient.</returns>
    public static ILookup<string, string> List(Cohort cohort, SiteMap map)
    {
        var unusable = cohort.Slides.Where(slide => slide.Use == SlideUse.Unusable || SlideCopies.IsShared(slide))
            .Select(own => (own.Patient, own.Name, own.Reason));
        var missing = (cohort.Listed?.ListMissing() ?? []).Select(slide => (slide.Patient, slide.Name, Reason: "no file has its name"));
        var store = SlideStoreFolder.FindStoreOf(map.Bags);
        var refused = from row in store is null ? [] : SlideStore.ReadRows(store)
                      where row.BagSha256.Length == 0 && !row.Has(FindingCodes.Excluded)
                      let file = StoredFiles.Describe(row)
                      select (file.Patient, Name: Path.GetFileName(file.Path), file.Reason);
        return unusable.Concat(missing).Concat(refused)
            .ToLookup(slide => slide.Patient, slide => $"The slide '{slide.Name}' is left out ({slide.Reason}).", ComposedText.Comparer);
    }
}
