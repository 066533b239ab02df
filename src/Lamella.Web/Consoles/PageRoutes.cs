using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Lamella.Web;

/// <summary>Maps pages, their live parts and their forms.</summary>
internal static class PageRoutes
{
    public static RouteHandlerBuilder MapPage<TPage>(this IEndpointRouteBuilder routes, string route)
        where TPage : IComponent => routes.MapGet(route, () => new RazorComponentResult<TPage>());

    /// <summary>Maps the server-sent events of a <see cref="Live"/> part.</summary>
    public static IEndpointConventionBuilder MapLive<TPart>(this IEndpointRouteBuilder routes, string route)
        where TPart : IComponent => routes.MapGet(route, LiveStream.WriteAsync<TPart>);

    /// <summary>
    /// Maps what an <see cref="ActForm"/> sends. The act is recorded before it happens, happens once however often the form is sent, and
    /// continues if the browser leaves. If it is refused, the form's page is shown again with the reason and with what was typed.
    /// </summary>
    /// <param name="what">The act for the log; <c>{name}</c> stands for a value of the route or form.</param>
    public static IEndpointConventionBuilder MapAct<TPage>(this IEndpointRouteBuilder routes, string route, string what,
        Func<Act, Task<Done>> perform)
        where TPage : IComponent => routes.MapPost(route, call => ActAsync<TPage>(call, what, perform)).WithMetadata(FormAddresses.Mark);

    private static async Task ActAsync<TPage>(HttpContext call, string what, Func<Act, Task<Done>> perform)
        where TPage : IComponent
    {
        var services = call.RequestServices;
        var form = call.Request.HasFormContentType ? await call.Request.ReadFormAsync(call.RequestAborted) : FormCollection.Empty;
        if (!await services.GetRequiredService<IAntiforgery>().IsRequestValidAsync(call))
            throw new LamellaException(ErrorCodes.WebRequestRefused, "This form has expired. Nothing was changed.",
                "Go back, and reload the page.");
        var act = new Act(call, form);
        try
        {
            if (await services.GetRequiredService<PendingSignatures>().DeferAsync(act, act.Describe(what)) is { } deferred)
            {
                await ForwardAsync(call, deferred.ProviderAddress);
                return;
            }

            var done = await services.GetRequiredService<IdempotencyStore>().RunAsync(act, () =>
                services.GetRequiredService<ActLog>().RecordAsync(call, act.Describe(what), () => perform(act), done => done.Message));
            if (done.Entered is { } person)
                await call.SignInAsync(person.ToPrincipal());
            services.GetRequiredService<Notices>().Leave(call, done);
            if (done.ProviderAddress is { } provider)
                await ForwardAsync(call, provider);
            else
                (call.Response.StatusCode, call.Response.Headers.Location) = (StatusCodes.Status303SeeOther, done.Next);
        }
        catch (LamellaException e)
        {
            call.Features.Set(new Refusal(act, LocalFault.Of(e)) { Field = e.FindField() });
            await new RazorComponentResult<TPage> { StatusCode = Problems.StatusOf(call.Request, e.Code) }.ExecuteAsync(call);
        }
    }

    private static Task ForwardAsync(HttpContext call, string address) =>
        new RazorComponentResult<ForwardPage>(new { Address = address }).ExecuteAsync(call);
}
