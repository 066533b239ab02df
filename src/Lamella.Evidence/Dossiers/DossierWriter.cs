using System.Text.Encodings.Web;

namespace Lamella.Evidence;

/// <summary>Writes a study's dossier as a page to print and sign and as JSON (docs/guides/steward/dossier.md).</summary>
internal static class DossierWriter
{
    public const string PageName = "dossier.html";

    /// <summary>Name of the JSON document.</summary>
    public const string DocumentName = "dossier.json";

    private static readonly JsonSerializerOptions Json = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>Builds the page without writing a file.</summary>
    public static XElement BuildPage(DossierSubject subject) => DossierPage.Of(DossierBuilder.Make(subject));

    /// <summary>Writes both files atomically, replacing existing ones.</summary>
    /// <param name="subject">What the dossier describes.</param>
    /// <param name="folder">The output folder; created if missing.</param>
    /// <returns>Paths of page and document.</returns>
    public static (string Page, string Document) Write(DossierSubject subject, string folder)
    {
        var dossier = DossierBuilder.Make(subject);
        string page = Path.Combine(folder, PageName), document = Path.Combine(folder, DocumentName);
        DurableFile.Replace(document, stream => JsonSerializer.Serialize(stream, dossier, Json));
        DurableFile.Replace(page, stream => Html.Write(stream, DossierPage.Of(dossier)));
        return (page, document);
    }
}
