using System.Buffers;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;
using Microsoft.Extensions.DependencyInjection;

namespace Lamella.Transport;

/// <summary>Maps the sites' services to the coordinator's port.</summary>
internal static class CoordinatorEndpoints
{
    /// <summary>
    /// Maximum message sizes. Anyone who reaches the port can call enrolment, and a message is in memory before it is read.
    /// </summary>
    private const int EnrolmentBytes = 16 << 10, FrameBytes = 256 << 10;

    /// <summary>
    /// Adds the services; the host adds <see cref="ISiteInbox"/>, <see cref="ISiteFiles"/>, <see cref="IEnrolmentHandler"/> and a
    /// <see cref="TimeProvider"/>.
    /// </summary>
    /// <param name="services">The host's services.</param>
    /// <param name="version">The coordinator's version.</param>
    /// <param name="onFault">Receives unexpected exceptions.</param>
    public static IServiceCollection AddCoordinatorServices(this IServiceCollection services, ProgramVersion version,
        Action<Exception> onFault)
    {
        services.AddSingleton(version);
        services.AddSingleton<CallerAuthentication>().AddSingleton<BlobBodies>().AddSingleton<OpenStreams>();
        services.AddSingleton<IMemoryPoolFactory<byte>, LargeBlockPool>();
        services.AddSingleton(new UnexpectedFaultInterceptor(onFault));
        services
            .AddGrpc(options =>
            {
                options.Interceptors.Add<UnexpectedFaultInterceptor>();
                options.MaxReceiveMessageSize = EnrolmentBytes;
                options.EnableDetailedErrors = false;
            })
            .AddServiceOptions<FederationService>(options => options.MaxReceiveMessageSize = FrameBytes);
        return services;
    }

    public static void MapCoordinatorServices(this WebApplication endpoints)
    {
        endpoints.Use(CodedErrors.AddAsync);
        endpoints.MapGrpcService<EnrolmentService>();
        endpoints.MapGrpcService<FederationService>();
        endpoints.Services.GetRequiredService<BlobBodies>().Map(endpoints);
    }

    /// <summary>Serves HTTP/2 for calls and HTTP/1.1 for files on a port; call it after TLS is added.</summary>
    public static void UseCoordinatorProtocols(this ListenOptions listen)
    {
        listen.Protocols = HttpProtocols.Http1AndHttp2;
        listen.Use(next => connection =>
        {
            // Every stream of HTTP/2 takes a block, and a stranger may open a hundred.
            if (connection.Features.Get<ITlsApplicationProtocolFeature>()?.ApplicationProtocol.Span.SequenceEqual("h2"u8) is true)
                connection.Features.Set<IMemoryPoolFeature>(new SmallBlocks());
            else
                connection.Features.Get<IConnectionSocketFeature>()?.Socket.ProbeWhenSilent();
            return next(connection);
        });
    }

    private sealed class SmallBlocks : IMemoryPoolFeature
    {
        public MemoryPool<byte> MemoryPool => MemoryPool<byte>.Shared;
    }
}
