using System.Security.Claims;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.Extensions.Logging;

namespace Lamella.Web;

/// <summary>Configures single sign-on by OpenID Connect, with the authorization code flow and PKCE.</summary>
/// <param name="Authority">The provider's issuer.</param>
/// <param name="Roles">For each role, the values of <see cref="GroupsClaim"/> that give it.</param>
internal sealed record ProviderSettings(Uri Authority, string ClientId, string ClientSecret, Dictionary<string, string[]> Roles)
{
    public const string Scheme = "provider", Route = "/sign-in/provider";

    private static readonly JsonSerializerOptions Json = new(JsonSerializerOptions.Web)
    {
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        RespectRequiredConstructorParameters = true,
        RespectNullableAnnotations = true,
    };

    /// <summary>Gets the claim with a person's groups.</summary>
    public string GroupsClaim { get; init; } = "groups";

    /// <summary>Gets the scopes to ask for beside <c>openid</c> and <c>profile</c>.</summary>
    public string[] Scopes { get; init; } = [];

    /// <exception cref="LamellaException">The file is missing or invalid.</exception>
    public static ProviderSettings Read(string file, ConsoleKind kind)
    {
        const string Remedy = "Write authority, clientId, clientSecret and roles as in docs/consoles.md.";
        var settings = JsonFile.Read<ProviderSettings>(file, Json, Remedy)
            ?? throw new LamellaException(ErrorCodes.FileMissing, $"File not found: '{file}'.", "Check the path of --oidc.");
        if (settings.Authority is not ({ IsAbsoluteUri: true } and ({ Scheme: "https" } or { Scheme: "http", IsLoopback: true })))
            throw new LamellaException(ErrorCodes.UsageWrong, $"The authority in '{file}' is not an https:// address.", Remedy);
        return settings.Roles.Keys.Except(kind.Everyone).FirstOrDefault() is not { } unknown ? settings
            : throw new LamellaException(ErrorCodes.UsageWrong, $"'{file}' names the role '{unknown}'.",
                $"Use: {string.Join(", ", kind.Everyone)}.");
    }

    public void Configure(OpenIdConnectOptions options)
    {
        (options.Authority, options.ClientId, options.ClientSecret) = (Authority.OriginalString, ClientId, ClientSecret);
        (options.ResponseType, options.ResponseMode, options.CallbackPath) = ("code", "query", Route + "/return");
        (options.SignedOutCallbackPath, options.RemoteSignOutPath) = (default, default);
        (options.RequireHttpsMetadata, options.MapInboundClaims, options.GetClaimsFromUserInfoEndpoint) =
            (!Authority.IsLoopback, false, true);
        options.ClaimActions.MapJsonKey(GroupsClaim, GroupsClaim);
        Array.ForEach(Scopes, options.Scope.Add);
        foreach (var cookie in new[] { options.NonceCookie, options.CorrelationCookie })
            (cookie.SameSite, cookie.SecurePolicy) = (SameSiteMode.Lax, CookieSecurePolicy.SameAsRequest);
        options.Events.OnTicketReceived = AcceptAsync;
        options.Events.OnRemoteFailure = context => throw CreateFailure(context.HttpContext, context.Failure);
    }

    /// <summary>Logs why single sign-on has failed, and creates the error for the person.</summary>
    public static LamellaException CreateFailure(HttpContext call, Exception? why)
    {
        call.RequestServices.GetRequiredService<ILogger<ProviderSettings>>().ProviderFailed(why?.Message);
        return new LamellaException(ErrorCodes.SignInRefused, "Single sign-on has failed.", "Try again. The console's log has the reason.");
    }

    private async Task AcceptAsync(TicketReceivedContext context)
    {
        var (claims, services) = (context.Principal!, context.HttpContext.RequestServices);
        var (subject, groups) = (claims.FindFirstValue("sub")!, claims.FindAll(GroupsClaim).Select(claim => claim.Value).ToList());
        var name = EventDescriber.Plain(claims.FindFirstValue("name") ?? claims.FindFirstValue("preferred_username") ?? subject);
        ImmutableArray<string> roles = [.. Roles.Where(role => role.Value.Intersect(groups).Any()).Select(role => role.Key)];
        var done = await services.GetRequiredService<ActLog>().RecordAsync(context.HttpContext,
            $"Sign in as {Person.ExternalPrefix}{new LogText(subject)}",
            async () => Done.Enter(await services.GetRequiredService<SignIns>().ByProviderAsync(subject, name, roles), "/"),
            done => done.Message);
        (context.Principal, context.Properties) = (done.Entered!.ToPrincipal(), new AuthenticationProperties());
    }
}
