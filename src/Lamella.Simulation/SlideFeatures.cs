namespace Lamella.Simulation;

/// <summary>Extracts feature bags from slides in this process, without the sandbox of <c>slides extract</c>.</summary>
public static class SlideFeatures
{
    /// <summary>Extracts every slide of a folder into a store. A repeated call keeps the bags that are finished.</summary>
    /// <param name="slides">The folder of slides, which is only read.</param>
    /// <param name="store">The folder for the bags, which a hospital's map then names.</param>
    /// <param name="encoder">Turns tiles into features; null for the built-in one. Its contract says how tiles are cut.</param>
    /// <param name="table">The clinical table that links slides to patients; null if each slide is a patient.</param>
    /// <exception cref="LamellaException">A folder is unreadable, or the store has bags of another encoder.</exception>
    public static ExtractionSummary Extract(string slides, string store, ITileEncoder? encoder = null, string? table = null,
        CancellationToken cancellation = default)
    {
        if (encoder is not null && encoder.Dimension != encoder.Contract.Dimension)
            throw new LamellaException(ErrorCodes.UsageWrong, $"The encoder gives {encoder.Dimension} features, and its contract states "
                + $"{encoder.Contract.Dimension}.", "Let Dimension return Contract.Dimension.");
        var contract = encoder?.Contract is not { } own ? ExtractionContract.Usual : ExtractionContract.Usual with
        {
            Encoder = own.Hash(),
            MicronsPerPixel = own.MicronsPerPixel,
            TileSize = own.TileSize,
        };

        // A store keeps the choice of tiles with which it was made.
        var stored = SlideStoreFolder.IsStore(store) ? ExtractionContract.Read(Path.Combine(store, SlideStoreFolder.ContractName)) : null;
        if (stored is not null && stored.ToStudy(dimension: 0).EncodesLike(contract.ToStudy(dimension: 0)))
            contract = stored;
        contract.Check("the encoder's contract");
        using var builtIn = encoder is null ? ContractEncoder.Open(contract, null, null) : null;
        var job = new ExtractionJob
        {
            SlideFolder = slides,
            Contract = contract,
            Encoder = encoder ?? builtIn!,
            Patients = table is null ? null : SlidePatients.Read(table, null, null),
        };
        var folder = new FolderOfSlides(job, store, cancellation);
        folder.Job.RequirePatients(folder.Slides);
        using var opened = SlideStore.OpenForWriting(store, contract);
        return Extractor.Run(job, opened, cancellation);
    }
}
