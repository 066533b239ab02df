using Microsoft.AspNetCore.Routing.Template;

namespace Lamella.Web;

/// <summary>
/// Leads from the address of a form to its page. A browser shows that address after a refusal, so people open it again. A form's route is
/// that of its page, with one more segment.
/// </summary>
internal static class FormAddresses
{
    /// <summary>Gets the metadata of a form's route.</summary>
    public static object Mark { get; } = new();

    /// <summary>Gets the page of the form whose address a request opens; null for any other request.</summary>
    public static string? FindPage(HttpContext call)
    {
        var forms = call.RequestServices.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            .Where(route => route.Metadata.Contains(Mark)).Select(route => new TemplateMatcher(new RouteTemplate(route.RoutePattern), []));
        var path = call.Request.Path.ToUriComponent().TrimEnd('/');
        return HttpMethods.IsGet(call.Request.Method) && forms.Any(form => form.TryMatch(call.Request.Path, []))
            ? path[..Math.Max(1, path.LastIndexOf('/'))] : null;
    }
}
