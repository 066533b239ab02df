using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Lamella.Coordinator;

/// <summary>Adds a coordinator to a host, and its administration to the host's routes.</summary>
internal static class CoordinatorExtensions
{
    /// <summary>Adds a coordinator that listens for its sites when the host starts.</summary>
    public static IServiceCollection AddCoordinator(this IServiceCollection services, Action<CoordinatorOptions> configure)
    {
        // CoordinatorFolder.Open throws an error with a remedy.
        services.AddOptions<CoordinatorOptions>().Configure(configure).Validate(o => CoordinatorFolder.Open(o.Folder) is not null)
            .ValidateOnStart();
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton(ProgramVersion.Current);
        services.AddStores().AddSites();
        services.AddSingleton(s => new GuestSocket(GuestSocket.Console, s.GetRequiredService<CoordinatorFolder>().Root));
        services.AddSingleton<CoordinatorHealth>().AddHealthChecks().AddCheck<CoordinatorHealthCheck>("coordinator");
        services.AddSingleton<FederationViews>().AddSingleton<CoordinatorAdministration>().AddSingleton<QuestionAdministration>();

        // They stop in reverse order, so monitoring covers the start and the stop.
        services.AddHosted<OperationsPort>().AddHosted<CoordinatorHost>().AddHosted<SitePort>();
        services.AddSingleton<ContactBook>().AddSingleton<SentLetters>().AddSingleton<WaitViews>().AddHosted<Mailer>();
        return services.AddSingleton<CoordinatorGauges>().AddHostedService<CoordinatorMonitor>();
    }

    /// <summary>Maps the routes for administrators and researchers on the coordinator's machine.</summary>
    public static void MapCoordinator(this IEndpointRouteBuilder routes)
    {
        routes.MapHealthChecks("/health");
        routes.OnGet("/health/findings", async (CoordinatorHealth health, CoordinatorSettings settings) =>
            new HealthReport(settings.Federation, await health.CheckAsync()));
        routes.MapForGuest(GuestSocket.Console).MapShared();
    }

    /// <summary>Maps the routes that the console may use too.</summary>
    private static void MapShared(this IEndpointRouteBuilder routes)
    {
        routes.MapQuestions();
        routes.MapEncoders();
        routes.MapMail();
        routes.OnGet("/name", (CoordinatorSettings settings) => Results.Json(settings.Federation));
        routes.OnGet("/studies/{study}/progress", (string study, FederationViews views) => views.ShowProgressAsync(study));
        routes.OnGet("/ledger/entries", (string study, string site, long before, FederationViews views) =>
            views.SearchLedgerAsync(study, site, before));
        routes.OnGet("/status", (FederationViews views) => views.ShowAsync());
        routes.OnGet("/studies", (FederationViews views) => views.ListStudiesAsync());
        routes.OnGet("/studies/{study}", (string study, FederationViews views) => views.ShowStudyAsync(study));
        routes.OnGet("/studies/{study}/proposal", (string study, FederationViews views) => views.ShowProposal(study));
        routes.OnGet("/studies/{study}/changes", (string study, FederationViews views, HttpContext call) =>
            WriteLinesAsync(views.FollowStudyAsync(study, call.RequestAborted), call));
        routes.OnPost("/invitations", (InviteRequest request, CoordinatorAdministration people, HttpContext call) =>
            people.Invite(request, LocalCaller.AccountOf(call)));
        routes.OnPost("/admissions", (AdmissionRequest request, CoordinatorAdministration people, HttpContext call) =>
            people.AdmitAsync(request, LocalCaller.AccountOf(call)));
        routes.OnPost("/removals", (RemovalRequest request, CoordinatorAdministration people, HttpContext call) =>
            people.RevokeAsync(request, LocalCaller.AccountOf(call)));
        routes.OnPost("/studies", (ProposalRequest request, CoordinatorAdministration people, HttpContext call) =>
            people.ProposeAsync(request, LocalCaller.AccountOf(call)));
        routes.OnPost("/studies/{study}/cancellation",
            (string study, CancelRequest request, CoordinatorAdministration people, HttpContext call) =>
            people.CancelAsync(study, request, LocalCaller.AccountOf(call)));
        routes.OnPost("/studies/{study}/tissue",
            (string study, TissueRequest request, CoordinatorAdministration people, HttpContext call) =>
            people.AskTissueAsync(study, request, LocalCaller.AccountOf(call)));
        routes.OnGet("/ledger",
            async (CoordinatorAdministration people) => Results.Stream(await people.ExportLedgerAsync()));
        routes.OnGet("/studies/{study}/passport",
            async (string study, string? model, CoordinatorAdministration people, ModelRelease release, HttpContext call) =>
            {
                release.Record(LocalCaller.AccountOf(call), $"a passport of study {study}");
                return Results.Stream(await people.ExportPassportAsync(study, model));
            });
        routes.OnPost("/models", (Stream file, CoordinatorAdministration people) => people.ImportAsync(file));
        routes.OnGet("/models/{sha256}", (string sha256, CoordinatorAdministration people, ModelRelease release, HttpContext call) =>
        {
            release.Record(LocalCaller.AccountOf(call), $"the model {sha256}");
            return Results.Stream(people.OpenModel(sha256));
        });
    }

