namespace Lamella.Fetcher;

/// <summary>A failed attempt to get something from an archive.</summary>
internal sealed class FetchException(FetchFailure failure) : Exception(failure.Fault)
{
    public FetchException(FetchFailureKind kind, string fault, string remedy)
        : this(new FetchFailure(kind, fault, remedy))
    {
    }

    public FetchFailure Failure => failure;

    /// <summary>Gets the minimum time before another attempt; null if that would fail too.</summary>
    public TimeSpan? RetryAfter { get; init; }

    /// <summary>Gets whether the archive does not offer this kind of request.</summary>
    public bool IsUnsupported { get; init; }

    /// <summary>Creates the error of one slide that another attempt may not have.</summary>
    public static FetchException Transient(string fault, string remedy = "Check the archive's log, then try again.") =>
        new(FetchFailureKind.Slide, fault, remedy) { RetryAfter = TimeSpan.Zero };

    public static FetchException TooLarge(SlideArchive archive) => new(FetchFailureKind.Slide,
        $"The slide is larger than {Readable.Bytes(archive.MaxBytes)}.", "Raise 'maxBytes' of the archive in the policy, then try again.");

    public static FetchException InvalidId(string rule) =>
        new(FetchFailureKind.Missing, $"The identifier was not sent to the archive: {rule}.", "Correct it in the table.");
}
