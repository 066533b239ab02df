using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Lamella.Testing;

/// <summary>A coordinator in this process, composed as <c>coordinator run</c> does.</summary>
internal sealed class RunningCoordinator : IAsyncDisposable
{
    private const string Account = "test";
    private readonly WebApplication app;
    private readonly CoordinatorHost host;
    private readonly CoordinatorAdministration people;
    private readonly TestLog log;

    private RunningCoordinator(WebApplication app, TestLog log)
    {
        (this.app, this.log) = (app, log);
        (host, people) = (app.Services.GetRequiredService<CoordinatorHost>(), app.Services.GetRequiredService<CoordinatorAdministration>());
    }

    /// <summary>The federation as it is now.</summary>
    public FederationState State => host.State;

    public IReadOnlyCollection<SiteId> Connected => app.Services.GetRequiredService<SiteConnections>().Connected;

    /// <summary>Where health, readiness and metrics are served; null: nowhere.</summary>
    public Uri? Operations => app.Services.GetRequiredService<OperationsPort>().Address;

    /// <summary>What it has logged: level, number and message.</summary>
    public IReadOnlyList<(LogLevel Level, int Number, string Message)> Log => log.Messages;

    /// <summary>Faults that nobody waited for.</summary>
    public IReadOnlyList<string> Faults => [.. log.Messages.Where(m => m.Number is 2003 or 2004).Select(m => m.Message)];

    /// <param name="time">Clock; null: the system's.</param>
    /// <param name="speaks">The versions of the protocol it speaks; null: those of this program.</param>
    /// <param name="hear">Hears every event of the ledger, those of earlier starts included; null: nobody.</param>
    /// <param name="metrics">Where health, readiness and metrics are served; null: as the folder's settings say.</param>
    public static async Task<RunningCoordinator> StartAsync(
        CoordinatorFolder folder, TimeProvider? time = null, ProgramVersion? speaks = null,
        Action<LedgerEvent, FederationState>? hear = null, string? metrics = null)
    {
        var (builder, log) = (LocalServer.CreateBuilder(folder.Socket), new TestLog());
        builder.Logging.AddFilter("Microsoft", LogLevel.Warning).AddFilter("Grpc", LogLevel.Warning).AddProvider(log);
        builder.Services.AddSingleton(time ?? TimeProvider.System).AddSingleton(speaks ?? ProgramVersion.Current)
            .AddCoordinator(options => (options.Folder, options.Metrics) = (folder.Root, metrics));
        if (hear is not null)
            builder.Services.AddSingleton<ILedgerListener>(new Listener(hear));
        var app = builder.Build();
        try
        {
            Commands.LocalFaults.UseLocalFaults(app);
            app.MapCoordinator();
            await app.StartLocalAsync(folder.Socket, CancellationToken.None);
            return new RunningCoordinator(app, log);
        }
        catch
        {
            await app.DisposeAsync();
            throw;
        }
    }

    /// <summary>Does something on the coordinator's thread.</summary>
    public Task<T> AskAsync<T>(Func<FederationCoordinator, T> ask) => host.AskAsync(ask);

    public Invitation Invite(SiteId site, bool replace = false) => people.Invite(new InviteRequest(site.Value, replace), Account);

    /// <summary>Admits a site by its six words.</summary>
    public Task<bool> AdmitAsync(SiteId site, string words) => people.AdmitAsync(new AdmissionRequest(site.Value, words), Account);

    public Task<bool> RevokeAsync(SiteId site, string reason) => people.RevokeAsync(new RemovalRequest(site.Value, reason), Account);

    /// <summary>Shows the federation, with the coordinator's health.</summary>
    public Task<FederationView> ShowAsync() => app.Services.GetRequiredService<FederationViews>().ShowAsync();

    public async ValueTask DisposeAsync()
    {
        await app.StopLocalAsync();
        await app.DisposeAsync();
    }

    private sealed class Listener(Action<LedgerEvent, FederationState> hear) : ILedgerListener
    {
        public void OnEvent(LedgerEvent e, FederationState state, bool isNew) => hear(e, state);
    }
}
