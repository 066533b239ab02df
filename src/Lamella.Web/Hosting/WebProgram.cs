using System.Net;
using System.Net.Sockets;
using System.Reflection;
using System.Threading.RateLimiting;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

namespace Lamella.Web;

/// <summary>
/// Composes what consoles and viewer have in common: the port, limits, headers, sessions and errors. A route is closed unless it names
/// who may use it (<see cref="RouteAccess"/>).
/// </summary>
internal static class WebProgram
{
    /// <summary>Maximum size of a request, in bytes.</summary>
    private const int MaxRequestBytes = 1 << 20;

    /// <summary>Maximum number of requests in a minute from one address; a slide has many pictures.</summary>
    private const int MaxRequests = 6000;

    /// <summary>Creates a host.</summary>
    /// <param name="socket">The coordinator's or site's socket for this program.</param>
    /// <param name="start">The command that starts the coordinator or site, for errors.</param>
    /// <param name="folder">The program's own folder; created if missing.</param>
    /// <param name="session">How long a person stays signed in.</param>
    /// <exception cref="LamellaException">The coordinator or site has never run in that folder.</exception>
    public static WebApplicationBuilder CreateBuilder(WebAddress address, GuestSocket socket, string start, string folder, TimeSpan session)
    {
        LocalServer.RequireShort(socket.Socket);
        if (!Directory.Exists(socket.Folder))
            throw new LamellaException(ErrorCodes.NotRunning, $"This version of Lamella has not run in '{socket.Host}' yet.",
                $"Check the path. Start or restart it first: {start}");

        var builder = CreateBuilder(address, socket.Guest, folder, session);
        builder.Services.AddSingleton(_ => new LocalClient(socket.Socket, start));
        return builder;
    }

    /// <summary>Creates a host that has no coordinator or site.</summary>
    internal static WebApplicationBuilder CreateBuilder(WebAddress address, string program, string folder, TimeSpan session)
    {
        DurableFile.CreateFolder(folder);
        var builder = WebServer.CreateBuilder(grace: TimeSpan.FromSeconds(2));
        builder.WebHost.UseKestrelHttpsConfiguration().ConfigureKestrel(kestrel => Listen(kestrel, address));
        builder.Logging.AddFilter("Microsoft.AspNetCore.DataProtection", LogLevel.Error);
        var services = builder.Services.AddSingleton(address);
        services.TryAddSingleton(TimeProvider.System);
        services.AddSingleton(_ => new ProgramLock(folder));
        services.AddDataProtection().SetApplicationName(program).PersistKeysToFileSystem(new DirectoryInfo(Path.Combine(folder,
            "keys")));
        services.AddAuthentication(CookieAuthenticationDefaults.AuthenticationScheme).AddCookie(cookies =>
        {
            (cookies.Cookie.Name, cookies.ExpireTimeSpan, cookies.SlidingExpiration) = (CookieName(address, "session"), session, false);
            cookies.Events.OnRedirectToLogin = context => Problems.ShowAsync(context.HttpContext, 401, Problems.SignedOut);
            cookies.Events.OnRedirectToAccessDenied = context => Problems.ShowAsync(context.HttpContext, 403, Problems.RoleMissing);
        });
        services.AddAuthorizationBuilder().SetFallbackPolicy(new AuthorizationPolicyBuilder().RequireAssertion(_ => false).Build());
        services.AddRateLimiter(limits =>
        {
            limits.GlobalLimiter = PartitionedRateLimiter.Create<HttpContext, IPAddress>(call => PerMinute(call, MaxRequests));
            limits.OnRejected = (refused, _) => new(Problems.ShowAsync(refused.HttpContext, 429, Problems.TooFrequent));
        });
        services.ConfigureHttpJsonOptions(json =>
        {
            (json.SerializerOptions.RespectNullableAnnotations, json.SerializerOptions.RespectRequiredConstructorParameters) = (true, true);
            json.SerializerOptions.NumberHandling = LocalJson.Options.NumberHandling;
            json.SerializerOptions.Converters.Add(LocalJson.Options.Converters[0]);
        });
        services.Configure<RouteHandlerOptions>(routes => routes.ThrowOnBadRequest = true).AddRazorComponents();
        return builder;
    }

