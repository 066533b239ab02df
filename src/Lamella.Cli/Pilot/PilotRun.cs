namespace Lamella.Cli;

/// <summary>Takes a pilot from its folder and table to trained models. Each step resumes by itself.</summary>
internal sealed class PilotRun(PilotRequest request, PilotFolder folder, PilotTerminal terminal, CancellationToken cancellation)
{
    private readonly ConfinedJobs workers = ConfinedWorker.CreateJobs(request.IsUnconfined);
    private readonly PilotDrafter drafter = new(folder, terminal);
    private readonly bool hasFeatures = PatientSheets.HasFeatures(request.Slides.Slides);
    private StudyDraftRequest draft = request.Draft;
    private SlidesJob? extraction;

    private string Data => StudyDrafter.DataFolder(draft);

    /// <exception cref="LamellaException">An error that the user can fix. What was finished is kept.</exception>
    public async Task<PilotStudy> RunAsync()
    {
        terminal.Say("1/4  Checking the table");
        draft = draft with { Bags = [hasFeatures ? request.Slides.Slides : folder.Store], Output = folder.Protocol, IsPilot = true };
        var sheets = new PatientSheets(draft);
        var interview = new PilotInterview(sheets, folder.Read(), terminal);
        if (draft.Predictors is { } written)
            draft = draft with { Predictors = interview.ReadPredictors(written) };
        draft = await interview.CompleteAsync(draft);

        // Further sheets are joined by the patient's id, which may be known only now.
        await LinkAsync(new PatientSheets(draft));
        var patients = await DraftAsync();
        patients.Show(terminal);
        patients.RequireEnough();
        await EstimateAsync();
        await ConfirmAsync(interview);

        terminal.Say(hasFeatures ? "\n2/4  The features exist, so nothing is extracted" : "\n2/4  Extracting features from the slides");
        if (extraction is not null)
        {
            await ExtractAsync(extraction);
            draft = draft with { Planned = null };
            patients = await DraftAsync();
            patients.RequireEnough();
        }

        terminal.Say("\n3/4  Training and testing the models");
        await TrainAsync();
        return new PilotStudy(folder, Data, patients.Hospitals) { Extraction = extraction, IsUnconfined = request.IsUnconfined };
    }

    private async Task LinkAsync(PatientSheets sheets)
    {
        if (hasFeatures)
        {
            RequireOwnFeatures(sheets, request.Slides.Slides);
            return;
        }

        var (job, links) = await sheets.LinkSlidesAsync(request.Slides, draft.Patients[0], workers, cancellation);
        var owners = links.Linked.DistinctBy(slide => slide.Patient).Count();
        var how = links.SlideColumn.Length > 0 ? $"column '{links.SlideColumn}'" : $"the ids of column '{job.PatientColumn}'";
        terminal.Say($"Found {Readable.Counted(links.Linked.Length, "slide")} of {Readable.Counted(owners, "patient")}, by {how}.");
        if (links.Unlinked is [var example, ..])
            terminal.Say($"In no row, and so not in the study: {Readable.Counted(links.Unlinked.Length, "slide")}, for example {example}.");
        PilotPatients.RequirePatients(owners, "a slide");

        var encoder = new PilotEncoder(request, folder, terminal);
        extraction = request.AddDevice(await encoder.ChooseAsync(job, cancellation));
        draft = draft with { Planned = new PlannedStore(encoder.Describe(extraction), links.Linked), Encoder = "" };
    }

    private void RequireOwnFeatures(PatientSheets sheets, string features)
    {
        if (!SlideStoreFolder.IsStore(features))
        {
            sheets.LinkBags(SlideStoreFolder.BagsIn(features), draft.Patients[0]);
            return;
        }

        var stored = SlideOwnerTable.Read(features, SlideStoreFolder.In(new SiteMap { Tables = [] }, features));
        var ids = CommonColumns.Named(sheets.Table, draft.Patients[0])!.Cells;
        var linked = ids.Intersect(stored.Select(slide => slide.PatientId), ComposedText.Comparer);
        PilotPatients.RequirePatients(linked.Count(), "a row in the table and a slide in the store");
    }

    private async Task<PilotPatients> DraftAsync()
    {
        draft = await drafter.DraftAsync(draft);
        return new PilotPatients(Study.Load(folder.Protocol, Data), draft.Planned);
    }

