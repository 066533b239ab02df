using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Lamella.Site;

/// <summary>Adds what console and viewer ask of a running site. The console's routes take no path, and return no secret or row.</summary>
internal static class DeskExtensions
{
    public static void AddDesk(this IServiceCollection services)
    {
        foreach (var guest in new[] { GuestSocket.Console, GuestSocket.Viewer })
            services.AddSingleton(s => new GuestSocket(guest, s.GetRequiredService<SiteFolder>().FullName));
        services.AddOptions<SiteOptions>().Validate(o =>
            o.Data is null || new DataFolder(o.Data, new SiteFolder(o.Folder)).Root is not null);
        services.AddSingleton(s =>
            new DataFolder(s.GetRequiredService<IOptions<SiteOptions>>().Value.Data, s.GetRequiredService<SiteFolder>()));
        services.AddSingleton<SiteJobs>().AddSingleton<StudyDesk>().AddSingleton<HospitalDesk>().AddSingleton<SlideDesk>()
            .AddSingleton<TissueDesk>().AddSingleton<ViewerJobs>().AddSingleton<ViewerTickets>().AddSingleton<TableOutlines>();
    }

    public static void MapDesk(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/name", (SiteIdentity identity) => Results.Json(identity.Site.Value));
        routes.MapGet("/studies/{study}", (string study, StudyDesk desk) => desk.ShowAsync(study));
        routes.MapGet("/studies/{study}/dossier", (string study, StudyDesk desk, CancellationToken cancellation) =>
            desk.GetDossierAsync(study, cancellation));
        routes.MapGet("/data", (DataFolder data) => data.List());
        routes.MapGet("/data/outline", (string table, TableOutlines outlines, CancellationToken cancellation) =>
            outlines.GetAsync(table, cancellation));
        routes.MapPost("/data/outline", (TableOutlines outlines) =>
        {
            outlines.Prepare();
            return true;
        });
        routes.MapGet("/jobs", (SiteJobs jobs) => jobs.List());
        routes.MapPost("/jobs/{id}/cancellation", (string id, SiteJobs jobs) => jobs.CancelAsync(id));
        routes.MapPost("/jobs/mappings", (MappingRequest request, StudyDesk desk, HttpContext call) =>
            desk.MapAsync(request, LocalCaller.AccountOf(call), CancellationToken.None));
        routes.MapPost("/jobs/checks", (ReviewRequest request, StudyDesk desk, HttpContext call) =>
            desk.CheckAsync(request, LocalCaller.AccountOf(call)));
        routes.MapPost("/jobs/extractions", (ExtractionRequest request, SlideDesk desk, HttpContext call) =>
            desk.Extract(request, LocalCaller.AccountOf(call)));
        routes.MapGet("/studies/{study}/tissue", (string study, TissueDesk desk) => desk.Show(study));
        routes.MapPost("/studies/{study}/tissue", (string study, TissueDesk desk, HttpContext call) =>
            desk.CountAsync(study, LocalCaller.AccountOf(call), call.RequestAborted));
        routes.MapPost("/studies/{study}/tissue/release", (string study, TileCounts seen, TissueDesk desk, HttpContext call) =>
            desk.SendAsync(study, seen, LocalCaller.AccountOf(call)));
        routes.MapGet("/policy", (HospitalDesk desk) => Results.Json(desk.ReadPolicy()));
        routes.MapPost("/policy", (PolicyChange change, HospitalDesk desk) => desk.ReplacePolicy(change));
        routes.MapGet("/protection", (HospitalDesk desk) => desk.ShowProtection());
        routes.MapPost("/withdrawals", (Withdrawal request, SiteAdministration people) =>
            people.WithdrawAsync(request, CancellationToken.None));
        routes.MapGet("/egress/lines", (HospitalDesk desk) => desk.ReadEgress());
        routes.MapPost("/viewer/tickets", (ViewerVisit visit, ViewerTickets tickets) => tickets.Issue(visit));
    }

    public static void MapViewer(this IEndpointRouteBuilder routes)
    {
        routes.MapPost("/viewer/visits", ([FromBody] string ticket, ViewerTickets tickets) => tickets.Redeem(ticket));
        routes.MapGet("/viewer/studies/{study}", (string study, ViewerJobs jobs, CancellationToken cancellation) =>
            jobs.CreateAsync(study, cancellation));
        routes.MapGet("/viewer/studies/{study}/tiles", (string study, ViewerJobs jobs, CancellationToken cancellation) =>
            jobs.CreateTilesJobAsync(study, cancellation));
    }
}
