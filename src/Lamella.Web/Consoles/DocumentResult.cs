using System.Xml.Linq;

namespace Lamella.Web;

/// <summary>
/// Serves a report, dossier or model card under the strict content policy. Its style attributes become rules of its one style block, which
/// the policy names by its hash.
/// </summary>
/// <param name="page">The document; this changes it.</param>
/// <param name="back">The address of the page to return to.</param>
internal sealed class DocumentResult(XElement page, string back) : IResult
{
    /// <summary>Gets what the link calls the page to return to.</summary>
    public string BackTo { get; init; } = "the study";

    /// <summary>Reads a document that this program has written.</summary>
    public static DocumentResult Read(string file, string back) => new(Html.Read(File.OpenRead(file)), back);

    public async Task ExecuteAsync(HttpContext httpContext)
    {
        var style = page.Element("head")!.Element("style")!;
        var styled = page.Descendants().Attributes("style").GroupBy(attribute => attribute.Value).ToList();
        foreach (var (number, same) in styled.Index())
        {
            style.Value += $"[data-style='{number}']{{{same.Key.Replace(";", "!important;")}!important}}";
            foreach (var attribute in same)
            {
                attribute.Parent!.SetAttributeValue("data-style", number);
                attribute.Remove();
            }
        }

        style.AddAfterSelf(Html.El("link", Html.At("rel", "icon"), Html.At("href", "/assets/icon.svg")));
        style.AddAfterSelf(SessionWatch.CreateScript(httpContext));
        style.Value += "@media print{.back{display:none}}";
        page.Element("body")!.Element("header")?.AddFirst(
            Html.El("p", Html.Class("back small"), Html.El("a", Html.At("href", back), $"\u2190 Back to {BackTo}")));
        using var bytes = new MemoryStream();
        Html.Write(bytes, page);
        SecurityHeaders.SetPolicy(httpContext.Response, style.Value);
        await Results.Bytes(bytes.ToArray(), "text/html; charset=utf-8").ExecuteAsync(httpContext);
    }
}
