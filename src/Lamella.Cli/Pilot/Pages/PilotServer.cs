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
    public static async Task ServeAsync(PilotStudy pilot, TextWriter output, bool startsBrowser, CancellationToken cancellation)
    {
        var entrance = new PilotEntrance();
        await using var app = Build(pilot, entrance, cancellation);
        await app.ListenAsync(cancellation);

        var address = $"{app.Urls.Single()}/{entrance.Secret}/";
        output.WriteLine($"Open {address}");
        output.WriteLine("Keep this address to yourself. Ctrl-C ends it, and the same command opens the pilot again.");
        if (startsBrowser)
            StartBrowser(Path.Combine(pilot.Folder.Pages, "open.html"), address);
        await app.ServeAsync(cancellation);
    }

    private static WebApplication Build(PilotStudy pilot, PilotEntrance entrance, CancellationToken cancellation)
    {
        // The system chooses a free port. Nobody signs in, so no session lasts.
        var address = new WebAddress(new IPEndPoint(IPAddress.Loopback, 0), new Uri($"http://{IPAddress.Loopback}:0"));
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
        pages.MapGet($"/{ReportWriter.FileName}", (HttpContext call) => ShowReport(call, pilot.Folder.Results));
        pages.MapGet($"/{StudyFiles.ByModelName}/{{model}}/{ReportWriter.FileName}", (HttpContext call, string model) =>
            ShowReport(call, FindResults(pilot, model)));
        pages.MapGet("/predict", () => new PilotPredictPage(pilot).Build(predictions.List()));
        pages.MapPut("/predictions/{id:guid}/files/{name}", (Guid id, string name, HttpRequest upload) =>
            predictions.ReceiveAsync(id, name, upload.Body)).WithMetadata(new DisableRequestSizeLimitAttribute());
        pages.MapPost("/predictions/{id:guid}", (Guid id, PredictionForm form, CaseLists lists) =>
            ViewerRoutes.AnswerAsync(predictions.Prepare(id, form, lists), page => Results.Json(page)));
        return app;
    }

    private static string FindResults(PilotStudy pilot, string model)
    {
        if (pilot.Protocol.Models?.Any(known => known.Name == model) is not true)
            throw Problems.CreateNotFound();
        return Path.Combine(pilot.Folder.Results, StudyFiles.ByModelName, model);
    }

    private static DocumentResult ShowReport(HttpContext call, string results) =>
        DocumentResult.Read(Path.Combine(results, ReportWriter.FileName), call.GetHome());

    /// <summary>Other users can read a browser's command line, so it gets a private file that leads to the address.</summary>
    private static void StartBrowser(string file, string address)
    {
        var display = Environment.GetEnvironmentVariable("DISPLAY") + Environment.GetEnvironmentVariable("WAYLAND_DISPLAY");
        if (OperatingSystem.IsLinux() && display.Length == 0)
            return;

        var page = $"<!DOCTYPE html><title>Lamella</title><meta http-equiv=\"refresh\" content=\"0; url={address}\">";
        DurableFile.ReplacePrivate(file, stream => stream.Write(Encoding.UTF8.GetBytes(page)));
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
