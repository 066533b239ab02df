using Microsoft.AspNetCore.Mvc;

namespace Lamella.Viewer;

/// <summary>Connects the <see cref="MasksPage"/> with its source.</summary>
internal static class MaskRoutes
{
    /// <summary>Base64 makes a file a third larger, and the other fields are small.</summary>
    private const long MaxRequestBytes = (SlideCorrection.MaxBytes / 3 * 4) + 1024;

    public static void MapMasks(this RouteGroupBuilder store)
    {
        store.MapGet("/slides", ShowAsync);
        store.MapPost("/corrections", (string store, SlideCorrection correction, HttpContext call) =>
            call.GetSource().CorrectAsync(call, store, correction)).WithMetadata(new RequestSizeLimitAttribute(MaxRequestBytes));
        store.MapGet("/extraction", IsExtractingAsync);
    }

    private static async Task<IResult> ShowAsync(string store, int? page, HttpContext call, ViewerWorkers workers)
    {
        var work = await call.GetSource().FindMasksAsync(call, store);
        var job = work.Errand.Job with
        {
            Page = page ?? 1,
            Search = call.GetValue(MasksPage.SearchField),
            IsOnlyCorrected = call.GetValue(MasksPage.CorrectedField).Length > 0,
        };
        var list = await workers.RunOnceAsync(work.Errand with { Job = job }, MasksJob.Answer, call.RequestAborted);
        return new TablePage(MasksPage.Title, MasksPage.Build(job, list, work.Obstacle));
    }

    /// <exception cref="LamellaException">The last extraction has failed.</exception>
    private static async Task<bool> IsExtractingAsync(string store, HttpContext call)
    {
        var work = await call.GetSource().FindMasksAsync(call, store);
        if (work.Extraction?.Fault is { } fault)
            throw new LamellaException(fault.Code, fault.Fault, fault.Step?.OnPage ?? fault.Remedy);
        return work.Extraction is { State: SiteJobState.Running };
    }
}
