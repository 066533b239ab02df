using System.CommandLine;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.Extensions.Logging;

namespace Lamella.Viewer;

/// <summary>
/// The pathologist's viewer. It passes tissue from its own confined workers to a browser, so it can answer but not connect out
/// (<see cref="NetworkLock"/>), and knows people only by the console's tickets. It serves its own scripts, and workers' answers as data.
/// </summary>
internal static class ViewerProgram
{
    /// <summary>How long a ticket's session lasts.</summary>
    private static readonly TimeSpan Session = TimeSpan.FromHours(4);

    /// <summary>Creates <c>site viewer FOLDER</c>.</summary>
    public static Command CreateVerb()
    {
        var (folder, web) = (SiteVerb.Folder(), new WebArguments(port: 7482));
        var command = web.AddTo(new Command("viewer",
            "Serve slides and heatmaps to the console's pathologists until Ctrl-C or SIGTERM.") { folder });
        command.SetAction(async (parsed, cancellation) =>
        {
            var builder = CreateBuilder(parsed.GetRequiredValue(folder), web.Read(parsed));
            builder.Logging.AddHostConsole();
            await using var app = Build(builder);
            await app.ListenAsync(cancellation);
            var log = app.Services.GetRequiredService<ILogger<ViewerWorkers>>();
            if (NetworkLock.TryClose())
                log.NetworkClosed();
            else
                log.NetworkOpen();
            using var announced = Announce(app);
            log.Serving("viewer", app.Services.GetRequiredService<WebAddress>().Url);
            await app.ServeAsync(cancellation);
        });
        return command;
    }

    /// <param name="site">The site's folder.</param>
    internal static WebApplicationBuilder CreateBuilder(string site, WebAddress address)
    {
        var socket = new GuestSocket(GuestSocket.Viewer, site);
        var builder = WebProgram.CreateBuilder(address, socket, $"./lamella site run {ShellWord.Quote(site)}",
            Path.Combine(socket.Folder, "state"), Session);
        builder.Services.AddSingleton(socket).AddSingleton(_ => WorkerSandbox.Detect()).AddSingleton<IViewerSource, SiteViewerSource>();
        builder.Services.Configure<CookieAuthenticationOptions>(CookieAuthenticationDefaults.AuthenticationScheme,
            cookies => cookies.Events.OnValidatePrincipal = ViewerRoutes.RequireOpenVisitAsync);
        AddWorkers(builder.Services, site);
        return builder;
    }

    /// <param name="hidden">The folder of which workers see only what a job names.</param>
    internal static void AddWorkers(IServiceCollection services, string hidden)
    {
        services.AddSingleton(provider => ActivatorUtilities.CreateInstance<ViewerWorkers>(provider, hidden));
        services.AddSingleton<CaseLists>().AddSingleton<BlindReviews>();
    }

    internal static WebApplication Build(WebApplicationBuilder builder)
    {
        var app = builder.BuildWeb(typeof(ViewerProgram).Assembly);
        app.MapViewer();
        return app;
    }

    /// <summary>Tells the site the viewer's address, until the result is disposed.</summary>
    internal static IDisposable Announce(WebApplication app)
    {
        var file = new FileStream(Path.Combine(app.Services.GetRequiredService<GuestSocket>().Folder, ViewerTickets.AddressName),
            FileMode.Create, FileAccess.Write, FileShare.Read, bufferSize: 0, FileOptions.DeleteOnClose);
        file.Write(Encoding.UTF8.GetBytes(app.Services.GetRequiredService<WebAddress>().Url.AbsoluteUri));
        return file;
    }
}
