using System.Security.Claims;

namespace Lamella.Web;

/// <summary>Tells who makes a request, and reads what it names.</summary>
internal static class Visit
{
    /// <summary>Gets the signed-in account; empty for none.</summary>
    public static string GetAccount(this HttpContext call) => call.User.FindFirstValue(ClaimTypes.NameIdentifier) ?? "";

    /// <summary>Gets the signed-in person's name, with which they sign.</summary>
    public static string GetName(this HttpContext call) => call.User.FindFirstValue(ClaimTypes.Name) ?? "";

    /// <summary>Gets a client of the coordinator or site that acts for the signed-in account.</summary>
    public static LocalClient GetClient(this HttpContext call) =>
        call.RequestServices.GetRequiredService<LocalClient>().For(Uri.EscapeDataString(call.GetAccount()).Replace("%40", "@"));

    /// <summary>Gets a value of the route, or else of the query; empty if it is missing.</summary>
    public static string GetValue(this HttpContext call, string name) =>
        call.GetRouteValue(name) as string ?? call.Request.Query[name].FirstOrDefault()?.Trim() ?? "";

    /// <summary>Gets whether the signed-in person may open a page.</summary>
    /// <param name="route">The route as it was mapped.</param>
    public static bool CanOpen(this HttpContext call, string route) => RouteAccess.IsAllowed(call, HttpMethods.Get, route);

    /// <summary>Gets whether the signed-in person may send a form.</summary>
    /// <param name="route">The route as it was mapped.</param>
    public static bool CanSend(this HttpContext call, string route) => RouteAccess.IsAllowed(call, HttpMethods.Post, route);

    /// <summary>Creates the identity of a session or token.</summary>
    /// <param name="more">Further claims.</param>
    public static ClaimsPrincipal CreatePrincipal(string account, string name, IEnumerable<string> roles, params IEnumerable<Claim> more) =>
        new(new ClaimsIdentity([new(ClaimTypes.NameIdentifier, account), new(ClaimTypes.Name, name),
            .. roles.Select(role => new Claim(ClaimTypes.Role, role)), .. more], "lamella"));
}
