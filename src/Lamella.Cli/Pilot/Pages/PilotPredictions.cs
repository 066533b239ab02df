namespace Lamella.Cli;

/// <summary>Applies a pilot's primary model to the slides that its page uploads or names. Each prediction has a folder.</summary>
internal sealed class PilotPredictions(PilotStudy pilot, CancellationToken stop)
{
    private const string RecordName = "prediction.json", UploadsName = "slides";

    private readonly Preparations<string> running = new(maxCount: 100);

    /// <summary>Lists the finished predictions, the newest first.</summary>
    public List<PilotPrediction> List()
    {
        if (!Directory.Exists(pilot.Folder.Predictions))
            return [];

        var records = Directory.GetDirectories(pilot.Folder.Predictions).Select(place => Path.Combine(place, RecordName));
        var newestFirst = records.Where(File.Exists).OrderByDescending(File.GetLastWriteTimeUtc);
        return [.. newestFirst.Select(file => JsonFile.Read<PilotPrediction>(file)!)];
    }

    /// <exception cref="LamellaException">There is no such prediction.</exception>
    public ViewerWork Find(string id)
    {
        var saved = Guid.TryParse(id, out var valid) ? JsonFile.Read<PilotPrediction>(Path.Combine(PlaceOf(valid), RecordName)) : null;
        return new ViewerWork(id, saved?.Job ?? throw Problems.CreateNotFound(), pilot.IsUnconfined);
    }

    /// <summary>Stores one file of a patient's slides.</summary>
    /// <exception cref="LamellaException">Its name is invalid.</exception>
    public async Task ReceiveAsync(Guid id, string name, Stream content)
    {
        if (name != Path.GetFileName(name) || name.StartsWith('.'))
            throw new LamellaException(ErrorCodes.UsageWrong, "The file's name is invalid.", "Rename the file.");

        var folder = Path.Combine(PlaceOf(id), UploadsName);
        DurableFile.CreateFolder(folder);
        try
        {
            await using var file = File.Create(Path.Combine(folder, name));
            await content.CopyToAsync(file, stop);
        }
        catch (Exception fault) when (fault is IOException or OperationCanceledException)
        {
            DurableFile.Delete(PlaceOf(id));
            throw;
        }
    }

    /// <summary>Gets the work that ends in the address of the results.</summary>
    public Preparation<string> Prepare(Guid id, PredictionForm form, CaseLists lists) => running.Get($"{id}", async progress =>
    {
        var place = PlaceOf(id);
        try
        {
            DurableFile.CreateFolder(place);
            var prediction = new PilotPrediction(id, form.Patient ?? form.Slides ?? "", await CreateJobAsync(place, form, progress));
            await lists.ReadPredictionsAsync(new ViewerWork($"{id}", prediction.Job, pilot.IsUnconfined));
            JsonFile.Replace(Path.Combine(place, RecordName), prediction);
            return prediction.GetPage();
        }
        catch (LamellaException fault)
        {
            // The copy of a slide is large, and the page sends it again.
            DurableFile.Delete(place);
            throw new LamellaException(fault.Code, fault.Fault, fault.Step?.OnPage ?? fault.Remedy, fault);
        }
    });

    private string PlaceOf(Guid id) => Path.Combine(pilot.Folder.Predictions, $"{id}");

    private async Task<ViewerJob> CreateJobAsync(string place, PredictionForm form, Action<JobProgress> progress)
    {
        var files = form.Patient is null ? new NewPatientFiles(form.Slides, form.Table) : WriteTable(place, form.Patient, form.Values);
        var passport = ResultsPassport.Find(pilot.Folder.Results);
        var nobody = new PilotTerminal(input: null, TextWriter.Null, stop);
        var mapper = new NewPatientMapper(pilot.Folder.Results, place, ConfinedWorker.CreateJobs(pilot.IsUnconfined), progress)
        {
            IsInStudyTerms = form.Patient is not null,
            Match = form.Patient is null ? new PredictionMatcher(passport, nobody, matches: []).MatchAsync : null,
        };
        var use = new StudyUse(CohortService.JsonOf(pilot.Protocol), pilot.Hospitals[0], Secret: null, TriesLeak: false);
        var map = await mapper.MapAsync(files with { MicronsPerPixel = SlideArguments.RequireResolution(form.Mpp) }, stop);
        var job = new ViewerJob
        {
            Study = use with { Model = StudyFiles.ModelOf(pilot.Folder.Results, pilot.Protocol) },
            Passport = passport,
            Model = Path.Combine(passport, StartSpec.ModelName),
            Seed = pilot.Protocol.Seeds[0],
            Map = map with { Confirmed = form.AcceptsUnlike ? [DataChecks.UnlikeSlides] : [] },
            MapFile = NewPatientMapper.MapName,
            Output = place,
            Edition = "1",
            Tested = TestedSlidesFile.ReadAll(passport),
        };
        return job with { Slides = SlideFolders.Find(job) };
    }

    /// <summary>Writes a row for each uploaded file of one patient.</summary>
    /// <param name="values">The clinical values, in the order of the model's variables.</param>
    private NewPatientFiles WriteTable(string place, string patient, IReadOnlyList<string> values)
    {
        const string PatientColumn = "new patient", SlideColumn = "uploaded file";

        var uploads = Path.Combine(place, UploadsName);
        var variables = pilot.Primary.Inputs.Clinical;
        if (!Directory.Exists(uploads) || values.Count != variables.Length)
            throw new LamellaException(ErrorCodes.UsageWrong, "The form is incomplete.", "Reload the page, and choose the slide again.");

        var rows = Directory.GetFiles(uploads).Select(file => Line([patient, Path.GetFileName(file), .. values]));
        var table = Path.Combine(place, "patient.csv");
        DurableFile.ReplaceText(table, Line([PatientColumn, SlideColumn, .. variables]) + string.Concat(rows));
        return new NewPatientFiles(uploads, table) { PatientColumn = PatientColumn, SlideColumn = SlideColumn };

        static string Line(IEnumerable<string> cells) => string.Join(',', cells.Select(CsvCell.Write)) + "\n";
    }
}

/// <summary>Names one patient, whose slides were uploaded, or the paths of a folder and a table.</summary>
internal sealed record PredictionForm(string? Patient, IReadOnlyList<string> Values, string? Slides, string? Table, double? Mpp)
{
    /// <summary>Gets whether slides that are unlike the study's get a result too.</summary>
    public bool AcceptsUnlike { get; init; }
}

/// <param name="Name">The patient, or the folder of slides.</param>
internal sealed record PilotPrediction(Guid Id, string Name, ViewerJob Job)
{
    public string GetPage() => $"predictions/{Id}/results";
}
