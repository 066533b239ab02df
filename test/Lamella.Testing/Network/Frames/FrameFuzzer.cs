using Grpc.Core;

namespace Lamella.Testing;

/// <summary>
/// A site that has joined and throws changed messages at every call of its coordinator, over real sockets. Frame n of a seed is always the
/// same.
/// </summary>
/// <param name="identity">Who it is.</param>
/// <param name="head">Head of the coordinator's ledger, so that hello is answered without the whole of it.</param>
internal sealed class FrameFuzzer(SiteIdentity identity, Func<Head> head) : IDisposable
{
    private const int Calls = 3;

    private readonly SeedFrames seeds = new(identity);
    private readonly SemaphoreSlim line = new(1);

    /// <summary>Throws frames, several at a time, the calls in turn.</summary>
    /// <param name="count">How many.</param>
    /// <param name="lanes">Connections.</param>
    public async Task<FrameTally> ThrowAsync(long count, ulong seed, int lanes, CancellationToken cancellation)
    {
        var tally = new FrameTally();
        await Task.WhenAll(Enumerable.Range(0, lanes).Select(lane => Task.Run(
            async () =>
            {
                using var channel = CoordinatorChannel.Of(identity);
                var calls = channel.Channel.CreateCallInvoker();
                for (long i = lane; i < count && !cancellation.IsCancellationRequested; i += lanes)
                    await ThrowOneAsync(calls, seed, i, tally);
            },
            CancellationToken.None)));
        return tally;
    }

    /// <summary>One new connection, one call that is refused, and away without a word.</summary>
    public async Task DialAsync()
    {
        using var channel = CoordinatorChannel.Of(identity);
        try
        {
            await Unary(channel.Channel.CreateCallInvoker(), RawCalls.Renew, [], new CallOptions());
        }
        catch (RpcException fault) when (WireFaults.FromWire(fault) is not null)
        {
            // As it should be.
        }
    }

    public void Dispose() => line.Dispose();

    private async Task ThrowOneAsync(CallInvoker calls, ulong seed, long number, FrameTally tally)
    {
        var random = new RandomStream(seed, "mallory", "hostile-frames", (ulong)number);
        using var patience = new CancellationTokenSource(Eventually.Longest);
        var options = new CallOptions(cancellationToken: patience.Token);
        var (method, call) = (number % Calls) switch
        {
            0 => (RawCalls.Join, Unary(calls, RawCalls.Join, FrameMutation.Of(seeds.Join, ref random), options)),
            1 => (RawCalls.Renew, Unary(calls, RawCalls.Renew, FrameMutation.Of(seeds.Renew, ref random), options)),
            _ => (RawCalls.Connect, ConnectAsync(calls, random, options)),
        };
        try
        {
            await call;
            tally.Add(method.Name, FrameTally.Answered);
        }
        catch (RpcException fault)
        {
            if (WireFaults.FromWire(fault) is { } told)
                tally.Add(method.Name, told.Code);
            else
                tally.AddWithoutCode(method.Name, $"{fault.Status}");
        }
    }

    private static async Task Unary(CallInvoker calls, Method<byte[], byte[]> method, byte[] frame, CallOptions options)
    {
        using var call = calls.AsyncUnaryCall(method, null, options, frame);
        await call.ResponseAsync;
    }

    /// <summary>Hello is changed, or what follows it; one line at a time, for a second one waits for the first.</summary>
    private async Task ConnectAsync(CallInvoker calls, RandomStream random, CallOptions options)
    {
        await line.WaitAsync(options.CancellationToken);
        try
        {
            var at = head();
            using var call = calls.AsyncDuplexStreamingCall(RawCalls.Connect, null, options);
            var hello = SeedFrames.Hello(at);
            var isHello = random.NextInt(2) == 0;
            var turn = random.NextInt(3);
            await WriteAsync(call.RequestStream, isHello ? [FrameMutation.Of(hello, ref random)]
                : [hello, FrameMutation.Of(SeedFrames.AfterHello(at, turn), ref random)]);
            while (await call.ResponseStream.MoveNext(options.CancellationToken))
            {
            }
        }
        finally
        {
            line.Release();
        }
    }

    /// <summary>A call that was refused before all was written says why at its end.</summary>
    private static async Task WriteAsync(IClientStreamWriter<byte[]> writer, byte[][] frames)
    {
        try
        {
            foreach (var frame in frames)
                await writer.WriteAsync(frame);
            await writer.CompleteAsync();
        }
        catch (Exception e) when (e is RpcException or InvalidOperationException)
        {
            // The answer is read next.
        }
    }
}
