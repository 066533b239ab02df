using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Lamella.Site;

/// <summary>Adds what console and viewer ask of a running site. The console's routes take no path, and return no secret or row.</summary>
internal static class ConsoleServices
{
    public static void AddConsoleServices(this IServiceCollection services)
    {
        foreach (var guest in new[] { GuestSocket.Console, GuestSocket.Viewer })
            services.AddSingleton(s => new GuestSocket(guest, s.GetRequiredService<SiteFolder>().FullName));
        services.AddOptions<SiteOptions>().Validate(o =>
            o.Data is null || new DataFolder(o.Data, new SiteFolder(o.Folder)).Root is not null);
        services.AddSingleton(s =>
            new DataFolder(s.GetRequiredService<IOptions<SiteOptions>>().Value.Data, s.GetRequiredService<SiteFolder>())
            {
                Policies = s.GetRequiredService<SitePolicies>(),
            });
        services.AddSingleton<SiteJobs>().AddSingleton<StudyService>().AddSingleton<HospitalService>().AddSingleton<ExtractionService>()
            .AddSingleton<TissueService>().AddSingleton<ViewerJobs>().AddSingleton<ViewerTickets>().AddSingleton<TableOutlines>();
        services.AddSingleton<EgressTotals>();
        services.AddSingleton<ResultArchives>().AddSingleton<ResultService>().AddSingleton<PredictionService>()
            .AddSingleton<AdjustmentStore>()
            .AddSingleton<PredictionJobs>().AddSingleton<ViewerFetchers>().AddSingleton<TableHistory>().AddHostedService<JobResumer>();
    }

    public static void MapConsoleServices(this IEndpointRouteBuilder routes)
    {
        routes.OnGet("/name", (SiteIdentity identity) => Results.Json(identity.Site.Value));
        routes.OnGet("/studies/{study}", (string study, StudyService service) => service.ShowAsync(study));
        routes.OnGet("/studies/{study}/dossier", (string study, StudyService service, CancellationToken cancellation) =>
            service.GetDossierAsync(study, cancellation));
        routes.OnGet("/data", (DataFolder data) => data.List());
        routes.MapTables();
        routes.OnGet("/data/outline", (string table, TableOutlines outlines, CancellationToken cancellation) =>
            outlines.GetAsync(table, cancellation));
        routes.OnPost("/data/outline", (TableOutlines outlines) =>
        {
            outlines.Prepare();
            return true;
        });
        routes.OnGet("/jobs", (SiteJobs jobs) => jobs.List());
        routes.OnPost("/jobs/{id}/cancellation", (string id, SiteJobs jobs) => jobs.CancelAsync(id));
        routes.OnPost("/jobs/mappings", (MappingRequest request, StudyService service, HttpContext call) =>
            service.MapAsync(request, LocalCaller.AccountOf(call), CancellationToken.None));
        routes.OnPost("/jobs/checks", (ReviewRequest request, StudyService service, HttpContext call) =>
            service.CheckAsync(request, LocalCaller.AccountOf(call)));
        routes.OnPost("/jobs/extractions", (ExtractionRequest request, ExtractionService service, HttpContext call) =>
            service.Extract(request, LocalCaller.AccountOf(call)));
        routes.OnGet("/studies/{study}/tissue", (string study, TissueService service) => service.CountAsync(study));
        routes.OnPost("/studies/{study}/tissue", (string study, TissueService service, HttpContext call) =>
            service.StartCount(study, LocalCaller.AccountOf(call)));
        routes.OnPost("/studies/{study}/tissue/release", (string study, TileCounts seen, TissueService service, HttpContext call) =>
            service.SendAsync(study, seen, LocalCaller.AccountOf(call)));
        routes.OnGet("/stores", (StoreService stores) => stores.ListAsync());
        routes.OnPost("/stores/deletion", ([FromBody] string store, StoreService stores) => stores.DeleteAsync(store));
        routes.OnGet("/corrections", (CorrectionService corrections) => corrections.ReadLog());
        routes.OnGet("/policy", (HospitalService service) => Results.Json(service.ReadPolicy()));
        routes.OnPost("/policy", (PolicyChange change, HospitalService service) => service.ReplacePolicy(change));
        routes.OnGet("/protection", (HospitalService service) => service.ShowProtection());
        routes.OnPost("/withdrawals", (Withdrawal request, SiteAdministration people) =>
            people.WithdrawAsync(request, CancellationToken.None));
        routes.OnGet("/egress/totals", (EgressTotals totals) => totals.ListAsync());
        routes.OnGet("/egress/lines", (int before, int most, HospitalService service) => service.ReadEgress(before, most));
        routes.OnPost("/viewer/tickets", (ViewerVisit visit, ViewerTickets tickets) => tickets.Issue(visit));
        routes.OnPost("/viewer/sign-outs", ([FromBody] string account, ViewerTickets tickets) =>
        {
            tickets.Close(account);
            return true;
        });
        routes.MapResults();
    }

