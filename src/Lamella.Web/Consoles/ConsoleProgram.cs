using System.CommandLine;
using System.Reflection;
using Microsoft.Extensions.Logging;

namespace Lamella.Web;

/// <summary>Composes and runs a console: the pages of its kind, with sign-in, accounts and the log of acts.</summary>
internal static class ConsoleProgram
{
    /// <summary>How long a person stays signed in.</summary>
    internal static readonly TimeSpan Session = TimeSpan.FromHours(8);

    /// <summary>Creates the verb <c>console</c>.</summary>
    /// <param name="port">The default port.</param>
    /// <param name="build">Builds the console from its host.</param>
    public static Command CreateVerb(ConsoleKind kind, int port, Func<WebApplicationBuilder, WebApplication> build)
    {
        var folder = new Argument<string>("folder") { Description = $"The {kind.Host}'s folder." };
        var state = new Option<string?>("--state")
        {
            Description = "Folder for accounts and the activity log; default: in "
            + "FOLDER/console."
        };
        var provider = new Option<string?>("--oidc")
        {
            Description = "File with the settings of single sign-on "
            + "(docs/guides/administrator/sign-on.md)."
        };
        var link = new Option<bool>("--link") { Description = $"Print a link for a new {kind.Manager}, also if there is one." };
        var web = new WebArguments(port);
        var command = web.AddTo(new Command("console", $"Serve the {kind.Host}'s web console until Ctrl-C or SIGTERM.")
        {
            folder, state, provider, link,
        });
        command.SetAction(async (parsed, cancellation) =>
        {
            var host = parsed.GetRequiredValue(folder);
            var builder = CreateBuilder(kind, new ConsoleOptions(host, web.Read(parsed))
            {
                State = parsed.GetValue(state) ?? ConsoleOptions.StateIn(host),
                Provider = parsed.GetValue(provider),
                HasNewLink = parsed.GetValue(link),
            });
            builder.Logging.AddHostConsole();
            await using var app = build(builder);
            await app.StartConsoleAsync(cancellation);
            await app.ServeAsync(cancellation);
        });
        return command;
    }

    /// <exception cref="LamellaException">The coordinator or site has never run, or the settings of single sign-on are invalid.</exception>
    public static WebApplicationBuilder CreateBuilder(ConsoleKind kind, ConsoleOptions options)
    {
        var builder = WebProgram.CreateBuilder(options.Address, new GuestSocket(GuestSocket.Console, options.Host),
            $"./lamella {kind.Host} run {ShellWord.Quote(options.Host)}", options.State, Session);
        builder.Services.AddSingleton(kind).AddSingleton(options).AddSingleton<ActLog>().AddSingleton<IdempotencyStore>()
            .AddSingleton<Notices>().AddSingleton<PlaceName>().AddAccounts(options, kind)
            .AddAntiforgery(forms =>
            {
                (forms.Cookie.Name, forms.Cookie.SameSite) = (WebProgram.CookieName(options.Address, "form"), SameSiteMode.Lax);
                (forms.Cookie.SecurePolicy, forms.SuppressXFrameOptionsHeader) = (CookieSecurePolicy.SameAsRequest, true);
            });
        return builder;
    }

    /// <summary>Builds a console with the common pages; the caller maps its own.</summary>
    public static WebApplication BuildConsole(this WebApplicationBuilder builder, Assembly assets)
    {
        var app = builder.BuildWeb(assets);
        var kind = app.Services.GetRequiredService<ConsoleKind>();
        app.MapAccounts(kind);
        app.MapPage<ActsPage>("/acts").Allow(kind.Auditors);
        return app;
    }

    /// <summary>Starts to listen, and logs a link for the first account if nobody can manage accounts.</summary>
    /// <exception cref="LamellaException">The port is in use.</exception>
    public static async Task StartConsoleAsync(this WebApplication app, CancellationToken cancellation)
    {
        var (kind, options) = (app.Services.GetRequiredService<ConsoleKind>(), app.Services.GetRequiredService<ConsoleOptions>());
        var (people, log) = (app.Services.GetRequiredService<PeopleFile>(), app.Services.GetRequiredService<ILogger<ConsoleKind>>());
        app.Services.GetRequiredService<AccountManager>()
            .LimitProviderTokens(app.Services.GetService<ProviderSettings>()?.TokenDays ?? ProviderSettings.DefaultTokenDays);
        await app.ListenAsync(cancellation);
        var hasManager = options.Provider is not null || people.List().Any(p => p.Roles.Contains(kind.Manager) && !p.IsDisabled);
        if (options.HasNewLink || !hasManager)
            log.FirstLink(kind.Manager, app.Services.GetRequiredService<SignInLinks>().Create(account: null));
        log.Serving("console", options.Address.Url);
    }
}
