namespace Lamella.Viewer;

/// <summary>Asks the site for each request again, so that a withdrawal or a purge takes effect at once.</summary>
internal sealed class SiteViewerSource(LocalClient site) : IViewerSource
{
    public string HomeName => "Console";

    public string AfterReview => "A data steward can now send the counts to the study.";

    public Task<ViewerWork> FindStudyAsync(HttpContext call, string study) =>
        call.GetClient().GetViewerWorkAsync(study, call.RequestAborted);

    public Task<ViewerWork> FindPredictionAsync(HttpContext call, string id) =>
        call.GetClient().GetPredictionWorkAsync(id, call.RequestAborted);

    public Task<TilesJob> CreateTilesJobAsync(string study) => site.GetTilesJobAsync(study, CancellationToken.None);

    public void OnReviewed(string study)
    {
        // The site finds the answers in the review's folder.
    }

    public Task<MasksWork> FindMasksAsync(HttpContext call, string store) => call.GetClient().GetMasksWorkAsync(store, call.RequestAborted);

    public Task<bool> CorrectAsync(HttpContext call, string store, SlideCorrection correction)
    {
        var request = new CorrectionRequest(store, correction, call.GetAccount(), call.GetName(), $"{call.Connection.RemoteIpAddress}");
        return call.GetClient().CorrectAsync(request, CancellationToken.None);
    }
}
