using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Lamella.Transport;

/// <summary>
/// Maps routes whose handlers are compiled at their first request. <c>MapGet</c> and <c>MapPost</c> compile all handlers of a host at once,
/// with the JSON of all their types, although most hosts use only a few of them.
/// </summary>
internal static class LazyRoutes
{
    public static IEndpointConventionBuilder OnGet(this IEndpointRouteBuilder routes, string pattern, Delegate handler) =>
        routes.MapGet(pattern, Defer(handler, routes.ServiceProvider));

    public static IEndpointConventionBuilder OnPost(this IEndpointRouteBuilder routes, string pattern, Delegate handler) =>
        routes.MapPost(pattern, Defer(handler, routes.ServiceProvider));

    private static RequestDelegate Defer(Delegate handler, IServiceProvider services)
    {
        // Two first requests may both compile it, which does no harm.
        RequestDelegate? compiled = null;
        return call =>
        {
            compiled ??= Compile(handler, services, (RouteEndpoint)call.GetEndpoint()!);
            return compiled(call);
        };
    }

    private static RequestDelegate Compile(Delegate handler, IServiceProvider services, RouteEndpoint route)
    {
        var options = new RequestDelegateFactoryOptions
        {
            ServiceProvider = services,
            RouteParameterNames = route.RoutePattern.Parameters.Select(parameter => parameter.Name),
            ThrowOnBadRequest = services.GetRequiredService<IOptions<RouteHandlerOptions>>().Value.ThrowOnBadRequest,
        };
        return RequestDelegateFactory.Create(handler, options).RequestDelegate;
    }
}
