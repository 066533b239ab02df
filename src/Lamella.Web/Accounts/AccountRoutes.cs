using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.RateLimiting;

namespace Lamella.Web;

/// <summary>Adds sign-in, accounts and tokens to a console.</summary>
internal static class AccountRoutes
{
    /// <summary>Maximum number of attempts to sign in, in a minute from one address.</summary>
    internal const int MaxAttempts = 30;

    private const string Attempts = "attempts";

    /// <summary>Maps the page of tokens, and returns the group of routes that accept them.</summary>
    /// <param name="prefix">The path of the API.</param>
    public static RouteGroupBuilder MapApi(this IEndpointRouteBuilder routes, ConsoleKind kind, string prefix)
    {
        routes.MapPage<TokensPage>("/tokens").Allow(kind.Everyone);
        routes.MapAct<TokensPage>("/tokens", "Create token {name}", async act =>
        {
            var days = act.Parse<int>("days", "a number of days") ?? 0;
            var token = await Accounts(act).CreateTokenAsync(act.Call.GetAccount(), act["name"], days);
            return new Done("/tokens", "Copy your token now; it is shown once.") { Secret = token };
        }).Allow(kind.Everyone).RequireSignature();
        routes.MapAct<TokensPage>("/tokens/deletion", "Delete token {token}", async act =>
        {
            await Accounts(act).DeleteTokenAsync(act.Call.GetAccount(), act["token"]);
            return new Done("/tokens", "The token is deleted.");
        }).Allow(kind.Everyone);
        return routes.MapGroup(prefix).WithMetadata(new TokenAuthentication.Required());
    }

    internal static IServiceCollection AddAccounts(this IServiceCollection services, ConsoleOptions options, ConsoleKind kind)
    {
        services.AddSingleton<PeopleFile>().AddSingleton<SignInLinks>().AddSingleton<AccountManager>().AddScoped<SignIns>()
            .AddSingleton<PendingSignatures>().AddSingleton<RefusedSignIns>();
        services.AddIdentityCore<Person>(identity =>
        {
            identity.Password = new PasswordOptions
            {
                RequiredLength = SignIns.MinPasswordLength,
                RequiredUniqueChars = 5,
                RequireDigit = false,
                RequireLowercase = false,
                RequireUppercase = false,
                RequireNonAlphanumeric = false,
            };
            (identity.Lockout.MaxFailedAccessAttempts, identity.Lockout.DefaultLockoutTimeSpan) = (5, TimeSpan.FromMinutes(15));
        }).AddUserStore<PersonStore>().AddTokenProvider<AuthenticatorTokenProvider<Person>>(TokenOptions.DefaultAuthenticatorProvider);
        services.Configure<RateLimiterOptions>(limits => limits.AddPolicy(Attempts, call => WebProgram.PerMinute(call, MaxAttempts)));
        services.Configure<CookieAuthenticationOptions>(CookieAuthenticationDefaults.AuthenticationScheme, cookies =>
            (cookies.Events.OnValidatePrincipal, cookies.Events.OnRedirectToLogin) = (RenewAsync, AskToSignInAsync));
        services.AddAuthentication().AddScheme<AuthenticationSchemeOptions, TokenAuthentication>(TokenAuthentication.Name, null);
        if (options.Provider is { } file)
            ProviderSettings.Read(file, kind).AddTo(services, options.Address);
        return services;
    }

