using System.IO.Compression;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using static Lamella.Evidence.Html;

namespace Lamella.Cli;

/// <summary>Lets a researcher choose patients of a study's hospitals and cohorts, and packs their heatmaps for QuPath.</summary>
internal sealed class QuPathDownloads(ServedProject served)
{
    public const string Page = "qupath", Title = "Download for QuPath";

    private const string FileName = "qupath.zip";

    private readonly Preparations<string> packed = new(maxCount: 3, discard: DurableFile.Delete);

    public void Map(RouteGroupBuilder pages)
    {
        pages.MapGet($"/{Page}", (HttpContext call) => Build(served.FindStudy(call)));
        pages.MapPost($"/{Page}/{{id:guid}}", (HttpContext call, Guid id, Choice choice) =>
        {
            var study = served.FindStudy(call);
            var packing = packed.Get($"{id}", progress => PackAsync(Select(study, choice), id, progress));
            return ViewerRoutes.AnswerAsync(packing, _ => Results.Json($"{Page}/{id}/{FileName}"));
        });
        pages.MapGet($"/{Page}/{{id:guid}}/{FileName}", (Guid id) =>
            File.Exists(FileOf(id)) ? Results.File(FileOf(id), "application/zip", FileName) : throw Problems.CreateNotFound());
    }

    private static TablePage Build(PilotStudy study)
    {
        var groups = ListGroups(study);
        if (groups.Count == 0)
            throw Problems.CreateNotFound();

        var ticks = groups.Select(group => PageForms.Tick("groups[]", $"{group.Viewed}", isChecked: true, group.Describe()));
        var ids = PageForms.Field("ids", "Only these patients", El("textarea", At("name", "ids"), At("rows", 4), ""),
            $"Write one id on each line, such as {groups[0].Ids[0]}. Leave this empty for all patients.");
        return new TablePage(Title, El(
            "main",
            El("p", Class("kicker"), study.Protocol.Title),
            El("h1", Title),
            El("p", Class("lead"), "The download has a heatmap for each slide, and a script that shows them in QuPath."),
            El("section", Class("card"), PageForms.Form($"{Page}/{{id}}", "Drawing heatmaps", El("button", Class("main"), "Download"),
                El("fieldset", El("legend", "Hospitals and cohorts"), ticks), ids)),
            PageForms.Includes));
    }

    private static List<Group> ListGroups(PilotStudy study)
    {
        var groups = new List<Group>();
        void Add(ExplainedResults results, SiteId? cohort)
        {
            foreach (var own in SimulatedRosters.ListPatients(results.Results).GroupBy(patient => patient.Site).OrderBy(own => own.Key))
            {
                var hospital = study.Hospitals.Count == 1 ? "Your study" : null;
                var name = cohort is null ? hospital ?? CasePage.NameOf(study.Protocol, own.Key) : $"Cohort {own.Key}";
                groups.Add(new Group(new ViewedPatients(own.Key, cohort), name, results, [.. own.Select(patient => patient.Id)]));
            }
        }

        if (study.HasHeatmaps)
            Add(study.Explained, cohort: null);
        foreach (var cohort in study.ListCohorts().Where(cohort => cohort.HasHeatmaps))
            Add(cohort.Explained, cohort.Name);
        return groups;
    }

    /// <exception cref="LamellaException">The choice has nobody, or an unknown id.</exception>
    private static List<Group> Select(PilotStudy study, Choice choice)
    {
        var groups = ListGroups(study).FindAll(group => choice.Groups?.Contains($"{group.Viewed}") is true);
        if (groups.Count == 0)
            throw new LamellaException(ErrorCodes.UsageWrong, "No patient is chosen.", "Tick a hospital or a cohort.");

        var wanted = (choice.Ids ?? "").Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        if (wanted.Length == 0)
            return groups;
        if (wanted.Except(groups.SelectMany(group => group.Ids), StringComparer.OrdinalIgnoreCase).FirstOrDefault() is { } unknown)
        {
            throw new LamellaException(ErrorCodes.UsageWrong, $"The ticked hospitals and cohorts have no patient '{unknown}'.",
                "Correct that id, and write one on each line.");
        }

        var narrowed = groups.Select(group => group with { Ids = [.. group.Ids.Intersect(wanted, StringComparer.OrdinalIgnoreCase)] });
        return [.. narrowed.Where(group => !group.Ids.IsEmpty)];
    }

    private string FileOf(Guid id) => Path.Combine(served.Project.Pages, Page, $"{id}.zip");

    /// <returns>The archive's file.</returns>
    private async Task<string> PackAsync(List<Group> groups, Guid id, Action<JobProgress> progress)
    {
        var scratch = Path.ChangeExtension(FileOf(id), extension: null);
        var workers = ConfinedWorker.CreateJobs(served.IsUnconfined);
        var count = groups.Sum(group => group.Ids.Length);
        var done = 0;
        var entries = new Dictionary<string, string>();
        void Report(JobProgress ofGroup) => progress(new JobProgress(done + ofGroup.Done, count));

        try
        {
            progress(new JobProgress(done, count));
            foreach (var (place, group) in groups.Index())
            {
                var job = group.Results.CreateQuPathJob(group.Viewed.Site, group.Ids, Path.Combine(scratch, $"{place}"));
                DurableFile.CreateFolder(job.Output);
                await workers.AskAsync(job, result => result.Applied, Report, served.Stop);
                done += group.Ids.Length;

                // A cohort's slides may have the names of the study's.
                var maps = Path.Combine(job.Output, CaseBookFiles.QuPath);
                var folder = group.Viewed.Cohort is { } cohort ? $"{CaseBookFiles.QuPath}-{cohort}" : CaseBookFiles.QuPath;
                foreach (var file in Directory.GetFiles(maps, "*", SearchOption.AllDirectories))
                    entries[$"{folder}/{DraftTables.Relative(maps, file)}"] = file;
            }

            DurableFile.Replace(FileOf(id), stream => Zip(stream, entries));
            return FileOf(id);
        }
        finally
        {
            DurableFile.Delete(scratch);
        }
    }

    private static void Zip(Stream stream, Dictionary<string, string> entries)
    {
        using var archive = new ZipArchive(stream, ZipArchiveMode.Create, leaveOpen: true);
        foreach (var (name, file) in entries)
            archive.CreateEntryFromFile(file, name, CompressionLevel.Fastest);
    }

    /// <param name="Groups">The ticked hospitals and cohorts; null for none.</param>
    /// <param name="Ids">One id on each line; null for all patients.</param>
    private sealed record Choice(string? Ids = null, List<string>? Groups = null);

    private sealed record Group(ViewedPatients Viewed, string Name, ExplainedResults Results, ImmutableArray<string> Ids)
    {
        public string Describe() => $"{Name}: {Readable.Counted(Ids.Length, "patient")}";
    }
}
