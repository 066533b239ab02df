using System.Diagnostics.Metrics;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Lamella.Site;

/// <summary>Adds a site to a host, and its administration to the host's routes.</summary>
internal static class SiteExtensions
{
    /// <summary>Adds a site that connects to its coordinator when the host starts.</summary>
    public static IServiceCollection AddSite(this IServiceCollection services, Action<SiteOptions> configure)
    {
        services.AddSiteFiles(configure);
        services.AddSingleton(s => new SiteComponents(
            s.GetRequiredService<SiteFolder>(), s.GetRequiredService<SiteIdentity>(), s.GetRequiredService<SitePolicies>(),
            s.GetRequiredService<SiteWorker>(),
            s.GetRequiredService<TimeProvider>(), s.GetRequiredService<ILogger<SiteHost>>())
        {
            Proxy = SiteSettings.Read(s.GetRequiredService<SiteFolder>().Settings).ToProxy(),
            Meter = s.GetRequiredService<MetricsEndpoint>().Meter,
        });
        services.AddSingleton(_ => new MetricsEndpoint(new Meter(SiteHost.MeterName)));
        services.AddSingleton<SiteHost>().AddHostedService(s => s.GetRequiredService<SiteHost>());
        services.AddSingleton<ISiteAccess>(s => s.GetRequiredService<SiteHost>())
            .AddSingleton(s => s.GetRequiredService<SiteHost>().StudyPurger);
        services.AddSingleton<SiteDossiers>().AddSingleton<MatchedCohorts>().AddSingleton<QuestionService>().AddConsoleServices();
        services.AddSingleton<RosterService>().AddSingleton<ContactService>().AddHostedService<TissueReporter>();
        services.AddSingleton<StoreService>().AddSingleton<CorrectionService>();
        services.AddSingleton<StudySlidesService>().AddSingleton<StudyEncoders>().AddSingleton<StudyStores>();
        services.AddHealthChecks().AddCheck<SiteHealthCheck>("site");
        return services;
    }

    /// <summary>Adds a stopped site, for answers to studies, purges and changes of cohorts.</summary>
    public static IServiceCollection AddStoppedSite(this IServiceCollection services, Action<SiteOptions> configure) =>
        services.AddLogging().AddSiteFiles(configure).AddSingleton<ISiteAccess, StoppedSite>().AddSingleton(s => new StudyPurger(
            s.GetRequiredService<ISiteAccess>(), s.GetRequiredService<SiteIdentity>().Site, s.GetRequiredService<SiteFolder>(),
            s.GetRequiredService<SiteWorker>(), s.GetRequiredService<TimeProvider>()));

    /// <summary>Maps the routes for the site's administrators; console and viewer reach some of them.</summary>
    public static void MapSite(this IEndpointRouteBuilder routes)
    {
        var console = routes.MapForGuest(GuestSocket.Console);
        console.MapConsoleServices();
        console.MapSiteQuestions();
        console.MapStudySlides();
        routes.MapForGuest(GuestSocket.Viewer).MapViewer();
        console.OnGet("/status", (SiteHost site) => site.GetStatusAsync());
        routes.OnGet("/ledger", async (SiteHost site) => Results.Stream(await site.ExportLedgerAsync()));
        console.OnGet("/egress", (SiteHost site) => site.CheckEgressAsync());
        routes.ServiceProvider.GetRequiredService<MetricsEndpoint>().Map(routes);
        routes.MapHealthChecks("/health");
        console.OnGet($"/{ContactService.Route}", (ContactService contacts) => contacts.Show());
        console.OnPost($"/{ContactService.Route}", (HospitalContacts typed, ContactService contacts) => contacts.Replace(typed));
        console.OnPost("/pause", (PauseRequest request, SiteAdministration people) => people.PauseAsync(request));
        routes.OnPost("/reviews", (ReviewRequest request, SiteAdministration people, CancellationToken cancellation) =>
            people.ReviewAsync(request, cancellation));
        routes.OnPost("/dossiers", (ReviewRequest request, SiteDossiers dossiers, CancellationToken cancellation) =>
            dossiers.CreateAsync(request, cancellation));
        routes.OnPost("/rosters", (RosterRequest request, RosterService rosters, CancellationToken cancellation) =>
            rosters.WriteAsync(request, cancellation));
        routes.OnPost("/checks",
            (CheckRequest request, SiteAdministration people, CancellationToken cancellation) => people.CheckAsync(request, cancellation));
        console.OnPost("/answers", (StudyAnswer answer, SiteAdministration people, HttpContext call) =>
            people.AnswerAsync(answer, LocalCaller.AccountOf(call), call.RequestAborted));
        routes.OnPost("/explanations", (ExplainRequest request, SiteAdministration people, HttpContext call) =>
            people.ExplainAsync(request, LocalCaller.AccountOf(call), call.RequestAborted));
        routes.OnPost("/tile-jobs", (TileReviewRequest request, SiteAdministration people) => people.CreateTilesJobAsync(request));
        routes.OnPost("/tile-counts", (TileCountsRequest request, SiteAdministration people) => people.GetTileCountsAsync(request));
        routes.OnPost("/tile-releases", (TileCountsRequest request, SiteAdministration people, HttpContext call) =>
            people.SendTileCountsAsync(request, LocalCaller.AccountOf(call)));
        console.OnPost("/purges", (PurgeRequest request, SiteAdministration people, HttpContext call) =>
            people.PurgeAsync(request, LocalCaller.AccountOf(call), CancellationToken.None));
        console.OnPost("/roll-calls", (RollCallRequest request, SiteRollCalls calls, HttpContext call) =>
            calls.CallAsync(request, LocalCaller.AccountOf(call)));
        routes.OnPost("/cohorts", (CohortRequest request, SiteAdministration people, CancellationToken cancellation) =>
            people.AddCohortAsync(request, cancellation));
        routes.OnPost("/exclusions", (ExclusionRequest request, SiteAdministration people, CancellationToken cancellation) =>
            people.ExcludePatientAsync(request, cancellation));
        routes.OnPost("/withdrawals/confirmation", ([FromBody] string person, SiteAdministration people) =>
            people.ConfirmWithdrawalsAsync(person));
    }

