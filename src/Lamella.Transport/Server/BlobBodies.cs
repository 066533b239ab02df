using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;

namespace Lamella.Transport;

/// <summary>Sends and receives blobs as HTTP bodies; a transfer resumes where the last attempt stopped.</summary>
internal sealed class BlobBodies(ISiteFiles files, CallerAuthentication callers, UnexpectedFaultInterceptor bugs)
{
    private const string Name = "sha256";

    private readonly RunningUploads uploads = new();

    public void Map(IEndpointRouteBuilder routes)
    {
        routes.MapGet($"{BodyRoutes.Blobs}{{{Name}}}", context => ServeAsync(context, DownloadAsync));
        routes.MapMethods($"{BodyRoutes.Uploads}{{{Name}}}", [HttpMethods.Head], context => ServeAsync(context, FindAsync));
        routes.MapPut($"{BodyRoutes.Uploads}{{{Name}}}", context => ServeAsync(context, UploadAsync));
    }

    private static string HashOf(HttpContext context) =>
        context.Request.RouteValues[Name] is string { Length: 2 * SHA256.HashSizeInBytes } name && name.All(char.IsAsciiHexDigitLower)
            ? name : throw WireMapping.Malformed("a file's name is not a hash");

    private static long OffsetOf(HttpContext context) =>
        long.TryParse(context.Request.Query[BodyRoutes.Offset], NumberStyles.None, CultureInfo.InvariantCulture, out var offset)
            ? offset : throw WireMapping.Malformed("the offset is missing");

    /// <summary>Lifts the server's limits for an identified site: its study limits the length, and its policy the speed.</summary>
    private static void LiftLimits(HttpContext context)
    {
        context.Features.Get<IHttpMaxRequestBodySizeFeature>()?.MaxRequestBodySize = null;
        context.Features.Get<IHttpMinRequestBodyDataRateFeature>()?.MinDataRate = null;
        context.Features.Get<IHttpMinResponseDataRateFeature>()?.MinDataRate = null;
    }

    private async Task ServeAsync(HttpContext context, Func<HttpContext, CertificateWatch, Task> serve)
    {
        try
        {
            using var guard = callers.WatchCertificate(context, null, context.RequestAborted);
            LiftLimits(context);
            await serve(context, guard);
        }
        catch (Exception fault)
        {
            if (Explain(fault) is { } reason && !context.Response.HasStarted)
                WireFaults.Write(context.Response, reason);
            else
                context.Abort();
        }
    }

    /// <summary>Gets the error for the site; null if the connection is lost or the certificate has become invalid.</summary>
    private LamellaException? Explain(Exception fault) => fault switch
    {
        LamellaException known => known,
        OperationCanceledException => null,
        _ => bugs.Report(fault),
    };

    private async Task DownloadAsync(HttpContext context, CertificateWatch guard)
    {
        await using var file = await files.OpenAtAsync(guard.Site, HashOf(context), OffsetOf(context));
        context.Response.ContentLength = file.Length - file.Position;
        await context.Response.StartAsync(guard.Cancellation);
        var body = context.Response.BodyWriter;
        for (int count; (count = file.Read(body.GetSpan(LargeBlockPool.BlockBytes))) > 0;)
        {
            body.Advance(count);
            if (await body.FlushAsync(guard.Cancellation) is { IsCompleted: true })
                return;
            files.RecordSent(count);
        }
    }

    private async Task FindAsync(HttpContext context, CertificateWatch guard)
    {
        var sha256 = HashOf(context);
        await uploads.EndAsync(guard.Site);
        var (length, isWhole) = await files.FindAsync(guard.Site, sha256);
        context.Response.Headers[BodyRoutes.LengthHeader] = length.ToString(CultureInfo.InvariantCulture);
        context.Response.Headers[BodyRoutes.WholeHeader] = isWhole ? "true" : "false";
    }

    private async Task UploadAsync(HttpContext context, CertificateWatch guard)
    {
        var (sha256, offset) = (HashOf(context), OffsetOf(context));
        var left = context.Request.ContentLength is { } bytes && bytes <= long.MaxValue - offset ? bytes
            : throw WireMapping.Malformed("an upload must state its length");
        var running = uploads.Begin(guard.Site, context.Abort);
        LamellaException? unanswered = null;
        try
        {
            await using var upload = await files.ReceiveAtAsync(guard.Site, sha256, offset, offset + left);
            using var piece = new PieceBuffer();
            while (left > 0)
            {
                var received = await ReadAsync(piece, context.Request.Body, guard.Cancellation);
                left -= received.Length;
                await upload.WriteAsync(received);
            }

            await upload.CompleteAsync();
        }
        catch (Exception fault) when (left > 0)
        {
            // The site reads no answer while it sends.
            unanswered = Explain(fault);
            context.Abort();
        }
        finally
        {
            running.End(unanswered);
        }
    }

    /// <summary>Reads the next piece of a body that has not ended; a failure of the connection is a cancellation.</summary>
    private static async ValueTask<ReadOnlyMemory<byte>> ReadAsync(PieceBuffer piece, Stream body, CancellationToken cancellation)
    {
        try
        {
            return await piece.FillAsync(body, cancellation) is { IsEmpty: false } bytes ? bytes : throw new EndOfStreamException();
        }
        catch (IOException fault)
        {
            throw new OperationCanceledException(fault.Message, fault);
        }
    }
}
