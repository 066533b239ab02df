using System.IO.Compression;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Lamella.Cli;

/// <summary>Serves the reports of a study, of its cohorts and of its replaced results, and its model.</summary>
internal sealed class PilotDocuments(ServedProject served)
{
    public const string Model = "model.zip", Given = "give-away.zip";

    public static string ReportOfEarlier(string results) => $"earlier/{NameEarlier(results)}/{ReportWriter.FileName}";

    public static string ReportOfCohort(SiteId cohort) => $"cohorts/{cohort}/{ReportWriter.FileName}";

    public void Map(RouteGroupBuilder pages)
    {
        MapReports(pages, call => served.FindStudy(call).Folder.Results);
        MapReports(pages.MapGroup("/earlier/{number}"), FindEarlier);
        MapReports(pages.MapGroup("/cohorts/{cohort}"), FindCohort);
        pages.MapGet($"/{Model}", (HttpContext call) => Zip(ResultsPassport.Find(served.FindStudy(call).Folder.Results), Model));
        pages.MapGet($"/{Given}", (HttpContext call) =>
        {
            var giving = new GiveAway(served.FindStudy(call));
            return giving.Find() is null ? throw Problems.CreateNotFound() : Zip(giving.Folder, Given);
        });
    }

    private static string NameEarlier(string results) => Path.GetFileName(Path.GetDirectoryName(results))!;

    /// <summary>Maps a report, and those of single models to which it links.</summary>
    private static void MapReports(RouteGroupBuilder pages, Func<HttpContext, string> findResults)
    {
        foreach (var name in new[] { ReportWriter.FileName, FileAudiences.MembersReport })
        {
            pages.MapGet($"/{name}", (HttpContext call) => Show(call, Path.Combine(findResults(call), name)));
            pages.MapGet($"/{StudyFiles.ByModelName}/{{model}}/{name}", (HttpContext call, string model) =>
            {
                var results = findResults(call);
                if (ResultsProtocol.Read(results).Models?.Any(known => known.Name == model) is not true)
                    throw Problems.CreateNotFound();
                return Show(call, Path.Combine(results, StudyFiles.ByModelName, model, name));
            });
        }
    }

    private static DocumentResult Show(HttpContext call, string report) =>
        File.Exists(report) ? DocumentResult.Read(report, call.GetHome()) : throw Problems.CreateNotFound();

    private static IResult Zip(string passport, string name)
    {
        var archive = new MemoryStream();
        ZipFile.CreateFromDirectory(passport, archive, CompressionLevel.Fastest, includeBaseDirectory: true);
        archive.Position = 0;
        return Results.File(archive, "application/zip", name);
    }

    private string FindEarlier(HttpContext call) =>
        served.FindFolder(call).ListRun().Find(results => NameEarlier(results) == call.GetValue("number"))
            ?? throw Problems.CreateNotFound();

    private string FindCohort(HttpContext call) =>
        served.FindStudy(call).FindCohort(call.GetValue("cohort"))?.Results ?? throw Problems.CreateNotFound();
}
