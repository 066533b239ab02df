using Microsoft.AspNetCore.Mvc;
using static Lamella.Coordinator.Console.CoordinatorConsole;

namespace Lamella.Coordinator.Console;

/// <summary>Maps the routes with which a researcher shares an encoder from another computer.</summary>
internal static class EncoderApi
{
    public static void MapEncoderApi(this RouteGroupBuilder api)
    {
        api.MapGet("/encoders", (HttpContext call, CancellationToken stop) => call.GetClient().ListEncodersAsync(stop))
            .Allow(Kind.Everyone).WithSummary("List the encoders that were shared with the coordinator.");
        api.MapPost("/encoders", (StudyExtraction shared, HttpContext call) =>
                ApiActs.ActAsync(call, "Share an encoder", client => client.AnnounceAsync(shared, CancellationToken.None)))
            .Allow(Researcher).WithSummary("Announce an encoder, and get the list of its files to upload.");
        api.MapPost("/encoders/files/{sha256}", (string sha256, Stream file, HttpContext call) =>
                ApiActs.ActAsync(call, "Upload a file of an encoder", async client =>
                {
                    await client.ShareFileAsync(sha256, file, call.RequestAborted);
                    return true;
                }))
            .Allow(Researcher).WithMetadata(new RequestSizeLimitAttribute(EncoderWeights.MaxBytes))
            .WithSummary("Upload a file of an announced encoder.");
    }
}