    /// <summary>Builds the host with its checks in order.</summary>
    /// <param name="assets">The assembly whose embedded style sheets and scripts are served, beside the common ones.</param>
    /// <exception cref="LamellaException">Another process uses the program's folder.</exception>
    public static WebApplication BuildWeb(this WebApplicationBuilder builder, Assembly assets) =>
        builder.BuildWeb(assets, (call, next) => next(call));

    /// <param name="entrance">Sees each request before it is routed.</param>
    internal static WebApplication BuildWeb(this WebApplicationBuilder builder, Assembly assets,
        Func<HttpContext, RequestDelegate, Task> entrance)
    {
        var app = builder.Build();
        _ = app.Services.GetRequiredService<ProgramLock>();
        app.UseProxies().Use(Problems.CatchAsync).Use(SecurityHeaders.ApplyAsync).Use(entrance)
            .UseRouting().UseRateLimiter().UseAuthentication().UseAuthorization();
        app.MapGet("/assets/{name}", (string name) => Assets.Open(name, assets)).AllowAnonymous();
        app.MapSession();
        app.MapFallback("{**path}", call => FormAddresses.FindPage(call) is { } page ? Results.LocalRedirect(page).ExecuteAsync(call)
            : Problems.ShowAsync(call, 404, Problems.NotFound)).AllowAnonymous();
        return app;
    }

    /// <summary>Starts to listen.</summary>
    /// <exception cref="LamellaException">The port is in use.</exception>
    public static async Task ListenAsync(this WebApplication app, CancellationToken cancellation)
    {
        try
        {
            await app.StartAsync(cancellation);
        }
        catch (Exception e) when (e is IOException or SocketException)
        {
            throw new LamellaException(ErrorCodes.UsageWrong,
                $"Listening on {app.Services.GetRequiredService<WebAddress>().Listen} failed: {e.Message}",
                    "Choose another port with --listen.", e);
        }
    }

    /// <summary>Waits until the program is stopped, and stops the host.</summary>
    public static async Task ServeAsync(this WebApplication app, CancellationToken cancellation)
    {
        await Task.Delay(Timeout.Infinite, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await app.StopLocalAsync();
    }

    /// <summary>Gets the name of a cookie. Browsers share cookies between the ports of a host.</summary>
    internal static string CookieName(WebAddress address, string purpose) => $"lamella-{address.Url.Port}-{purpose}";

    internal static RateLimitPartition<IPAddress> PerMinute(HttpContext call, int requests) => RateLimitPartition.GetFixedWindowLimiter(
        call.Connection.RemoteIpAddress ?? IPAddress.None, _ => new() { PermitLimit = requests, Window = TimeSpan.FromMinutes(1) });

    private static void Listen(KestrelServerOptions kestrel, WebAddress address)
    {
        (kestrel.AddServerHeader, kestrel.Limits.MaxRequestBodySize, kestrel.Limits.MaxConcurrentConnections) =
            (false, MaxRequestBytes, 1000);
        kestrel.Listen(address.Listen, listener =>
        {
            if (address.Certificates is { } all)
                listener.UseHttps(https => (https.ServerCertificate, https.ServerCertificateChain) = (all[0], all));
        });
    }

    /// <summary>Reserves the program's folder for one process.</summary>
    private sealed class ProgramLock : IDisposable
    {
        private readonly FileStream file;

        public ProgramLock(string folder)
        {
            var path = Path.Combine(folder, "lock");
            try
            {
                file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
            }
            catch (IOException e) when (FileLocks.IsHeld(e))
            {
                throw new LamellaException(ErrorCodes.AlreadyRunning, $"This program is already running in '{folder}'.", "Stop it first.",
                    e);
            }
        }

        public void Dispose() => file.Dispose();
    }
}
