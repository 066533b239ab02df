namespace Lamella.Web;

/// <summary>Names the roles that may use a route. Pages read the same to show only the links and forms that a person can use.</summary>
internal sealed record RouteAccess(IReadOnlyList<string> Roles)
{
    /// <summary>Gets whether the person of a request may use a route.</summary>
    /// <param name="pattern">The route as it was mapped.</param>
    /// <exception cref="ArgumentException">There is no such route.</exception>
    public static bool IsAllowed(HttpContext call, string method, string pattern)
    {
        var route = call.RequestServices.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>().FirstOrDefault(e =>
            e.RoutePattern.RawText == pattern && e.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods.Contains(method) is true)
            ?? throw new ArgumentException($"Unknown route: {method} {pattern}", nameof(pattern));
        return route.Metadata.GetMetadata<RouteAccess>()?.Roles.Any(call.User.IsInRole) ?? true;
    }
}

internal static class RouteAccessExtensions
{
    /// <summary>Opens a route to people with any of some roles.</summary>
    public static TBuilder Allow<TBuilder>(this TBuilder route, params IReadOnlyList<string> roles)
        where TBuilder : IEndpointConventionBuilder =>
        route.RequireAuthorization(policy => policy.RequireRole(roles)).WithMetadata(new RouteAccess(roles));
}
