namespace Lamella.Cli;

/// <summary>
/// <c>review-tiles make|import|stats</c>: pathologists name, blinded, the tissue of the tiles that decide a model's results.
/// </summary>
internal static class ReviewTilesVerb
{
    public static Command Create() =>
        new("review-tiles", "Find out what tissue decides a model's results: pathologists name tiles without knowing which are decisive.")
        {
            Make(), Import(), Stats(),
        };

    private static Command Make()
    {
        var results = new Argument<string>("results") { Description = "Folder of a pilot, or of a finished 'simulate' or 'study fetch'." };
        var data = new Option<string?>("--data") { Description = "After 'simulate': folder with the sites' data." };
        var site = new Option<string?>("--site") { Description = "After 'simulate': the hospital whose test patients are drawn from." };
        var deployed = new Option<string?>("--site-folder") { Description = "After 'study fetch': folder of this hospital's site." };
        var output = new Option<string>("--out")
        {
            Description = "Empty folder for the readers' page and its key. It has tissue and stays at the hospital.",
            Required = true
        };
        var patients = Number("--patients", "Maximum number of patients, from both ends of the predictions.", TilesJob.DefaultPatients);
        var tiles = Number("--tiles",
            "Maximum number of a patient's decisive tiles; as many are random.",
            TilesJob.DefaultTiles);
        var (unconfined, policy) = (ConfinedWorker.CreateOption(), new PolicyOption());
        var command = new Command("make", $"Draw {TissueQuestion.Tiles} tiles, and write the page on which readers name their tissue.")
        {
            results, data, site, deployed, output, patients, tiles, unconfined, policy
        };
        command.SetAction((parsed, cancellation) => Task.Run(async () =>
        {
            var place = parsed.GetRequiredValue(output);
            if (Directory.Exists(place) && Directory.EnumerateFileSystemEntries(place).Any())
                throw new LamellaException(ErrorCodes.OutputNotEmpty, $"'{place}' contains other files.",
                    "Choose an empty folder with --out.");
            var named = FinishedPatients.Find(parsed.GetRequiredValue(results), FullPath(data), parsed.GetValue(site));
            var source = new StudyTiles(Path.GetFullPath(named.Results), named.Data, named.Site, FullPath(deployed));
            var job = await source.CreateJobAsync(Path.GetFullPath(place), cancellation) with
            {
                Patients = parsed.GetValue(patients),
                TilesPerPatient = parsed.GetValue(tiles),
            };
            DurableFile.CreateFolder(job.Output);
            var drawn = await FetcherProcess.RunAsync(policy.Read(parsed), job,
                (asked, stop) => RunAsync((TilesJob)asked, parsed.GetValue(unconfined), stop), cancellation);
            source.Save(job.Output);
            var (text, page) = (parsed.InvocationConfiguration.Output, new TileReviewFolder(place).Page);
            foreach (var caution in drawn.Cautions)
                text.WriteLine($"Warning: {caution}");
            text.WriteLine($"Page: {page}");
            text.WriteLine($"Give readers the folder {Path.GetDirectoryName(page)} only: key.json beside it tells which tile is which.");
            text.WriteLine($"Add the files that the page saves: ./lamella review-tiles import {ShellWord.Quote(place)} FILE");
            text.WriteLine($"Only after that, show readers the galleries of decisive tiles: {new TileReviewFolder(place).GalleriesPage}");
            if (source.SiteFolder is not null && ResultsProtocol.Read(source.Results).IsPrivate)
                text.WriteLine($"{GuaranteeTexts.TissueCounts} To see them here: ./lamella review-tiles stats {ShellWord.Quote(place)}");

            string? FullPath(Option<string?> option) => parsed.GetValue(option) is { } path ? Path.GetFullPath(path) : null;
        }, cancellation));
        return command;
    }

    private static Task<TilesRead> RunAsync(TilesJob job, bool isUnconfined, CancellationToken cancellation) => ConfinedWorker.RunAsync(
        job with { Slides = SlideFolders.Find(job) }, result => result.Tiles, "patients", isUnconfined, cancellation);

    private static Command Import()
    {
        var folder = new Argument<string>("folder") { Description = "Folder of 'review-tiles make'." };
        var answers = new Argument<string[]>("answers")
        {
            Description = "Files that the readers' page has saved.",
            Arity = ArgumentArity.OneOrMore,
        };
        var unconfined = ConfinedWorker.CreateOption();
        var command = new Command("import", "Add readers' answers, and measure how results change without each tissue. A reader's "
            + "new answers replace the earlier ones.") { folder, answers, unconfined };
        command.SetAction((parsed, cancellation) => Task.Run(async () =>
        {
            var place = Path.GetFullPath(parsed.GetRequiredValue(folder));
            var pilot = PilotProject.FindStudyAround(place);
            var output = parsed.InvocationConfiguration.Output;
            using var reservation = pilot is null ? null : await pilot.Project.ReserveAsync(output, cancellation);
            foreach (var imported in new TileReviewFolder(place).Import(parsed.GetRequiredValue(answers)))
                output.WriteLine($"{EventDescriber.Plain(imported.Reader)}: {imported.Named} of {imported.Answers.Length} tiles");

            pilot?.FindData();
            var job = await StudyTiles.Read(place).CreateJobAsync(place, cancellation);
            await RunAsync(job with { HasAnswers = true }, parsed.GetValue(unconfined), cancellation);
            UpdateReport(place, output);
        }, cancellation));
        return command;
    }

    /// <summary>The answers are imported by now, so results that cannot be written again are no error.</summary>
    private static void UpdateReport(string review, TextWriter output)
    {
        try
        {
            if (SimulatedTissue.AddToReport(review) is { } report)
                output.WriteLine($"The report has the tissue answer: {report}");
        }
        catch (LamellaException fault)
        {
            output.WriteLine($"Warning: the report lacks these answers. {fault.Fault}");
            output.WriteLine($"Show them with: ./lamella review-tiles stats {ShellWord.Quote(review)}");
        }
    }

    private static Command Stats()
    {
        var folders = new Argument<string[]>("folders")
        {
            Description = "Folders of 'review-tiles make', one for each hospital.",
            Arity = ArgumentArity.OneOrMore,
        };
        var command = new Command("stats",
            "Show which kinds of tissue the predictions depend on, at each hospital and over all of them.") { folders };
        command.SetAction(parsed => TissueTable.Write([.. parsed.GetRequiredValue(folders).Select(f => new TileReviewFolder(f).Read())],
            parsed.InvocationConfiguration.Output));
        return command;
    }

    private static Option<int> Number(string name, string description, int initial)
    {
        var option = new Option<int>(name) { Description = description, DefaultValueFactory = _ => initial };
        option.Validators.Add(result =>
        {
            if (result.Tokens.Count > 0 && (!int.TryParse(result.Tokens[0].Value, out var count) || count < 1))
                result.AddError($"{name} must be a whole number from 1.");
        });
        return option;
    }
}
