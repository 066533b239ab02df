using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;

namespace Lamella.Cli;

/// <summary>Applies a study's primary model to the slides that its page uploads or names.</summary>
internal sealed class PilotPredictions(ServedProject served)
{
    private const string UploadsName = "slides";

    private readonly Preparations<string> running = new(maxCount: 100);

    public void Map(RouteGroupBuilder pages)
    {
        pages.MapGet("/predict", (HttpContext call, string? cohort) => new PilotPredictPage(served.FindStudy(call), cohort).Build());
        pages.MapPut("/predictions/{id:guid}/files/{name}", (HttpContext call, Guid id, string name) =>
            ReceiveAsync(PilotPrediction.PlaceOf(served.FindFolder(call), id), name, call.Request.Body))
            .WithMetadata(new DisableRequestSizeLimitAttribute());
        pages.MapPost("/predictions/{id:guid}", (HttpContext call, Guid id, PredictionForm form, CaseLists lists) =>
        {
            var study = served.FindStudy(call);
            var predicting = running.Get($"{id}", progress => PredictAsync(study, id, form, lists, progress));
            return ViewerRoutes.AnswerAsync(predicting, page => Results.Json(page));
        });
    }

    /// <summary>The page has neither options nor a map, so a remedy that names one becomes a change of the table or the files.</summary>
    private static string AdviseOnPage(LamellaException fault)
    {
        if (fault.Step?.OnPage is { } own)
            return own;
        if (!fault.Remedy.Contains("--", StringComparison.Ordinal) && !fault.Remedy.Contains(" map", StringComparison.Ordinal))
            return fault.Remedy;

        return "Write the table as in the study: with the same columns, codes and units, and an empty cell for an unknown value. "
            + "Name each file after its patient, or add a column with each slide's file name.";
    }

    /// <summary>Stores one file of a patient's slides.</summary>
    /// <exception cref="LamellaException">Its name is invalid.</exception>
    private async Task ReceiveAsync(string place, string name, Stream content)
    {
        if (name != Path.GetFileName(name) || name.StartsWith('.'))
            throw new LamellaException(ErrorCodes.UsageWrong, "The file's name is invalid.", "Rename the file.");

        var folder = Path.Combine(place, UploadsName);
        DurableFile.CreateFolder(folder);
        try
        {
            await using var file = File.Create(Path.Combine(folder, name));
            await content.CopyToAsync(file, served.Stop);
        }
        catch (Exception fault) when (fault is IOException or OperationCanceledException)
        {
            DurableFile.Delete(place);
            throw;
        }
    }

    /// <returns>The address of the results.</returns>
    private async Task<string> PredictAsync(PilotStudy study, Guid id, PredictionForm form, CaseLists lists, Action<JobProgress> progress)
    {
        var place = PilotPrediction.PlaceOf(study.Folder, id);
        try
        {
            DurableFile.CreateFolder(place);
            var prediction = new PilotPrediction(id, form.Patient ?? form.Slides ?? "", await CreateJobAsync(study, place, form, progress))
            {
                Time = TimeProvider.System.GetLocalNow(),
                Entered = [.. form.Describe(study.Primary.Inputs.Clinical)],
            };
            await lists.ReadPredictionsAsync(new ViewerWork($"{id}", prediction.Job, served.IsUnconfined));
            prediction.Save();
            return prediction.GetPage();
        }
        catch (LamellaException fault)
        {
            // The copy of a slide is large, and the page sends it again.
            DurableFile.Delete(place);
            throw new LamellaException(fault.Code, fault.Fault, AdviseOnPage(fault), fault);
        }
    }

