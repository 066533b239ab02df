namespace Lamella.Viewer;

/// <summary>Gives the viewer's pages their jobs, and takes what people do there. It is a site, or a pilot's folder.</summary>
internal interface IViewerSource
{
    /// <summary>Gets what links call the page from which people come.</summary>
    string HomeName { get; }

    /// <summary>Gets what a reader is told after the last tile.</summary>
    string AfterReview { get; }

    Task<ViewerWork> FindStudyAsync(HttpContext call, string study);

    Task<ViewerWork> FindPredictionAsync(HttpContext call, string id);

    Task<TilesJob> CreateTilesJobAsync(string study);

    /// <summary>Learns that a reader has named all tiles.</summary>
    void OnReviewed(string study);

    Task<MasksWork> FindMasksAsync(HttpContext call, string store);

    /// <returns>Whether the slide is still being extracted again.</returns>
    Task<bool> CorrectAsync(HttpContext call, string store, SlideCorrection correction);
}

internal static class ViewerSources
{
    public static IViewerSource GetSource(this HttpContext call) => call.RequestServices.GetRequiredService<IViewerSource>();

    /// <summary>Gets the address of the page from which people come.</summary>
    public static string GetHome(this HttpContext call) => $"{call.Request.PathBase}/";
}
