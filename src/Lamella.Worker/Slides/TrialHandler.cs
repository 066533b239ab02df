namespace Lamella.Worker;

/// <summary>Tries an extraction on a few slides, and lets it use a coarser arithmetic only where that keeps their features.</summary>
internal static class TrialHandler
{
    /// <summary>The lowest mean centred cosine between TF32 and full precision (docs/results.md has the reason).</summary>
    internal const double MinTf32Cosine = 0.9999;

    /// <summary>The tiles of fewer slides can be so alike that even small errors give a low centred cosine.</summary>
    private const int MinSlidesToJudge = 3;

    /// <param name="opening">The time that it took to open encoder and tables, which the extraction needs again.</param>
    /// <exception cref="LamellaException">The slides or the store are unusable, or the cosine of fast8 is too low.</exception>
    public static ExtractionTrial Run(SlidesJob asked, ExtractionJob job, TimeSpan opening, CancellationToken cancellation)
    {
        using var store = asked.Store is { } folder && SlideStore.HasCatalogue(folder) ? SlideStore.OpenForReading(folder) : null;
        var hasTensorCores = asked.UsesCuda && job.Contract.ToStudy(dimension: 0).CanUseGpu;
        var trial = hasTensorCores ? TryTf32(job, store, OpenTf32, cancellation) : TryEightBits(asked, job, store, cancellation);
        return trial.Slides == 0 ? trial : trial with { Time = opening + trial.Time };

        // A second copy may not fit into the card's memory, and then the first does the work.
        ITileEncoder? OpenTf32()
        {
            try
            {
                return ContractEncoder.OpenTf32(job.Contract, asked.CudaRuntime!, asked.Encoders);
            }
            catch (LamellaException fault) when (fault.Code is ErrorCodes.EngineUnavailable or ErrorCodes.ReferenceDiffers)
            {
                return null;
            }
        }
    }

    /// <param name="openTf32">Opens the job's encoder in TF32; it returns null if that does not work.</param>
    internal static ExtractionTrial TryTf32(ExtractionJob job, SlideStore? store, Func<ITileEncoder?> openTf32,
        CancellationToken cancellation)
    {
        var run = new TrialRun(job, cancellation);
        var trial = run.Run(store, openTf32);
        return trial with { Cosine = null, AllowsTf32 = run.SlidesRead >= MinSlidesToJudge && trial.Cosine >= MinTf32Cosine };
    }

    private static ExtractionTrial TryEightBits(SlidesJob asked, ExtractionJob job, SlideStore? store, CancellationToken cancellation)
    {
        // A store that has passed must stay able to resume, whichever slides remain.
        var hasBegun = store?.Catalogue.Slides().Count(slide => slide.TilesInBag > 0) >= MinSlidesToJudge;
        var compares = job.Contract.Precision != EncoderPrecision.Float32 && !hasBegun;
        var run = new TrialRun(job, cancellation);
        var trial = run.Run(store, compares ? OpenExact : null);
        if (run.SlidesRead < MinSlidesToJudge || !(trial.Cosine < ExtractionTrial.MinCosine))
            return trial;

        throw new LamellaException(ErrorCodes.EncoderRefused,
            "In 8 bits, this encoder changes the features of these slides too much: their mean centred cosine to float32 is "
            + $"{trial.Cosine:F3}, and at least {ExtractionTrial.MinCosine} is needed.",
            "Ask the study's researcher for the precision float32. All hospitals of the study must then use it.");

        ITileEncoder OpenExact() => ContractEncoder.Open(job.Contract with { Precision = EncoderPrecision.Float32 }, asked.Threads,
            asked.CardRuntime, asked.Encoders);
    }
}
