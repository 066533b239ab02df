namespace Lamella.Pathology;

/// <summary>Checks and saves a pathologist's corrections. It opens no slide.</summary>
/// <param name="store">The store, open for writing.</param>
internal sealed class SlideCorrector(SlideStore store)
{
    /// <summary>Lists the slides that were examined, and so have a mask to correct.</summary>
    public static IEnumerable<SlideRecord> ListSlides(SlideStore store) => store.Catalogue.Slides().Where(row => row.Width > 0)
        .OrderByDescending(row => row.TilesInBag).DistinctBy(row => row.Slide);

    /// <exception cref="LamellaException">The store has no such slide.</exception>
    public static SlideRecord Require(SlideStore store, string slide) => ListSlides(store).FirstOrDefault(row => row.Slide == slide)
        ?? throw new LamellaException(ErrorCodes.FileMissing, "The store has no such slide.", "Reload the page.");

    /// <summary>Saves a correction. An exclusion takes effect at once, and outlines when the slide is extracted.</summary>
    /// <exception cref="LamellaException">The slide is unknown, or the outlines are unusable. Nothing is changed then.</exception>
    public void Save(SlideCorrection correction)
    {
        var row = Require(store, correction.Slide);
        switch (correction.Kind)
        {
            case CorrectionKind.Exclude:
                store.Corrections.Exclude(row.Slide);
                break;
            case CorrectionKind.Include:
                store.Corrections.Include(row.Slide);
                break;
            case CorrectionKind.UploadOutlines:
                RequireEffect(Regions.Read(correction.Outlines), row);
                store.Corrections.SaveOutlines(row.Slide, correction.Outlines);
                break;
            case CorrectionKind.RemoveOutlines:
                store.Corrections.RemoveOutlines(row.Slide);
                break;
        }

        store.UpdateSlideTable();
    }

    /// <summary>The messages name only the contract's classes, because those of a file are free text.</summary>
    private void RequireEffect(Regions drawn, SlideRecord row)
    {
        if (drawn.Items.Count == 0)
            throw RegionErrors.Invalid("The file has no closed outline", "Draw outlines in QuPath, and export all objects as GeoJSON.");

        var contract = store.ReadContract();
        var classes = new RegionClasses(contract);
        var regions = classes.Apply(drawn.PlaceOn(row.Measures.ScannedArea ?? new ScannedArea(0, 0, row.Width, row.Height)));
        var meant = regions.Items.Count(region => region.AffectsMask);
        if (meant == 0)
            throw RegionErrors.Invalid("No outline has a class that is read here", $"Use the class {classes.Describe()}.");

        var selecting = RegionClasses.ListSelecting(regions, row.Width, row.Height);
        if (selecting.Count < meant)
            throw RegionErrors.Invalid("An outline lies outside the slide", "Check that the file was drawn on this slide.");
        if (classes.FindMissing(selecting) is not null)
            throw RegionErrors.Invalid($"The file has no outline of {string.Join(" or ", contract.Outlines!)}", "Add one in QuPath.");
    }
}