    public static void MapViewer(this IEndpointRouteBuilder routes)
    {
        routes.OnPost("/viewer/visits", ([FromBody] string ticket, ViewerTickets tickets) => tickets.Redeem(ticket));
        routes.OnPost("/viewer/visits/check", ([FromBody] string ticket, ViewerTickets tickets) => tickets.IsOpen(ticket));
        routes.OnGet("/viewer/studies/{study}", async (string study, ViewerJobs jobs, ViewerFetchers fetchers, CancellationToken stop) =>
            await fetchers.ServeAsync(await jobs.CreateAsync(study, stop)));
        routes.OnGet("/viewer/studies/{study}/tiles", (string study, ViewerJobs jobs, CancellationToken cancellation) =>
            jobs.CreateTilesJobAsync(study, cancellation));
        routes.OnPost("/viewer/rosters", (RosterRequest request, RosterService rosters) => rosters.CreateAsync(request));
        routes.OnPost("/viewer/slide-reports", ([FromBody] string store, StoreService stores) => stores.CreateReport(store));
        routes.OnPost("/viewer/masks", ([FromBody] string store, CorrectionService service) => service.ShowAsync(store));
        routes.OnPost("/viewer/corrections", (CorrectionRequest request, CorrectionService service) => service.CorrectAsync(request));
        routes.OnGet("/viewer/predictions/{id}", (string id, PredictionJobs jobs, ViewerFetchers fetchers) =>
            fetchers.ServeAsync(jobs.GetWork(id)));
    }

    private static void MapResults(this IEndpointRouteBuilder routes)
    {
        routes.OnGet("/studies/{study}/result", (string study, ResultService service) => service.GetAsync(study));
        routes.OnGet("/studies/{study}/result/preview", (string study, ResultService service) => service.PreviewAsync(study));
        routes.OnGet("/studies/{study}/result/file", async (string study, string path, ResultService service) =>
            Results.Stream(await service.OpenFileAsync(study, path)));
        routes.OnGet("/studies/{study}/passport", async (string study, string? model, ResultService service, CancellationToken stop) =>
            Results.Stream(await service.OpenPassportAsync(study, model, stop)));
        routes.OnGet("/studies/{study}/models", (string study, PredictionService service) => service.ListModelsAsync(study));
        routes.OnPost("/studies/{study}/adjustment/removal", (string study, string? model, PredictionService service) =>
            service.RemoveAdjustmentAsync(study, model));
        routes.OnGet("/predictions", (PredictionJobs jobs) => jobs.List());
        routes.OnPost("/predictions", (PredictionRequest request, PredictionService service, HttpContext call) =>
            service.StartAsync(request, LocalCaller.AccountOf(call), call.RequestAborted));
        routes.OnPost("/predictions/repetition", ([FromBody] string id, PredictionService service, HttpContext call) =>
            service.RepeatAsync(id, LocalCaller.AccountOf(call)));
        routes.OnPost("/predictions/deletion", ([FromBody] string id, PredictionJobs jobs) => jobs.DeleteAsync(id));
    }
}
