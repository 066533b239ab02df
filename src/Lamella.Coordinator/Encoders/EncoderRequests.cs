using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Lamella.Coordinator;

/// <summary>The coordinator's routes for shared encoders, and their typed client.</summary>
internal static class EncoderRequests
{
    public static void MapEncoders(this IEndpointRouteBuilder routes)
    {
        routes.OnGet("/encoders", (SharedEncoders encoders) => encoders.List());
        routes.OnPost("/encoders", (StudyExtraction shared, SharedEncoders encoders, HttpContext call) =>
            encoders.Announce(shared, LocalCaller.AccountOf(call)));
        routes.OnPost("/encoders/files/{sha256}", (string sha256, Stream file, SharedEncoders encoders, CancellationToken stop) =>
            encoders.ReceiveAsync(sha256, file, stop));
    }

    public static Task<List<StudyExtraction>> ListEncodersAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<List<StudyExtraction>>("encoders", cancellation);

    /// <inheritdoc cref="SharedEncoders.Announce"/>
    public static Task<List<WeightsFile>> AnnounceAsync(this LocalClient client, StudyExtraction shared, CancellationToken cancellation) =>
        client.PostAsync<List<WeightsFile>>("encoders", shared, cancellation);

    public static Task ShareFileAsync(this LocalClient client, string sha256, Stream file, CancellationToken cancellation) =>
        client.UploadAsync($"encoders/files/{Uri.EscapeDataString(sha256)}", file, cancellation);
}
