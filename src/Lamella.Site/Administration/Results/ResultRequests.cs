using static Lamella.Site.SiteRequests;

namespace Lamella.Site;

/// <summary>The requests of <see cref="SiteRequests"/> about finished studies, and the use of their models.</summary>
internal static class ResultRequests
{
    public static Task<HospitalResult> GetResultAsync(this LocalClient client, string study, CancellationToken cancellation) =>
        client.GetAsync<HospitalResult>(RouteOf(study, "/result"), cancellation);

    public static Task<HospitalResult> PreviewResultAsync(this LocalClient client, string study, CancellationToken cancellation) =>
        client.GetAsync<HospitalResult>(RouteOf(study, "/result/preview"), cancellation);

    public static Task<Stream> ReadReportFileAsync(this LocalClient client, string study, string path, CancellationToken cancellation) =>
        client.ReadFileAsync(RouteOf(study, $"/result/file?path={Uri.EscapeDataString(path)}"), cancellation);

    /// <summary>Reads the zip file of a model (null: the primary one) with its passport.</summary>
    public static Task<Stream> ReadPassportAsync(this LocalClient client, string study, string? model, CancellationToken cancellation) =>
        client.ReadFileAsync(RouteOf(study, model is null ? "/passport" : $"/passport?model={Uri.EscapeDataString(model)}"), cancellation);

    public static Task<List<UsableModel>> GetModelsAsync(this LocalClient client, string study, CancellationToken cancellation) =>
        client.GetAsync<List<UsableModel>>(RouteOf(study, "/models"), cancellation);

    /// <summary>Removes the adjustment of a model (null: the primary one), and tells whether one was in force.</summary>
    public static Task<bool> RemoveAdjustmentAsync(this LocalClient client, string study, string? model, CancellationToken cancellation)
    {
        var query = model is null ? "" : $"?model={Uri.EscapeDataString(model)}";
        return client.PostAsync<bool>(RouteOf(study, $"/adjustment/removal{query}"), true, cancellation);
    }

    public static Task<List<SiteJob>> GetPredictionsAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<List<SiteJob>>("predictions", cancellation);

    public static Task<SiteJob> PredictAsync(this LocalClient client, PredictionRequest request, CancellationToken cancellation) =>
        client.PostAsync<SiteJob>("predictions", request, cancellation);

    public static Task<SiteJob> RepeatPredictionAsync(this LocalClient client, string id, CancellationToken cancellation) =>
        client.PostAsync<SiteJob>("predictions/repetition", id, cancellation);

    public static Task<bool> DeletePredictionAsync(this LocalClient client, string id, CancellationToken cancellation) =>
        client.PostAsync<bool>("predictions/deletion", id, cancellation);

    public static Task<ViewerWork> GetPredictionWorkAsync(this LocalClient client, string id, CancellationToken cancellation) =>
        client.GetAsync<ViewerWork>($"viewer/predictions/{Uri.EscapeDataString(id)}", cancellation);

    private static async Task<Stream> ReadFileAsync(this LocalClient client, string route, CancellationToken cancellation)
    {
        var file = new MemoryStream();
        await client.CopyAsync(route, file, cancellation);
        file.Position = 0;
        return file;
    }
}
