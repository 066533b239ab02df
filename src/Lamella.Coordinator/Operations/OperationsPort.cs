using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Lamella.Coordinator;

/// <summary>
/// Serves monitoring on the same machine: <c>/health</c> (the process is alive), <c>/ready</c> (it can work) and <c>/metrics</c>. It uses
/// plain HTTP without a login, so it listens only on loopback, and only if it is configured.
/// </summary>
/// <param name="options">The address that it listens on.</param>
/// <param name="settings">The address if the options contain none.</param>
/// <param name="meters">Provides the metrics.</param>
/// <param name="health">Checks whether the coordinator can work.</param>
/// <param name="limits">Limits the connections, because every user of the machine can open some.</param>
/// <param name="logs">The program's log.</param>
internal sealed class OperationsPort(
    IOptions<CoordinatorOptions> options, CoordinatorSettings settings, CoordinatorMetrics meters, CoordinatorHealth health,
    ConnectionLimits limits, ILoggerFactory logs) : IHostedService, IAsyncDisposable
{
    private WebApplication? server;

    /// <summary>Gets the address that it listens on; null for none.</summary>
    public Uri? Address => server is null ? null : new Uri(server.Urls.Single());

    /// <summary>Opens the port, if one is configured.</summary>
    /// <exception cref="LamellaException">The address is not on loopback, or the port is in use.</exception>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if ((options.Value.Metrics ?? settings.Metrics) is not { } address)
            return;
        if (CoordinatorSettings.ParseLoopback(address) is not { } point)
            throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid address for metrics: '{address}'.",
                "Name an ADDRESS:PORT on loopback, for example --metrics 127.0.0.1:9464. Metrics have no login.");
        var opened = Build(point);
        try
        {
            await opened.StartAsync(cancellationToken);
            server = opened;
        }
        catch (Exception e) when (e is IOException or SocketException)
        {
            await opened.DisposeAsync();
            throw new LamellaException(ErrorCodes.Unreachable, $"Opening the port {address} for metrics failed: {e.Message}",
                "Stop the program that listens there, or choose another port with --metrics.", e);
        }
    }

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        if (server is not null)
            await server.StopAsync(CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public async ValueTask DisposeAsync()
    {
        if (server is not null)
            await server.DisposeAsync();
        server = null;
    }

    private WebApplication Build(IPEndPoint point)
    {
        var builder = WebServer.CreateBuilder(grace: TimeSpan.FromSeconds(1), limits);
        builder.Services.AddSingleton(logs);
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(point, listen => listen.Protocols = HttpProtocols.Http1));
        var application = builder.Build();
        application.MapGet("/health", () => Results.Text("alive\n"));
        meters.Endpoint.Map(application);
        application.MapGet("/ready", async () =>
        {
            var problems = (await health.CheckAsync()).Where(f => f.Verdict == HealthVerdict.Fail)
                .Select(f => $"{f.Check}: {f.Code} {f.Found}").ToList();
            return problems.Count == 0 ? Results.Text("ready\n")
                : Results.Text(string.Join('\n', problems) + "\n", statusCode: StatusCodes.Status503ServiceUnavailable);
        });
        return application;
    }
}
