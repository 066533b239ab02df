using System.Net.Sockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Lamella.Transport;

/// <summary>
/// Serves people on the same machine: HTTP on a Unix socket in the folder of a running coordinator or site, which only the owner may enter.
/// Other machines cannot reach it.
/// </summary>
internal static class LocalServer
{
    /// <summary>Maximum path length of a Unix socket on Linux, bytes (unix(7), sun_path with its closing zero).</summary>
    private const int MaxPathBytes = 107;

    private const UnixFileMode Owner = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>
    /// Creates a host that listens only on the socket, and on each <see cref="GuestSocket"/> among its services. It replaces the files
    /// that a killed process left, so the caller must hold the folder's lock.
    /// </summary>
    /// <param name="path">The socket.</param>
    /// <exception cref="LamellaException">The path is too long.</exception>
    public static WebApplicationBuilder CreateBuilder(string path)
    {
        RequireShort(path);
        var builder = WebServer.CreateBuilder(grace: TimeSpan.FromSeconds(2));
        builder.Services.ConfigureHttpJsonOptions(o =>
        {
            o.SerializerOptions.Encoder = LocalJson.Options.Encoder;
            o.SerializerOptions.NumberHandling = LocalJson.Options.NumberHandling;
            foreach (var converter in LocalJson.Options.Converters)
                o.SerializerOptions.Converters.Add(converter);
        });
        builder.WebHost.ConfigureKestrel(o =>
        {
            // Only the owner of the folder can send anything, such as a model.
            o.Limits.MaxRequestBodySize = null;
            o.ListenUnixSocket(path, l => l.Protocols = HttpProtocols.Http1);
            foreach (var guest in GuestsOf(o.ApplicationServices))
                o.ListenUnixSocket(guest.Socket, l => MarkConnections(l, guest));
        });
        builder.Services.AddSingleton<MatcherPolicy, GuestRoutes.Selector>();
        return builder;
    }

    /// <summary>Runs a host until it is stopped. Requests in progress have a moment to finish.</summary>
    /// <param name="app">The host, with its routes.</param>
    /// <param name="path">The socket.</param>
    /// <exception cref="LamellaException">The socket cannot be opened, or another process uses the folder.</exception>
    public static async Task RunLocalAsync(this WebApplication app, string path, CancellationToken cancellation)
    {
        try
        {
            await app.StartLocalAsync(path, cancellation);
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            return;
        }

        await Task.Delay(Timeout.Infinite, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await app.StopLocalAsync();
    }

    /// <summary>Starts a host.</summary>
    /// <param name="app">The host, with its routes.</param>
    /// <param name="path">The socket.</param>
    /// <exception cref="LamellaException">The socket cannot be opened, or another process uses the folder.</exception>
    public static async Task StartLocalAsync(this WebApplication app, string path, CancellationToken cancellation)
    {
        // What the host runs locks the folder when it is created. Only then can the socket not be that of a running process.
        _ = app.Services.GetServices<IHostedService>();
        File.Delete(path);
        foreach (var guest in GuestsOf(app.Services))
        {
            Directory.CreateDirectory(guest.Folder);
            SetMode(guest.Folder, guest, Owner | UnixFileMode.UserExecute, UnixFileMode.OtherRead | UnixFileMode.OtherExecute);
            File.Delete(guest.Socket);
        }

        try
        {
            await app.StartAsync(cancellation);
        }
        catch (Exception e) when (e is IOException or SocketException)
        {
            throw new LamellaException(ErrorCodes.UsageWrong, $"Opening the socket '{path}' failed: {e.Message}",
                "Check the folder's owner, and that its file system supports sockets.", e);
        }

        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(path, Owner);
        foreach (var guest in GuestsOf(app.Services))
            SetMode(guest.Socket, guest, Owner, UnixFileMode.OtherRead | UnixFileMode.OtherWrite);
    }

    /// <summary>Stops a host.</summary>
    public static async Task StopLocalAsync(this WebApplication app)
    {
        try
        {
            await app.StopAsync(CancellationToken.None);
        }
        catch (OperationCanceledException)
        {
            // Requests that did not finish in time are cut off.
        }
    }

    /// <summary>Checks that a socket can have a path.</summary>
    /// <exception cref="LamellaException">The path is too long.</exception>
    public static void RequireShort(string path)
    {
        if (!IsShort(path))
            throw new LamellaException(ErrorCodes.UsageWrong, $"The socket path '{path}' is longer than {MaxPathBytes} bytes.",
                "Move the folder to a shorter path.");
    }

    private static bool IsShort(string path) => Encoding.UTF8.GetByteCount(path) <= MaxPathBytes;

    /// <summary>Lists the guests. One whose path is too long reports that itself, and must not stop the host.</summary>
    private static IEnumerable<GuestSocket> GuestsOf(IServiceProvider services) =>
        services.GetServices<GuestSocket>().Where(guest => IsShort(guest.Socket));

    private static void MarkConnections(ListenOptions listener, GuestSocket guest)
    {
        listener.Protocols = HttpProtocols.Http1;
        listener.Use(next => connection =>
        {
            connection.Features.Set(guest);
            return next(connection);
        });
    }

    /// <summary>
    /// Opens a guest's file to other accounts only inside a folder that they cannot enter: they reach it only if it is mounted for them.
    /// </summary>
    private static void SetMode(string path, GuestSocket guest, UnixFileMode own, UnixFileMode others)
    {
        if (OperatingSystem.IsWindows())
            return;
        var isClosed = (File.GetUnixFileMode(guest.Host) & (UnixFileMode.GroupExecute | UnixFileMode.OtherExecute)) == 0;
        File.SetUnixFileMode(path, isClosed ? own | others : own);
    }
}
