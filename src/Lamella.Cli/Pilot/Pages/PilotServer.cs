using System.ComponentModel;
using System.Diagnostics;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Lamella.Cli;

/// <summary>Serves a pilot's pages on loopback: the viewer's own, the report, and a first page that leads to them.</summary>
internal static class PilotServer
{
    /// <param name="port">Null to let the system choose a free one.</param>
    /// <exception cref="LamellaException">The port is in use.</exception>
    public static async Task ServeAsync(PilotStudy pilot, PilotTerminal terminal, int? port, CancellationToken cancellation)
    {
        var entrance = new PilotEntrance();
        await using var app = Build(pilot, entrance, port ?? 0, cancellation);
        await app.ListenAsync(cancellation);

        var output = terminal.Output;
        var address = $"{app.Urls.Single()}/{entrance.Secret}/";
        output.WriteLine($"Open {address}");
        output.WriteLine("Keep this address to yourself. Ctrl-C ends it, and the same command opens the pilot again.");
        if (port is not null || !HasScreen())
            output.WriteLine($"From another computer, first run there: {DescribeTunnel(new Uri(address).Port)}");
        if (terminal.IsLive && HasScreen())
            StartBrowser(Path.Combine(pilot.Folder.Pages, "open.html"), address);
        await app.ServeAsync(cancellation);
    }

    private static bool HasScreen()
    {
        var display = Environment.GetEnvironmentVariable("DISPLAY") + Environment.GetEnvironmentVariable("WAYLAND_DISPLAY");
        return !OperatingSystem.IsLinux() || display.Length > 0;
    }

    /// <summary>The tunnel has the same port at both ends, so that the printed address holds there too.</summary>
    private static string DescribeTunnel(int port) =>
        $"ssh -N -L {port}:{IPAddress.Loopback}:{port} {ShellWord.Quote($"{Environment.UserName}@{Dns.GetHostName()}")}";

    private static WebApplication Build(PilotStudy pilot, PilotEntrance entrance, int port, CancellationToken cancellation)
    {
        // Nobody signs in, so no session lasts.
        var address = new WebAddress(new IPEndPoint(IPAddress.Loopback, port), new Uri($"http://{IPAddress.Loopback}:{port}"));
        var builder = WebProgram.CreateBuilder(address, "pilot", Path.Combine(pilot.Folder.Pages, "state"), session: TimeSpan.Zero);
        var predictions = new PilotPredictions(pilot, cancellation);
        var source = new PilotViewerSource(pilot, predictions, cancellation);
        builder.Logging.AddHostConsole().SetMinimumLevel(LogLevel.Error);
        builder.Services.AddSingleton<IViewerSource>(source).AddSingleton(ConfinedWorker.ChooseSandbox(pilot.IsUnconfined));
        ViewerProgram.AddWorkers(builder.Services, hidden: pilot.Folder.Pages);

        var app = builder.BuildWeb(typeof(ViewerProgram).Assembly, entrance.AdmitAsync);
        app.MapPathology();
        var pages = app.MapGroup("").Allow(ViewerVisit.Pathologist);
        pages.MapGet("/", () => new PilotHomePage(pilot).Build(source.Notice));
        new PilotDocuments(pilot, cancellation).Map(pages);
        pages.MapGet("/predict", () => new PilotPredictPage(pilot).Build(predictions.List()));
        pages.MapPut("/predictions/{id:guid}/files/{name}", (Guid id, string name, HttpRequest upload) =>
            predictions.ReceiveAsync(id, name, upload.Body)).WithMetadata(new DisableRequestSizeLimitAttribute());
        pages.MapPost("/predictions/{id:guid}", (Guid id, PredictionForm form, CaseLists lists) =>
            ViewerRoutes.AnswerAsync(predictions.Prepare(id, form, lists), page => Results.Json(page)));
        return app;
    }

    /// <summary>Other users can read a browser's command line, so it gets a private file that leads to the address.</summary>
    private static void StartBrowser(string file, string address)
    {
        var page = $"<!DOCTYPE html><title>Lamella</title><meta http-equiv=\"refresh\" content=\"0; url={address}\">";
        DurableFile.Replace(file, stream => stream.Write(Encoding.UTF8.GetBytes(page)));
        try
        {
            Process.Start(new ProcessStartInfo(file) { UseShellExecute = true })?.Dispose();
        }
        catch (Win32Exception)
        {
            // This computer has no browser, and the address is printed already.
        }
    }
}
