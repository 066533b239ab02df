using System.Xml.Linq;
using static Lamella.Evidence.Html;

namespace Lamella.Viewer;

/// <summary>Frames a page that the viewer writes itself.</summary>
internal sealed class TablePage(string title, XElement main) : IResult
{
    public Task ExecuteAsync(HttpContext httpContext)
    {
        var head = Head(title);
        head.Element("style")!.ReplaceWith(
            Link("icon", "icon.svg"), Link("stylesheet", StyleSheet.Name), Link("stylesheet", "console.css"));
        head.Add(SessionWatch.CreateScript(httpContext));
        var home = El("a", At("href", httpContext.GetHome()), httpContext.GetSource().HomeName);
        var bar = El("div", Class("bar"), El("span", Class("brand"), El("b", "Lamella"), El("span", "Viewer")), home);
        using var page = new MemoryStream();
        Html.Write(page, El("html", At("lang", "en"), head, El("body", El("header", Class("top"), bar), main)));
        return Results.Bytes(page.ToArray(), "text/html; charset=utf-8").ExecuteAsync(httpContext);

        static XElement Link(string kind, string name) => El("link", At("rel", kind), At("href", $"/assets/{name}"));
    }
}
