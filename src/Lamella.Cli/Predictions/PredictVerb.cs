namespace Lamella.Cli;

/// <summary><c>predict MODEL --slides DIR --table FILE --out DIR</c>: applies a trained model to patients.</summary>
internal sealed class PredictVerb
{
    private readonly Command command = new("predict", "Apply a trained model to patients. Research only.");
    private readonly ModelArguments arguments = new();
    private readonly NewPatientOptions patients;

    private readonly Argument<string> model = new("model")
    {
        Description = "Folder of a passport, a study's results, a pilot, or a validation.",
    };

    private PredictVerb()
    {
        command.Add(model);
        patients = new NewPatientOptions(command);
        arguments.AddTo(command);
        command.SetAction(RunAsync);
    }

    public static Command Create() => new PredictVerb().command;

    private async Task RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var terminal = patients.OpenTerminal(parsed, person: null, cancellation);
        var passport = ResultsPassport.Find(parsed.GetRequiredValue(model));
        var (job, slides) = await CreateJobAsync(passport, parsed, terminal, cancellation);
        var validation = ValidationFolder.Find(Path.GetFullPath("..", Path.GetFullPath(passport)));
        job = job with { Adjustment = validation?.ReadAdjustment(), Tested = TestedSlidesFile.ReadAll(passport) };
        var applied = await ConfinedWorker.ApplyAsync(job, parsed.GetValue(arguments.Unconfined), cancellation);

        // A store knows nothing of the files that its extraction skipped.
        var inventory = applied.Inventory!;
        if (slides is not null)
            inventory = inventory with { Files = [.. inventory.Files, .. slides.Files.Where(file => !file.IsUsed)] };
        var file = Path.Combine(job.Output, CaseBookFolder.ExtractedName, Inventory.FileName);
        DurableFile.CreateFolder(Path.GetDirectoryName(file)!);
        inventory.Write(file);

        // That of slides was shown before their extraction, and the summary names those who then got no result.
        if (slides is null)
            InventoryWriter.Write(inventory, file, hasMap: !job.HasDerivedMap, terminal.Output);
        else
            NameRefused(slides, job.Map, terminal);

        ModelSummary.Write(applied, job.Output, terminal.Output);
        if (validation?.WarnOfNewerModel() is { } warning)
            terminal.Say(warning);
    }

    /// <summary>Names the slides that the inventory has shown as used, and that the extraction has then refused.</summary>
    private static void NameRefused(Inventory slides, SiteMap map, PilotTerminal terminal)
    {
        var stored = SlideStore.ReadRows(SlideStoreFolder.FindStoreOf(map.Bags)!).Select(StoredFiles.Describe);
        var shown = slides.Files.Where(file => file.IsUsedSlide).Select(file => Path.GetFileName(file.Path)).ToHashSet();
        foreach (var file in stored.Where(file => !file.IsUsed && file.Patient.Length > 0 && shown.Contains(Path.GetFileName(file.Path))))
        {
            terminal.Say($"Left out: '{Path.GetFileName(file.Path)}' ({file.Reason}). Any result of {file.Patient} is from her other "
                + "slides. To use this one, replace its file, and repeat the command.");
        }
    }

    /// <returns>The job, and the inventory of the folder of slides if these were extracted.</returns>
    private async Task<(ExplainJob Job, Inventory? Slides)> CreateJobAsync(string passport, ParseResult parsed, PilotTerminal terminal,
        CancellationToken cancellation)
    {
        var files = patients.Read(parsed);
        var matches = patients.ReadMatches(parsed);
        var bags = arguments.ReadBags(parsed);
        var readsTable = files is not { Join: [], Include: [], SiteColumn: null, Sheet: null, HeaderRow: null } || matches.Length > 0;
        if (readsTable && files.Table is null)
            throw new LamellaException(ErrorCodes.UsageWrong, "These options say how to read a table.", "Add: --table FILE");
        if (files is { Slides: null, Table: null } && (arguments.HasMap(parsed) || bags is not null))
            return (arguments.StartJob(parsed, passport).Build(), Slides: null);
        if (arguments.HasMap(parsed) || (bags is not null && files.Slides is not null))
        {
            throw new LamellaException(ErrorCodes.UsageWrong, "The patients are named twice.",
                "Give --slides and --table, or --map alone.");
        }

        var output = parsed.GetRequiredValue(arguments.Output);
        CaseBook.RequireFolder(output);
        var confirmed = arguments.Confirmed.Read(parsed, passport);
        var workers = ConfinedWorker.CreateJobs(parsed.GetValue(arguments.Unconfined));
        Inventory? slides = null;
        var map = await JobProgressBar.ShowAsync("slides", progress =>
        {
            var mapper = new NewPatientMapper(passport, output, workers, progress)
            {
                Terminal = terminal,
                Match = new PredictionMatcher(passport, terminal, matches).MatchAsync,
                BeforeEncoding = inventory => slides = inventory,
            };
            return mapper.MapAsync(files with { Slides = files.Slides ?? bags }, cancellation);
        });

        // What a person has confirmed for the study was about its own table.
        map = map with { Confirmed = confirmed };
        var job = new ExplainJobBuilder(new PassportModel(Path.GetFullPath(passport)), map, NewPatientMapper.MapName, output).Build();
        return (job with { SiteColumn = files.SiteColumn, HasDerivedMap = true }, slides);
    }
}
