using System.ComponentModel;
using System.Diagnostics;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Lamella.Cli;

/// <summary>Serves a pilot's pages on loopback: the viewer's own, the report, and a first page that leads to them.</summary>
internal static class PilotServer
{
    /// <param name="port">Null to let the system choose a free one.</param>
    /// <exception cref="LamellaException">The port is in use.</exception>
    public static async Task ServeAsync(ServedProject served, PilotTerminal terminal, int? port)
    {
        var cancellation = served.Stop;
        var entrance = new PilotEntrance();
        await using var app = Build(served, entrance, port ?? 0);
        await app.ListenAsync(cancellation);

        var output = terminal.Output;
        var address = $"{app.Urls.Single()}/{entrance.Secret}/";
        output.WriteLine($"Open {address}");
        output.WriteLine("Keep this address to yourself. Ctrl-C ends it, and the same command opens the pilot again.");
        if (port is not null || !HasScreen())
            output.WriteLine($"From another computer, first run there: {DescribeTunnel(new Uri(address).Port)}");
        if (terminal.IsLive && HasScreen())
            StartBrowser(Path.Combine(served.Project.Pages, "open.html"), address);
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

    private static WebApplication Build(ServedProject served, PilotEntrance entrance, int port)
    {
        // Nobody signs in, so no session lasts.
        var address = new WebAddress(new IPEndPoint(IPAddress.Loopback, port), new Uri($"http://{IPAddress.Loopback}:{port}"));
        var builder = WebProgram.CreateBuilder(address, "pilot", Path.Combine(served.Project.Pages, "state"), session: TimeSpan.Zero);
        var predictions = new PilotPredictions(served);
        builder.Logging.AddHostConsole().SetMinimumLevel(LogLevel.Error);
        builder.Services.AddSingleton<IViewerSource>(new PilotViewerSource(served));
        builder.Services.AddSingleton(ConfinedWorker.ChooseSandbox(served.IsUnconfined));
        ViewerProgram.AddWorkers(builder.Services, hidden: served.Project.Pages);

        var app = builder.BuildWeb(typeof(ViewerProgram).Assembly, entrance.AdmitAsync);
        app.MapPathology();
        var pages = app.MapGroup("").Allow(ViewerVisit.Pathologist);
        pages.MapGet("/", (HttpContext call) =>
        {
            var study = served.FindStudy(call);
            var notices = served.Refresh(study);
            return new PilotHomePage(study, folder => ServedProject.AddressOf(call, folder), notices).Build();
        });
        pages.MapPost("/cohorts/{cohort}/adjustment", (HttpContext call, AdjustmentForm form) => AdjustAsync(served, call, form));
        pages.MapPost("/give-away", (HttpContext call, EmptyForm _) => GiveAsync(served, call));
        new PilotDocuments(served).Map(pages);
        new QuPathDownloads(served).Map(pages);
        predictions.Map(pages);
        return app;
    }

    /// <returns>The address of the page that shows the change.</returns>
    private static async Task<IResult> AdjustAsync(ServedProject served, HttpContext call, AdjustmentForm form)
    {
        using var reservation = await served.ReserveAsync();
        var cohort = served.FindStudy(call).FindCohort(call.GetValue("cohort")) ?? throw Problems.CreateNotFound();
        if (form.Adjusts == "yes")
            cohort.Adjust();
        else
            cohort.RemoveAdjustment();
        return Results.Json(call.GetHome());
    }

    /// <inheritdoc cref="AdjustAsync"/>
    private static async Task<IResult> GiveAsync(ServedProject served, HttpContext call)
    {
        using var reservation = await served.ReserveAsync();
        var giving = new GiveAway(served.FindStudy(call));
        await Task.Run(() => giving.Give(Math.Max(GiveAway.MinEpsilon, giving.ProposeEpsilon()), served.Stop));
        return Results.Json(call.GetHome());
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

    private sealed record AdjustmentForm(string Adjusts);

    private sealed record EmptyForm;
}
