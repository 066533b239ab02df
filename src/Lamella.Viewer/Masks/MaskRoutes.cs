using Microsoft.AspNetCore.Mvc;

namespace Lamella.Viewer;

/// <summary>Connects the <see cref="MasksPage"/> with a site and the signed-in person.</summary>
internal static class MaskRoutes
{
    /// <summary>Base64 makes a file a third larger, and the other fields are small.</summary>
    private const long MaxRequestBytes = (SlideCorrection.MaxBytes / 3 * 4) + 1024;

    public static void MapMasks(this RouteGroupBuilder store)
    {
        store.MapGet("/slides", ShowAsync);
        store.MapPost("/corrections", CorrectAsync).WithMetadata(new RequestSizeLimitAttribute(MaxRequestBytes));
        store.MapGet("/extraction", IsExtractingAsync);
    }

    private static async Task<IResult> ShowAsync(string store, int? page, HttpContext call, ViewerWorkers workers)
    {
        var work = await call.GetClient().GetMasksWorkAsync(store, call.RequestAborted);
        var job = work.Errand.Job with
        {
            Page = page ?? 1,
            Search = call.GetValue(MasksPage.SearchField),
            IsOnlyCorrected = call.GetValue(MasksPage.CorrectedField).Length > 0,
        };
        var list = await workers.RunOnceAsync(work.Errand with { Job = job }, MasksJob.Answer, call.RequestAborted);
        return Results.Bytes(TablePage.Write(MasksPage.Title, MasksPage.Build(job, list, work.Obstacle)), "text/html; charset=utf-8");
    }

    private static Task<bool> CorrectAsync(string store, SlideCorrection correction, HttpContext call)
    {
        var request = new CorrectionRequest(store, correction, call.GetAccount(), call.GetName(), $"{call.Connection.RemoteIpAddress}");
        return call.GetClient().CorrectAsync(request, CancellationToken.None);
    }

    /// <exception cref="LamellaException">The last extraction has failed.</exception>
    private static async Task<bool> IsExtractingAsync(string store, HttpContext call)
    {
        var work = await call.GetClient().GetMasksWorkAsync(store, call.RequestAborted);
        if (work.Extraction?.Fault is { } fault)
            throw new LamellaException(fault.Code, fault.Fault, PageWording.Reword(fault.Remedy));
        return work.Extraction is { State: SiteJobState.Running };
    }
}
