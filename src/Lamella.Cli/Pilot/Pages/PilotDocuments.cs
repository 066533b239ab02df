using System.IO.Compression;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Lamella.Cli;

/// <summary>Serves the reports of a pilot's project, and the files that its first page offers.</summary>
internal sealed class PilotDocuments(PilotStudy pilot, CancellationToken stop)
{
    public const string Model = "model.zip", QuPath = "qupath.zip";

    private static readonly SemaphoreSlim Writing = new(1);

    /// <summary>Gets the address of the report in a row of the <see cref="StudyTable"/>.</summary>
    public static string ReportOfRow(int row) => $"project/{row}/{ReportWriter.FileName}";

    public static string ReportOfCohort(SiteId cohort) => $"cohorts/{cohort}/{ReportWriter.FileName}";

    public void Map(RouteGroupBuilder pages)
    {
        MapReports(pages, _ => pilot.Folder.Results);
        MapReports(pages.MapGroup("/project/{row:int}"), FindRow);
        MapReports(pages.MapGroup("/cohorts/{cohort}"), FindCohort);
        pages.MapGet($"/{Model}", () => Zip(ResultsPassport.Find(pilot.Folder.Results), Model));
        pages.MapGet($"/{QuPath}", ZipQuPathAsync);
    }

    /// <summary>Maps a report, and those of single models to which it links.</summary>
    private static void MapReports(RouteGroupBuilder pages, Func<HttpContext, string> findResults)
    {
        pages.MapGet($"/{ReportWriter.FileName}", (HttpContext call) => Show(call, findResults(call)));
        pages.MapGet($"/{StudyFiles.ByModelName}/{{model}}/{ReportWriter.FileName}", (HttpContext call, string model) =>
        {
            var results = findResults(call);
            if (ResultsProtocol.Read(results).Models?.Any(known => known.Name == model) is not true)
                throw Problems.CreateNotFound();
            return Show(call, Path.Combine(results, StudyFiles.ByModelName, model));
        });
    }

    private static DocumentResult Show(HttpContext call, string results) =>
        DocumentResult.Read(Path.Combine(results, ReportWriter.FileName), call.GetHome());

    private static IResult Zip(string folder, string name)
    {
        var archive = new MemoryStream();
        ZipFile.CreateFromDirectory(folder, archive, CompressionLevel.Fastest, includeBaseDirectory: true);
        archive.Position = 0;
        return Results.File(archive, "application/zip", name);
    }

    private string FindRow(HttpContext call)
    {
        var studies = PilotProject.Of(pilot.Folder).ListRun();
        return studies.ElementAtOrDefault(int.Parse(call.GetValue("row")))?.Results ?? throw Problems.CreateNotFound();
    }

    private string FindCohort(HttpContext call) =>
        pilot.ListCohorts().Find(cohort => cohort.Name.Value == call.GetValue("cohort"))?.Results ?? throw Problems.CreateNotFound();

    /// <summary>The files are written with the page of heatmaps, once for all requests.</summary>
    private async Task<IResult> ZipQuPathAsync()
    {
        if (!pilot.HasHeatmaps)
            throw Problems.CreateNotFound();

        await Writing.WaitAsync(stop);
        try
        {
            await pilot.Explained.WriteAsync(pilot.Hospitals[0], pilot.Folder.Heatmaps, pilot.IsUnconfined, stop);
        }
        finally
        {
            Writing.Release();
        }

        var folder = Path.Combine(pilot.Folder.Heatmaps, CaseBookFiles.QuPath);
        return Directory.Exists(folder) ? Zip(folder, QuPath) : throw Problems.CreateNotFound();
    }
}
