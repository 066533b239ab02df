using System.Xml.Linq;
using static Lamella.Evidence.Html;

namespace Lamella.Viewer;

/// <summary>Frames a page that the viewer writes itself.</summary>
internal static class TablePage
{
    public static byte[] Write(string title, XElement main)
    {
        var head = Head(title);
        head.Element("style")!.ReplaceWith(
            Link("icon", "icon.svg"), Link("stylesheet", StyleSheet.Name), Link("stylesheet", "console.css"));
        var bar = El("div", Class("bar"), El("span", Class("brand"), El("b", "Lamella"), El("span", "Viewer")),
            El("a", At("href", "/"), "Console"));
        using var page = new MemoryStream();
        Html.Write(page, El("html", At("lang", "en"), head, El("body", El("header", Class("top"), bar), main)));
        return page.ToArray();

        static XElement Link(string kind, string name) => El("link", At("rel", kind), At("href", $"/assets/{name}"));
    }
}
