using System.Text.RegularExpressions;

namespace Lamella.Viewer;

/// <summary>
/// Serves the pages that also open from a folder, with the program's own scripts in place of the one that holds the data.
/// </summary>
internal static partial class ServedPages
{
    /// <summary>The one style block that OpenSeadragon adds to a page.</summary>
    private const string LibraryStyle = "@media (hover: none) {    .openseadragon-canvas:focus {        outline: none !important;    }}";

    public static string Cases { get; } = Read(CasesJob.Page, CaseBookFiles.Index, "served.js", "region-drawing.js", "served-cases.js");

    public static string Review { get; } = Read("review.html", TileReviewFolder.Index, "served.js", "answer-saver.js", "served-review.js");

    public static IResult Show(HttpContext call, string page)
    {
        // OpenSeadragon decodes pictures in a worker that it builds from its own text.
        SecurityHeaders.SetPolicy(call.Response, LibraryStyle, "; worker-src blob:");
        var home = $"<link rel=\"index\" href=\"{call.GetHome()}\" title=\"{call.GetSource().HomeName}\">";
        return Results.Text(page.Replace("</head>", $"{home}\n{SessionWatch.CreateScript(call)}</head>"), "text/html", Encoding.UTF8);
    }

    private static string Read(string name, string data, params string[] scripts)
    {
        using var reader = new StreamReader(typeof(ServedPages).Assembly.GetManifestResourceStream(name)!);
        var page = reader.ReadToEnd().Replace(Script(data), string.Concat(scripts.Select(Script)))
            .Replace("</head>", "<link rel=\"icon\" href=\"icon.svg\">\n</head>");
        return LocalFile().Replace(page, "$1/assets/");

        static string Script(string file) => $"<script src=\"{file}\"></script>";
    }

    [GeneratedRegex("((?:src|href)=\")(?=[a-z.-]+\\.(?:js|css|svg)\")")]
    private static partial Regex LocalFile();
}
