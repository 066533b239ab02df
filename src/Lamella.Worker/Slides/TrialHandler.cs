namespace Lamella.Worker;

/// <summary>
/// Tries an extraction on a few slides. It stops an arithmetic that changes their features too much, but never chooses another: some
/// patients would then decide how the others are encoded.
/// </summary>
internal static class TrialHandler
{
    /// <summary>The tiles of fewer slides can be so alike that even small errors give a low centred cosine.</summary>
    private const int MinSlidesToJudge = 3;

    /// <param name="opening">The time that it took to open encoder and tables, which the extraction needs again.</param>
    /// <exception cref="LamellaException">The slides or the store are unusable, or the cosine is too low.</exception>
    public static ExtractionTrial Run(SlidesJob asked, ExtractionJob job, TimeSpan opening, CancellationToken cancellation)
    {
        using var store = asked.Store is { } folder && SlideStore.HasCatalogue(folder) ? SlideStore.OpenForReading(folder) : null;

        // A store that has passed must stay able to resume, whichever slides remain.
        var hasBegun = store?.Catalogue.Slides().Count(slide => slide.TilesInBag > 0) >= MinSlidesToJudge;
        var arithmetic = job.Arithmetic ?? Arithmetic.Float32;
        var run = new TrialRun(job, cancellation);
        var trial = run.Run(store, arithmetic != Arithmetic.Float32 && !hasBegun ? OpenExact : null);
        if (run.SlidesRead >= MinSlidesToJudge && trial.Cosine < ExtractionTrial.MinCosine)
        {
            throw new LamellaException(ErrorCodes.EncoderRefused,
                $"In {arithmetic.Word}, this encoder changes the features of these slides too much: their mean centred cosine to float32 "
                + $"is {trial.Cosine:F3}, and at least {ExtractionTrial.MinCosine} is needed.",
                ExtractionTrial.Remedy);
        }

        return trial.Slides == 0 ? trial : trial with { Time = opening + trial.Time, Device = job.Device };

        ITileEncoder OpenExact()
        {
            // Both may not fit into the GPU's memory.
            job.Encoder.Dispose();
            return ContractEncoder.Open(job.Contract with { Precision = EncoderPrecision.Float32 }, asked.Threads, asked.CudaRuntime,
                asked.Encoders);
        }
    }
}
