using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Lamella.Coordinator;

/// <summary>
/// Runs the TLS port for sites, as a separate server with only the services that sites need. Administration is not reachable through it.
/// </summary>
/// <param name="services">The program's services.</param>
/// <param name="enrolment">Identifies sites.</param>
/// <param name="limits">Limits the connections of unknown callers.</param>
internal sealed class SitePort(
    IServiceProvider services, CoordinatorSettings settings, CoordinatorKeys keys, EnrolmentHandler enrolment, SiteConnections connections,
    ConnectionLimits limits) : IHostedService, IAsyncDisposable
{
    /// <summary>How long running uploads may take when the coordinator stops; later they resume where they stopped.</summary>
    private static readonly TimeSpan UploadGrace = TimeSpan.FromSeconds(5);

    private readonly IHostApplicationLifetime lifetime = services.GetRequiredService<IHostApplicationLifetime>();
    private WebApplication? server;
    private volatile bool isOpen;

    /// <summary>Gets whether sites can connect.</summary>
    public bool IsListening => isOpen && !lifetime.ApplicationStopping.IsCancellationRequested;

    /// <summary>Opens the port.</summary>
    /// <exception cref="LamellaException">The port cannot be opened.</exception>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (OperatingSystem.IsMacOS())
            throw new LamellaException(ErrorCodes.Unreachable, "Sites connect with TLS 1.3, which .NET cannot serve on macOS.",
                "Run the coordinator on Linux, or in its container (docs/guides/administrator/containers.md).");
        server = Build();
        try
        {
            await server.StartAsync(cancellationToken);
        }
        catch (SocketException e) when (e.SocketErrorCode == SocketError.AccessDenied)
        {
            throw new LamellaException(ErrorCodes.Unreachable, $"This program may not open the port {settings.Listen}.",
                "Let 'listen' in coordinator.json end in :7443, and let the firewall forward the hospitals' port to that one.", e);
        }
        catch (Exception e) when (e is IOException or SocketException)
        {
            throw new LamellaException(ErrorCodes.Unreachable, $"Opening the port {settings.Listen} failed: {e.Message}",
                "Stop the program that listens there, or change 'listen' in coordinator.json.", e);
        }

        isOpen = true;
    }

    /// <summary>Tells each site why its connection ends, waits for uploads, and closes the port.</summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        isOpen = false;
        connections.CloseAll();
        if (server is not null)
            await server.StopAsync(CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync(CancellationToken.None);
        if (server is not null)
            await server.DisposeAsync();
        server = null;
    }

    private WebApplication Build()
    {
        var builder = WebServer.CreateBuilder(UploadGrace, limits);
        builder.Services.AddSingleton(services.GetRequiredService<ILoggerFactory>())
            .AddSingleton(services.GetRequiredService<TimeProvider>());
        builder.Services.AddSingleton(services.GetRequiredService<ISiteInbox>()).AddSingleton(services.GetRequiredService<ISiteFiles>())
            .AddSingleton<IEnrolmentHandler>(enrolment);
        builder.Services.AddCoordinatorServices(services.GetRequiredService<ProgramVersion>(),
            services.GetRequiredService<CoordinatorFaults>().Report);
        builder.WebHost.UseKestrelHttpsConfiguration();
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            // Without pings, a connection that a firewall drops silently would stay open forever.
            (kestrel.Limits.Http2.KeepAlivePingDelay, kestrel.Limits.Http2.KeepAlivePingTimeout) =
                (CoordinatorChannel.PingInterval, CoordinatorChannel.PingInterval);
            kestrel.Listen(IPEndPoint.Parse(settings.Listen), Configure);
        });
        var application = builder.Build();
        application.MapCoordinatorServices();
        return application;
    }

    /// <summary>
    /// Accepts connections with and without a certificate, because a site that joins has none; each call checks what it needs.
    /// </summary>
    private void Configure(ListenOptions listen)
    {
        var certificate = keys.IssuePortCertificate(settings.PublicAddress, services.GetRequiredService<TimeProvider>().GetUtcNow());
        listen.UseHttps(https =>
        {
            https.SslProtocols = SslProtocols.Tls13;
            https.ServerCertificate = certificate;
            https.ClientCertificateMode = ClientCertificateMode.AllowCertificate;
            https.ClientCertificateValidation = (_, _, _) => true;
            // Do not download issuers from addresses in an unknown caller's certificate.
            https.OnAuthenticate = (_, tls) => tls.CertificateChainPolicy =
                new X509ChainPolicy { DisableCertificateDownloads = true, RevocationMode = X509RevocationMode.NoCheck };
        });
        listen.UseCoordinatorProtocols();
        listen.Use(next => connection =>
        {
            limits.AssignToSite(connection,
                () => connection.Features.Get<ITlsConnectionFeature>()?.ClientCertificate is { } shown ? enrolment.Find(shown) : null);
            return next(connection);
        });
    }
}