    private static IServiceCollection AddSiteFiles(this IServiceCollection services, Action<SiteOptions> configure)
    {
        services.AddOptions<SiteOptions>().Configure(configure).Validate(Exists).ValidateOnStart();
        services.TryAddSingleton(TimeProvider.System);
        services.AddSingleton(s => new SiteFolder(s.GetRequiredService<IOptions<SiteOptions>>().Value.Folder));
        services.AddSingleton(s => SiteIdentity.Open(s.GetRequiredService<SiteFolder>().Identity));
        services.AddSingleton(s => new SitePolicies(
            s.GetRequiredService<SiteFolder>().Policy, s.GetRequiredService<SiteIdentity>().Address, s.GetRequiredService<TimeProvider>(),
            new PurgeRecords(s.GetRequiredService<SiteFolder>()))
        {
            Site = s.GetRequiredService<SiteIdentity>().Site,
        });
        services.TryAddSingleton<IExecutor>(CreateExecutor);
        services.AddSingleton<CohortService>();
        services.AddSingleton<SiteRollCalls>();
        services.AddSingleton(s => new SiteWorker(
            s.GetRequiredService<SiteFolder>(), s.GetRequiredService<SiteIdentity>().Site, s.GetRequiredService<IExecutor>(),
            s.GetRequiredService<CohortService>(), s.GetRequiredService<TimeProvider>())
        {
            CudaRuntime = SiteSettings.Read(s.GetRequiredService<SiteFolder>().Settings).FindCudaRuntime(),
        });
        return services.AddSingleton(s => new SiteAdministration(
            s.GetRequiredService<ISiteAccess>(), s.GetRequiredService<SiteIdentity>().Site, s.GetRequiredService<SiteFolder>(),
            s.GetRequiredService<SitePolicies>(),
            s.GetRequiredService<CohortService>(), s.GetRequiredService<StudyPurger>(), s.GetRequiredService<TimeProvider>(),
            s.GetRequiredService<ILogger<SiteAdministration>>()));
    }

    private static IExecutor CreateExecutor(IServiceProvider services)
    {
        var (folder, policies) = (services.GetRequiredService<SiteFolder>(), services.GetRequiredService<SitePolicies>());
        var (command, sandbox, time) = (WorkerCommand.Find(), WorkerSandbox.Detect(), services.GetRequiredService<TimeProvider>());
        return SiteSettings.Read(folder.Settings).Cluster is { } cluster
            ? new ClusterExecutor(cluster, command, sandbox, folder.FullName, time)
            {
                AllowsUnconfinedWork = policies.AllowsUnconfinedWork,
            }
            : new LocalExecutor(command, sandbox, folder.FullName, time)
            {
                Cores = policies.GetMaxCores,
                AllowsUnconfinedWork = policies.AllowsUnconfinedWork,
            };
    }

    /// <exception cref="LamellaException">The folder contains no site.</exception>
    private static bool Exists(SiteOptions options) => SiteIdentity.Exists(Path.Combine(options.Folder, SiteFolder.IdentityName))
        ? true
        : throw new LamellaException(ErrorCodes.IdentityUnusable, $"'{options.Folder}' does not contain a site.",
            $"Join the federation first: ./lamella site join {ShellWord.Quote(options.Folder)}");
}
