using Grpc.Core;
using Grpc.Core.Interceptors;

namespace Lamella.Transport;

/// <summary>Answers unexpected exceptions with a code and reports them at the coordinator; their text is not sent.</summary>
internal sealed class UnexpectedFaultInterceptor(Action<Exception> onFault) : Interceptor
{
    public override Task<TResponse> UnaryServerHandler<TRequest, TResponse>(TRequest request, ServerCallContext context,
        UnaryServerMethod<TRequest, TResponse> continuation) =>
        GuardAsync(() => continuation(request, context), context);

    public override Task<TResponse> ClientStreamingServerHandler<TRequest, TResponse>(
        IAsyncStreamReader<TRequest> requestStream, ServerCallContext context,
        ClientStreamingServerMethod<TRequest, TResponse> continuation) =>
        GuardAsync(() => continuation(requestStream, context), context);

    public override Task ServerStreamingServerHandler<TRequest, TResponse>(
        TRequest request, IServerStreamWriter<TResponse> responseStream, ServerCallContext context,
        ServerStreamingServerMethod<TRequest, TResponse> continuation) =>
        GuardAsync(() => DoAsync(continuation(request, responseStream, context)), context);

    public override Task DuplexStreamingServerHandler<TRequest, TResponse>(
        IAsyncStreamReader<TRequest> requestStream, IServerStreamWriter<TResponse> responseStream, ServerCallContext context,
        DuplexStreamingServerMethod<TRequest, TResponse> continuation) =>
        GuardAsync(() => DoAsync(continuation(requestStream, responseStream, context)), context);

    /// <summary>Reports an exception, and returns the error for the site.</summary>
    public LamellaException Report(Exception fault)
    {
        onFault(fault);
        return new LamellaException(ErrorCodes.ProgramFault, "The coordinator failed because of a bug in its program.",
            "Tell the coordinator's administrator. The site retries.");
    }

    private static async Task<bool> DoAsync(Task call)
    {
        await call;
        return true;
    }

    private async Task<T> GuardAsync<T>(Func<Task<T>> call, ServerCallContext context)
    {
        try
        {
            return await call();
        }
        catch (Exception e) when (e is RpcException or OperationCanceledException || context.CancellationToken.IsCancellationRequested)
        {
            // Already reported, or the connection is lost.
            throw;
        }
        catch (Exception fault)
        {
            throw WireFaults.ToWire(Report(fault));
        }
    }
}
