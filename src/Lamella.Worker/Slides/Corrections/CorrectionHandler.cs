namespace Lamella.Worker;

/// <summary>Does the two steps of a correction. Only the second sees the slide's folder or archive.</summary>
internal static class CorrectionHandler
{
    /// <inheritdoc cref="SlideCorrector.Save"/>
    public static SavedCorrection Save(CorrectionJob job)
    {
        var contract = ExtractionContract.Read(Path.Combine(job.Store, SlideStoreFolder.ContractName));
        using var store = SlideStore.OpenForWriting(job.Store, contract);
        var row = SlideCorrector.Require(store, job.Correction.Slide);
        if (job.Without.Contains(row.Patient, ComposedText.Comparer))
            throw new LamellaException(ErrorCodes.RequestRefused, "This slide's patient has withdrawn consent.", "Reload the page.");
        new SlideCorrector(store).Save(job.Correction);

        var separator = row.IsArchived ? '/' : Path.DirectorySeparatorChar;
        var source = job.Sources.ToList().FindIndex(place => row.File.StartsWith(place + separator, StringComparison.Ordinal));
        var isAboutOutlines = job.Correction.Kind is not (CorrectionKind.Exclude or CorrectionKind.Include);
        return new SavedCorrection(isAboutOutlines && store.Corrections.IsPending(row), source);
    }

    public static SlidesExtracted Extract(SlidesJob asked, ExtractionJob job, CancellationToken cancellation)
    {
        using var store = SlideStore.OpenForWriting(asked.Store!, job.Contract);
        var summary = SingleExtraction.Run(job, store, asked.OnlySlide!, asked.Scratch, cancellation);
        return new ExtractionReport(summary, job.Contract.ToFeatureContract(job.Encoder.Dimension).Hash(), Owners: null).ToAnswer();
    }
}