    internal static void MapAccounts(this IEndpointRouteBuilder routes, ConsoleKind kind)
    {
        var open = routes.MapGroup("").AllowAnonymous();
        open.MapPage<SignInPage>("/sign-in");
        open.MapPage<WelcomePage>(SignInLinks.Route);
        open.MapGet(ProviderSettings.Route, AskProviderAsync).RequireRateLimiting(Attempts);
        open.MapAct<SignInPage>("/sign-in", "Sign in as {account}", async act =>
            Enter(act, await SignInsOf(act).ByPasswordAsync(act["account"], act.GetText("password"),
                act["code"]))).RequireRateLimiting(Attempts);
        open.MapAct<WelcomePage>(SignInLinks.Route, "Sign in by a link", async act => Enter(act,
            await SignInsOf(act).ByLinkAsync(act["link"], (act["account"], act["name"]), act.GetText("password"), act["code"])))
            .RequireRateLimiting(Attempts);
        routes.MapAct<SignInPage>("/sign-out", "Sign out", SignOutAsync).Allow(kind.Everyone);
        routes.MapPage<SignaturePage>(PendingSignatures.Route).Allow(kind.Everyone);

        var managers = routes.MapGroup("").Allow(kind.Manager);
        managers.MapPage<PeoplePage>("/people");
        managers.MapAct<PeoplePage>("/people", "Add account {account}", async act =>
            ShowLink(act, await Accounts(act).AddAsync(act["account"], act["name"], act.GetAll("roles")))).RequireSignature();
        managers.MapAct<PeoplePage>("/people/link", "Reset account {account}", async act =>
            ShowLink(act, await Accounts(act).ResetAsync(act["account"], act.Call.GetAccount()))).RequireSignature();
        managers.MapAct<PeoplePage>("/people/roles", "Change account {account}", async act =>
        {
            var person = await Accounts(act).UpdateAsync(act["account"], act.GetAll("roles"), act["disabled"] != "", act.Call.GetAccount());
            return new Done("/people", $"{person.Name} is now {(person.IsDisabled ? "disabled" : string.Join(", ", person.Roles))}.");
        });
    }

    private static AccountManager Accounts(Act act) => act.Call.RequestServices.GetRequiredService<AccountManager>();

    private static SignIns SignInsOf(Act act) => act.Call.RequestServices.GetRequiredService<SignIns>();

    private static Done Enter(Act act, Person person) => Done.Enter(person, RequireLocal(act["next"]));

    private static Done ShowLink(Act act, Uri link) =>
        new("/people", $"The link for {act["account"]} is ready. Send it like a password: it works once, for {SignInLinks.Hours} hours.")
        {
            Secret = $"{link}",
        };

    /// <summary>Gets an address if it is one of this console, and otherwise that of the first page.</summary>
    private static string RequireLocal(string address) =>
        RedirectHttpResult.IsLocalUrl(address) && address[0] == '/' && Ascii.IsValid(address) ? address : "/";

    /// <summary>Ends a session whose account has changed its stamp, and gives any other the account's current roles.</summary>
    private static Task RenewAsync(CookieValidatePrincipalContext context)
    {
        var account = context.Principal!.FindFirstValue(ClaimTypes.NameIdentifier) ?? "";
        if (context.HttpContext.RequestServices.GetRequiredService<PeopleFile>().Find(account) is { IsDisabled: false } person
            && context.Principal!.HasClaim(nameof(Person.Stamp), person.Stamp))
            context.ReplacePrincipal(person.ToPrincipal());
        else
            context.RejectPrincipal();
        return Task.CompletedTask;
    }

    private static Task AskToSignInAsync(RedirectContext<CookieAuthenticationOptions> context)
    {
        if (!HttpMethods.IsGet(context.Request.Method))
            return Problems.ShowAsync(context.HttpContext, 401, Problems.SignedOut);
        context.Response.Redirect($"/sign-in?next={Uri.EscapeDataString(context.Request.Path + context.Request.QueryString)}");
        return Task.CompletedTask;
    }

    private static Task AskProviderAsync(HttpContext call) =>
        call.RequestServices.GetService<ProviderFlow>()?.StartAsync(call, RequireLocal(call.GetValue("next")))
        ?? throw Problems.CreateNotFound();

    private static async Task<Done> SignOutAsync(Act act)
    {
        var (account, done) = (act.Call.GetAccount(), new Done("/sign-in", "You are signed out."));
        await Accounts(act).SignOutAsync(account);
        if (!Person.IsExternalAccount(account) || act.Call.RequestServices.GetService<ProviderSessions>() is not { } provider)
            return done;
        return await provider.FindEndAsync(act.Call) is { } end ? done with { ProviderAddress = end }
            : done with { Message = "You are signed out here, but still signed in at your organisation. Close the browser to end that." };
    }
}