    private async Task EstimateAsync()
    {
        if (extraction is null)
            return;

        try
        {
            var trial = await new SlideExtraction(workers, 1, cluster: null, TimeProvider.System).TryAsync(extraction, cancellation);
            if (trial.Tiles > 0)
                terminal.Say($"{trial.Describe()} Training and heatmaps usually take a few minutes more.");
        }
        catch (LamellaException fault) when (SlideExtraction.MayBeOfOneSlide(fault))
        {
            terminal.Say($"The time is unknown, because a slide could not be read. {fault.Fault}");
        }
    }

    /// <summary>Lets a person choose other predictors, unless these were confirmed already, and remembers all answers.</summary>
    private async Task ConfirmAsync(PilotInterview interview)
    {
        const string Question = "Are all these known when the slide is taken? Press Enter to start, or type the predictors "
            + $"with commas between them, or '{PilotInterview.None}':";

        var earlier = folder.Read();
        var isConfirmed = earlier.Answers is not null && earlier.Predictors.SequenceEqual(ReadPredictors());
        while (terminal.CanAsk && !isConfirmed && !drafter.IsEdited)
        {
            var answer = await terminal.AskAsync(Question, "--yes");
            isConfirmed = answer.ToLowerInvariant() is "" or "y" or "yes";
            if (!isConfirmed)
                await TryPredictorsAsync(interview.ReadPredictors([answer]));
        }

        if (!drafter.IsEdited)
            earlier = folder.Read() with { Predictors = ReadPredictors(), ArePredictorsChosen = draft.Predictors is not null };
        folder.Save(earlier with { Answers = draft });
    }

    private ImmutableArray<string> ReadPredictors() =>
        [.. draft.Predictors ?? ProtocolReader.ReadOrThrow(folder.Protocol).Inputs.Clinical];

    private async Task TryPredictorsAsync(List<string> predictors)
    {
        var valid = draft;
        try
        {
            draft = draft with { Predictors = predictors };
            (await DraftAsync()).Show(terminal);
        }
        catch (LamellaException fault)
        {
            terminal.Say($"{fault.Fault} {fault.Remedy}");
            draft = await drafter.DraftAsync(valid);
        }
    }

    private async Task ExtractAsync(SlidesJob job)
    {
        var report = await JobProgressBar.ShowAsync("slides", progress =>
            new SlideExtraction(workers, 1, cluster: null, TimeProvider.System) { OnProgress = progress, SkipsTrial = true }
                .ExtractAsync(job, cancellation));

        using var store = SlideStore.OpenForReading(folder.Store);
        var slides = store.Catalogue.Slides();
        SlideVerdictWriter.WriteFindings(terminal.Output, slides.Select(slide => (Path.GetFileName(slide.File), slide.Findings)));
        var summary = report.Summary;
        terminal.Say($"Slides encoded: {summary.Made:N0}; kept from earlier: {summary.Kept:N0}; refused: {summary.Refused:N0}.");
        if (summary.Gone > 0)
            terminal.Say($"Moved or deleted, but still in the study until you exclude them: {Readable.Counted(summary.Gone, "slide")}.");
        if (summary.Unreachable > 0)
        {
            throw new LamellaException(ErrorCodes.SlideUnreachable, $"{Readable.Counted(summary.Unreachable, "slide")} could not be read.",
                "Correct what is listed above, then repeat the command. The other slides are kept.");
        }

        var usable = slides.Where(slide => slide.BagSha256.Length > 0 && slide.Patient.Length > 0);
        PilotPatients.RequirePatients(usable.DistinctBy(slide => slide.Patient).Count(), "a usable slide");
    }

    private async Task TrainAsync()
    {
        var study = Study.Load(folder.Protocol, Data);
        DurableFile.ReplaceText(folder.PathOf(PilotQuestion.FileName), PilotQuestion.Write(PilotQuestion.Of(study.Protocol)));
        await SimulateVerb.ShowAsync(terminal.Output, progress =>
        {
            var options = new SimulationOptions
            {
                Output = folder.Results,
                Parallel = Environment.ProcessorCount,
                Progress = progress,
                Command = SimulateVerb.CommandLine(["simulate", Relative(folder.Protocol), "--data", Relative(Data), "--out", "RESULTS"]),
                SetAside = () => progress.WriteNote("The study or its data have changed, and the new model needs its own tissue review. "
                    + $"The earlier results are in {folder.SetAside()}."),
            };
            return Lamella.Simulation.Simulation.RunAsync(study, options, cancellation);
        });

        static string Relative(string path) => Path.GetRelativePath(Environment.CurrentDirectory, path);
    }
}
