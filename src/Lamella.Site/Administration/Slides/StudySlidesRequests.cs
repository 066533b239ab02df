using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;

namespace Lamella.Site;

/// <summary>A running site's routes for the extraction that a question or study sets, and their typed client.</summary>
internal static class StudySlidesRequests
{
    public static void MapStudySlides(this IEndpointRouteBuilder routes)
    {
        var slides = routes.MapGroup("/slides/{kind}/{name}");
        slides.OnGet("", (string kind, string name, StudySlidesService service) => service.ShowAsync(new(kind, name)));
        slides.OnPost("/weights", ReceiveAsync);
        slides.OnPost("/estimate", (string kind, string name, EstimateRequest request, StudySlidesService service, HttpContext call) =>
            service.EstimateAsync(new(kind, name), request, LocalCaller.AccountOf(call)));
        slides.OnPost("/extraction", (string kind, string name, [FromBody] string job, StudySlidesService service, HttpContext call) =>
            service.ExtractAsync(new(kind, name), job, LocalCaller.AccountOf(call)));
    }

    public static Task<StudySlides> GetSlidesAsync(this LocalClient client, SlidesSubject subject, CancellationToken cancellation) =>
        client.GetAsync<StudySlides>(RouteOf(subject), cancellation);

    public static Task AddWeightsAsync(this LocalClient client, SlidesSubject subject, string file, Stream content,
        CancellationToken cancellation) =>
        client.UploadAsync($"{RouteOf(subject)}/weights?file={Uri.EscapeDataString(file)}", content, cancellation);

    public static Task<SiteJob> EstimateAsync(this LocalClient client, SlidesSubject subject, EstimateRequest request,
        CancellationToken cancellation) => client.PostAsync<SiteJob>($"{RouteOf(subject)}/estimate", request, cancellation);

    public static Task<SiteJob> ExtractAsync(this LocalClient client, SlidesSubject subject, string estimate,
        CancellationToken cancellation) => client.PostAsync<SiteJob>($"{RouteOf(subject)}/extraction", estimate, cancellation);

    private static async Task ReceiveAsync(string kind, string name, string file, StudySlidesService service, HttpContext call)
    {
        try
        {
            await service.ReceiveAsync(new(kind, name), file, call.Request.Body, call.RequestAborted);
        }
        catch (LamellaException)
        {
            // The console reads the refusal only when it has sent the whole file.
            await call.Request.Body.CopyToAsync(Stream.Null, call.RequestAborted);
            throw;
        }
    }

    private static string RouteOf(SlidesSubject subject) => $"slides/{subject.Kind}/{Uri.EscapeDataString(subject.Name)}";
}
