using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Lamella.Web;

/// <summary>Accepts a person's token in place of a session. Routes of the API accept nothing else, so they need no antiforgery.</summary>
internal sealed class TokenAuthentication(IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory logger, UrlEncoder encoder,
    PeopleFile people) : AuthenticationHandler<AuthenticationSchemeOptions>(options, logger, encoder)
{
    public const string Name = "Bearer";

    protected override Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        var hash = Request.Headers.Authorization.ToString().Split(' ') is [Name, var secret] ? Secrets.HashOf(secret) : null;
        var person = people.List().FirstOrDefault(p =>
            !p.IsDisabled && p.Tokens.Any(t => t.Sha256 == hash && TimeProvider.GetUtcNow() < t.Expires));
        return Task.FromResult(person is null ? AuthenticateResult.NoResult()
            : AuthenticateResult.Success(new(person.ToPrincipal(), Name)));
    }

    protected override Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        Response.Headers.WWWAuthenticate = Name;
        return Problems.ShowAsync(Context, 401, new(ErrorCodes.SignInRefused, "The token is missing, unknown or expired.",
            $"Create one at {new Uri(Context.RequestServices.GetRequiredService<WebAddress>().Url, "/tokens")}"));
    }

    protected override Task HandleForbiddenAsync(AuthenticationProperties properties) =>
        Problems.ShowAsync(Context, 403, Problems.RoleMissing);

    /// <summary>Marks the routes of the API.</summary>
    internal sealed class Required : AuthorizeAttribute
    {
        public Required() => AuthenticationSchemes = Name;
    }
}
