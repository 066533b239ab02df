namespace Lamella.Site;

/// <summary>The client of a site's <see cref="CorrectionService"/>.</summary>
internal static class CorrectionRequests
{
    public static Task<MasksWork> GetMasksWorkAsync(this LocalClient client, string store, CancellationToken cancellation) =>
        client.PostAsync<MasksWork>("viewer/masks", store, cancellation);

    public static Task<bool> CorrectAsync(this LocalClient client, CorrectionRequest request, CancellationToken cancellation) =>
        client.PostAsync<bool>("viewer/corrections", request, cancellation);

    public static Task<List<ActivityEntry>> GetCorrectionsAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<List<ActivityEntry>>("corrections", cancellation);
}

/// <param name="Store">The store's name.</param>
/// <param name="Name">The name of the person with that account.</param>
/// <param name="From">The network address of their browser.</param>
internal sealed record CorrectionRequest(string Store, SlideCorrection Correction, string Account, string Name, string From);

/// <param name="Obstacle">Why the slides cannot be corrected now; null if they can.</param>
/// <param name="Extraction">The last extraction into the store; null for none.</param>
internal sealed record MasksWork(ViewerErrand<MasksJob> Errand, LocalFault? Obstacle, SiteJob? Extraction);
