using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Matching;

namespace Lamella.Transport;

/// <summary>Decides which routes a <see cref="GuestSocket"/> reaches; all others do not exist for it.</summary>
internal static class GuestRoutes
{
    /// <summary>Maps routes that a guest may use, besides the folder's owner.</summary>
    public static RouteGroupBuilder MapForGuest(this IEndpointRouteBuilder routes, string guest) =>
        routes.MapGroup("").WithMetadata(new Admitted(guest));

    private sealed record Admitted(string Guest);

    /// <summary>Is part of routing, so that no host can forget the check.</summary>
    internal sealed class Selector : MatcherPolicy, IEndpointSelectorPolicy
    {
        public override int Order => 0;

        public bool AppliesToEndpoints(IReadOnlyList<Endpoint> endpoints) => true;

        public Task ApplyAsync(HttpContext httpContext, CandidateSet candidates)
        {
            for (var i = 0; httpContext.Features.Get<GuestSocket>() is { } socket && i < candidates.Count; i++)
            {
                if (candidates[i].Endpoint.Metadata.GetMetadata<Admitted>()?.Guest != socket.Guest)
                    candidates.SetValidity(i, false);
            }

            return Task.CompletedTask;
        }
    }
}
