using System.Security.Claims;
using System.Xml.Linq;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using static Lamella.Evidence.Html;

namespace Lamella.Web;

/// <summary>
/// Lets an open page notice that its session has ended. Refusing further requests is not enough, because the page still shows what it
/// has received. Its script, <c>session.js</c>, compares the person for whom it was written with the one who is signed in now.
/// </summary>
internal static class SessionWatch
{
    /// <summary>Maps the route that tells who is signed in. The account is empty for nobody.</summary>
    public static void MapSession(this IEndpointRouteBuilder routes) =>
        routes.MapGet("/session", (HttpContext call) => new SignedInPerson(call.GetAccount(), ListRoles(call))).AllowAnonymous();

    /// <summary>Creates the script for a page's head; null without a session, as for a visitor, a token or a pilot.</summary>
    public static XElement? CreateScript(HttpContext call)
    {
        var ticket = call.Features.Get<IAuthenticateResultFeature>()?.AuthenticateResult?.Ticket;
        if (ticket?.AuthenticationScheme != CookieAuthenticationDefaults.AuthenticationScheme)
            return null;

        var account = At("data-account", call.GetAccount());
        var roles = At("data-roles", string.Join(' ', ListRoles(call)));
        return El("script", At("src", "/assets/session.js"), account, roles, "");
    }

    private static List<string> ListRoles(HttpContext call) => [.. call.User.FindAll(ClaimTypes.Role).Select(claim => claim.Value)];

    private sealed record SignedInPerson(string Account, List<string> Roles);
}
