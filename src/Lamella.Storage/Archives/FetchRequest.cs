namespace Lamella.Storage;

/// <summary>What a worker asks of the fetcher.</summary>
internal sealed record FetchRequest(FetchKind Kind, ArchivedSlide Slide);

internal enum FetchKind
{
    /// <summary>Lists what can be fetched for an identifier.</summary>
    Search,

    /// <summary>Fetches a slide, and keeps it until the request is deleted.</summary>
    Hold,

    /// <summary>Fetches a slide for all workers, and keeps it while they repeat the request or there is room.</summary>
    Cache,
}

/// <summary>The fetcher's answer.</summary>
/// <param name="Files">What a search found, as values of <see cref="ArchivedSlide.File"/>.</param>
/// <param name="Failure">Why the request failed. A search may still have found some of the slides.</param>
/// <param name="PatientId">The patient under whom the archive lists them; null if it does not say.</param>
internal sealed record FetchAnswer(ImmutableArray<string> Files, FetchFailure? Failure = null, string? PatientId = null);

/// <summary>Says why a request failed, without an identifier or any text of the archive.</summary>
internal sealed record FetchFailure(FetchFailureKind Kind, string Fault, string Remedy)
{
    public static FetchFailure Missing { get; } =
        new(FetchFailureKind.Missing, "The archive has no slide for this identifier.",
            "Check the identifier in the table. For barcodes, a DICOMweb archive needs 'match: ContainerIdentifier' in the policy.");

    public LamellaException ToException() => new(ErrorCodes.ArchiveFailed, Fault, Remedy);
}

internal enum FetchFailureKind
{
    /// <summary>The identifier leads to no slide.</summary>
    Missing,

    /// <summary>This slide did not arrive.</summary>
    Slide,

    /// <summary>No slide can be fetched.</summary>
    Archive,
}