    private async Task<ViewerJob> CreateJobAsync(PilotStudy study, string place, PredictionForm form, Action<JobProgress> progress)
    {
        var cohort = study.FindCohort(form.Cohort);
        var adjustment = cohort?.ReadAdjustment();
        if (form.Cohort is not null && adjustment is null)
            throw new LamellaException(ErrorCodes.UsageWrong, $"The risks are no longer adjusted to '{form.Cohort}'.", "Reload the page.");

        var files = form.Patient is null ? new NewPatientFiles(form.Slides, form.Table) : WriteTable(study, place, form);
        var passport = ResultsPassport.Find(study.Folder.Results);
        var nobody = new PilotTerminal(input: null, TextWriter.Null, served.Stop);
        var workers = ConfinedWorker.CreateJobs(served.IsUnconfined);
        var mapper = new NewPatientMapper(cohort?.FullName ?? study.Folder.Results, place, workers, progress)
        {
            IsInStudyTerms = form.Patient is not null,
            Match = form.Patient is null ? new PredictionMatcher(passport, nobody, matches: []).MatchAsync : null,
        };
        var use = new StudyUse(CohortService.JsonOf(study.Protocol), study.Hospitals[0], Secret: null, TriesLeak: false);
        var map = await mapper.MapAsync(files with { MicronsPerPixel = SlideArguments.RequireResolution(form.Mpp) }, served.Stop);
        var job = new ViewerJob
        {
            Study = use with { Model = StudyFiles.ModelOf(study.Folder.Results, study.Protocol) },
            Passport = passport,
            Model = Path.Combine(passport, StartSpec.ModelName),
            Seed = study.Protocol.Seeds[0],
            Map = map with { Confirmed = form.Unlike is null ? [] : [DataChecks.UnlikeSlides] },
            MapFile = NewPatientMapper.MapName,
            Output = place,
            Edition = "1",
            Adjustment = adjustment,
            Tested = TestedSlidesFile.ReadAll(passport),
        };
        return job with { Slides = SlideFolders.Find(job) };
    }

    /// <summary>Writes a row for each uploaded file of one patient.</summary>
    private static NewPatientFiles WriteTable(PilotStudy study, string place, PredictionForm form)
    {
        const string PatientColumn = "new patient", SlideColumn = "uploaded file";

        var uploads = Path.Combine(place, UploadsName);
        var variables = study.Primary.Inputs.Clinical;
        if (!Directory.Exists(uploads) || form.Values.Count != variables.Length)
            throw new LamellaException(ErrorCodes.UsageWrong, "The form is incomplete.", "Reload the page, and choose the slide again.");

        var rows = Directory.GetFiles(uploads).Select(file => Line([form.Patient!, Path.GetFileName(file), .. form.Values]));
        var table = Path.Combine(place, "patient.csv");
        DurableFile.ReplaceText(table, Line([PatientColumn, SlideColumn, .. variables]) + string.Concat(rows));
        return new NewPatientFiles(uploads, table) { PatientColumn = PatientColumn, SlideColumn = SlideColumn };

        static string Line(IEnumerable<string> cells) => string.Join(',', cells.Select(CsvCell.Write)) + "\n";
    }
}

/// <summary>Names one patient, whose slides were uploaded, or the paths of a folder and a table. What a form lacks is null.</summary>
internal sealed record PredictionForm
{
    public string? Patient { get; init; }

    /// <summary>Gets her clinical values, in the order of the model's variables.</summary>
    public IReadOnlyList<string> Values { get; init; } = [];

    public string? Slides { get; init; }

    public string? Table { get; init; }

    public double? Mpp { get; init; }

    /// <summary>Gets the tick by which slides that are unlike the study's get a result too.</summary>
    public string? Unlike { get; init; }

    /// <summary>Gets the cohort to which the risks are adjusted.</summary>
    public string? Cohort { get; init; }

    public IEnumerable<string> Describe(IEnumerable<string> variables)
    {
        foreach (var (variable, value) in variables.Zip(Values))
            yield return $"{variable}: {(value.Length > 0 ? value : "not known")}";
        if (Table is not null)
            yield return $"table: {Table}";
        if (Cohort is not null)
            yield return $"adjusted to: {Cohort}";
    }
}
