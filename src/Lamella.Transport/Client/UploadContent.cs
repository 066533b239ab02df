using System.Net;
using System.Runtime.ExceptionServices;

namespace Lamella.Transport;

/// <summary>The body of an upload.</summary>
internal sealed class UploadContent(IAsyncEnumerable<ReadOnlyMemory<byte>> pieces, long bytes, StallWatch watch) : HttpContent
{
    /// <summary>Gets the error of the pieces' source, which the HTTP library would report as an error of the network.</summary>
    public ExceptionDispatchInfo? SourceFault { get; private set; }

    protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
        SerializeToStreamAsync(stream, context, CancellationToken.None);

    protected override async Task SerializeToStreamAsync(Stream stream, TransportContext? context, CancellationToken cancellationToken)
    {
        await using var source = pieces.GetAsyncEnumerator(CancellationToken.None);
        while (await MoveNextAsync(source))
        {
            await stream.WriteAsync(source.Current, cancellationToken);
            await stream.FlushAsync(cancellationToken);
        }
    }

    protected override bool TryComputeLength(out long length)
    {
        length = bytes;
        return true;
    }

    private async ValueTask<bool> MoveNextAsync(IAsyncEnumerator<ReadOnlyMemory<byte>> source)
    {
        watch.Suspend();
        try
        {
            return await source.MoveNextAsync();
        }
        catch (Exception fault)
        {
            SourceFault = ExceptionDispatchInfo.Capture(fault);
            throw;
        }
        finally
        {
            watch.Restart();
        }
    }
}
