namespace Lamella.Pathology;

/// <summary>Saves the rows of finished slides in the catalogue, and deletes the bags that they replace.</summary>
internal sealed class BagCommitter(ExtractionJob job, SlideStore store)
{
    /// <summary>Saves the row of a slide whose bag is written, so that every listed bag exists.</summary>
    /// <returns>The row.</returns>
    public SlideRecord Commit(SlideWork slide)
    {
        var record = slide.IsKept ? Renamed(slide) : slide.Record;
        foreach (var old in slide.Replaces)
        {
            var replaced = store.Catalogue.Find(old);
            store.Catalogue.Remove(old);
            DeleteReplaced(replaced, record);
        }

        store.Catalogue.Save(record);
        DeleteReplaced(slide.Before, record);
        return record;
    }

    /// <summary>Moves a slide's files from a worker's part into the store, then saves its row.</summary>
    /// <param name="part">The worker's part of the store.</param>
    /// <param name="record">The worker's row.</param>
    public void Collect(SlideStore part, SlideRecord record)
    {
        var before = store.Catalogue.Find(record.File);
        if (job.Patients is null && before is not null)
            record = record with { Patient = before.Patient, PatientPseudonym = before.PatientPseudonym };
        if (!IsAnothers(record.Slide, record.File))
            store.MoveFilesFrom(part, record.Slide);
        store.Catalogue.Save(record);
        DeleteReplaced(before, record);
    }

    /// <summary>Updates the patient in an existing bag; its features do not change.</summary>
    private SlideRecord Renamed(SlideWork slide)
    {
        var record = slide.Record;
        if (slide.PatientInBag is not { } inBag)
            return record;
        var path = store.BagOf(record.Slide);
        if (inBag != slide.Owner)
        {
            var bag = BagFile.Read(path);
            var renamed = new FeatureBag(slide.Owner, bag.Count, bag.Features, bag.Contract, bag.Coordinates, bag.TileLabels,
                bag.SlideIndex, [.. bag.Slides], bag.SourceSha256)
            { Arithmetic = bag.Arithmetic };
            BagFile.Write(path, renamed, BagFile.ReadScores(path));
        }

        // An interrupted run may have updated only the row or only the bag; this repairs it.
        return inBag == slide.Owner && store.Catalogue.Find(record.File) is { } row && row.PatientPseudonym == record.PatientPseudonym
            ? record
            : record with { BagSha256 = FileDigest.Sha256(path) };
    }

    /// <summary>
    /// Deletes bags that are no longer valid: those of excluded slides (together with their images, because consent may have been
    /// withdrawn), and those of files that now contain another slide.
    /// </summary>
    private void DeleteReplaced(SlideRecord? before, SlideRecord record)
    {
        if (record.BagSha256.Length == 0 && !record.Has(FindingCodes.Duplicate) && !SlidePreparer.IsUnreachable(record)
            && !IsAnothers(record.Slide, record.File))
            store.DeleteFiles(record.Slide, picturesToo: record.Has(FindingCodes.Excluded) || record.Has(FindingCodes.LabelPicture));
        if (before is not null && before.Slide != record.Slide && !SlidePreparer.IsUnreachable(record)
            && !IsAnothers(before.Slide, record.File))
            store.DeleteFiles(before.Slide, picturesToo: true);
    }

    /// <summary>Returns true if the slide's bag belongs to a copy with another file name.</summary>
    private bool IsAnothers(string slide, string file) =>
        (File.Exists(store.BagOf(slide)) || File.Exists(store.OverviewOf(slide)))
            && store.Catalogue.Slides().Any(other => other.Slide == slide && other.File != file && other.BagSha256.Length > 0);
}