    /// <summary>Adds the coordinator's folder, keys, ledger and files, and the ledger's listeners.</summary>
    private static IServiceCollection AddStores(this IServiceCollection services)
    {
        services.AddSingleton(s => CoordinatorFolder.Open(s.GetRequiredService<IOptions<CoordinatorOptions>>().Value.Folder));
        services.AddSingleton(s => s.GetRequiredService<CoordinatorFolder>().Settings);
        services.AddSingleton(s => new FileBlobStore(s.GetRequiredService<CoordinatorFolder>().Blobs))
            .AddSingleton<IBlobStore>(s => s.GetRequiredService<FileBlobStore>());
        services.AddSingleton<IEventStore>(s => new TimedEventStore(
            s.GetRequiredService<CoordinatorSettings>().Database is { } database ? new PostgresEventStore(database)
                : new SqliteEventStore(s.GetRequiredService<CoordinatorFolder>().Ledger),
            s.GetRequiredService<CoordinatorMetrics>(), s.GetRequiredService<TimeProvider>()));
        services.AddSingleton<SharedEncoders>().AddSingleton<ModelRelease>();
        services.AddSingleton<CoordinatorKeys>().AddSingleton<CoordinatorFaults>().AddSingleton<BackgroundJobRunner>();
        services.AddListener<CoordinatorMetrics>().AddListener<RoundSpans>().AddListener<LedgerLog>().AddListener<SiteConnections>()
            .AddListener<ArrivedFiles>().AddListener<SmallModels>().AddListener<RoundHistory>();
        return services.AddSingleton(s => new CoordinatorDependencies
        {
            Federation = s.GetRequiredService<CoordinatorSettings>().Federation,
            Store = s.GetRequiredService<IEventStore>(),
            Blobs = s.GetRequiredService<IBlobStore>(),
            Signer = s.GetRequiredService<CoordinatorKeys>().CreateSigner(),
            Scheme = EcdsaP256.Scheme,
            Jobs = s.GetRequiredService<BackgroundJobRunner>(),
            Connections = s.GetRequiredService<SiteConnections>(),
            Time = s.GetRequiredService<TimeProvider>(),
            GetPendingBlobs = s.GetRequiredService<ArrivedFiles>().List,
        });
    }

    private static void AddSites(this IServiceCollection services)
    {
        services.AddSingleton(
            s => new Invitations(s.GetRequiredService<CoordinatorFolder>().Invitations, s.GetRequiredService<TimeProvider>()));
        services.AddSingleton(new ConnectionLimits(TimeProvider.System)).AddSingleton<EnrolmentHandler>()
            .AddSingleton<ISiteInbox, SiteInbox>();
        services.AddSingleton<StoppedSites>();
        services.AddSingleton<ISiteFiles>(s =>
        {
            var (host, blobs) = (s.GetRequiredService<CoordinatorHost>(), s.GetRequiredService<FileBlobStore>());
            var incoming = new IncomingBlobs(blobs, s.GetRequiredService<CoordinatorFolder>().Incoming);
            return new SiteFiles(() => host.State, blobs, incoming, s.GetRequiredService<ArrivedFiles>(),
                s.GetRequiredService<CoordinatorMetrics>(), s.GetRequiredService<TimeProvider>())
            {
                ExportPassport = (site, study, model) =>
                {
                    s.GetRequiredService<ModelRelease>().Record($"site:{site}", $"a passport of study {study}");
                    return s.GetRequiredService<CoordinatorAdministration>().ExportPassportAsync(study, model);
                },
                Encoders = s.GetRequiredService<SharedEncoders>(),
            };
        });
    }

    private static IServiceCollection AddHosted<T>(this IServiceCollection services)
        where T : class, IHostedService => services.AddSingleton<T>().AddHostedService(s => s.GetRequiredService<T>());

    private static IServiceCollection AddListener<T>(this IServiceCollection services)
        where T : class, ILedgerListener => services.AddSingleton<T>().AddSingleton<ILedgerListener>(s => s.GetRequiredService<T>());

    private static async Task WriteLinesAsync(IAsyncEnumerable<string> lines, HttpContext call)
    {
        await foreach (var line in lines)
        {
            await call.Response.WriteAsync(line + "\n", call.RequestAborted);
            await call.Response.Body.FlushAsync(call.RequestAborted);
        }
    }
}
