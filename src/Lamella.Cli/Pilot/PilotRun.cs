namespace Lamella.Cli;

/// <summary>Takes a pilot from its folder and table to trained models. Each step resumes by itself.</summary>
internal sealed class PilotRun(PilotRequest request, PilotFolder folder, PilotTerminal terminal, CancellationToken cancellation)
{
    private readonly ConfinedJobs workers = ConfinedWorker.CreateJobs(request.IsUnconfined);
    private readonly PilotDrafter drafter = new(folder, terminal);
    private readonly bool hasFeatures = PatientSheets.HasFeatures(request.Slides.Slides);
    private StudyDraftRequest draft = request.Draft;
    private SlidesJob? extraction;

    /// <summary>The inventory of the folder of slides; null for features.</summary>
    private Inventory? slides;

    /// <summary>The files of another program's features that have a row; null for slides and for a store.</summary>
    private ImmutableArray<string>? bagFiles;

    private PilotExtraction Encoding => field ??= new(request, folder, terminal, workers);

    private string Data => StudyDrafter.DataFolder(draft);

    private string InventoryFile => folder.PathOf(Inventory.FileName);

    /// <exception cref="LamellaException">An error that the user can fix. What was finished is kept.</exception>
    public async Task<PilotStudy> RunAsync()
    {
        var (interview, patients) = await CheckAsync();
        if (extraction is not null)
            await SettleAsync(extraction);
        await ConfirmAsync(interview);
        await PlaceTilesAsync();

        terminal.Say(hasFeatures ? "\n2/4  The features exist, so nothing is extracted" : "\n2/4  Extracting features from the slides");
        if (extraction is not null)
        {
            var planned = patients.Inventory;
            await ExtractAsync(extraction);
            draft = draft with { Planned = null };
            patients = await DraftAsync();
            Show(patients.Inventory, shown: planned);
            RequireSound(patients);
        }

        terminal.Say("\n3/4  Training and testing the models");
        await TrainAsync();
        if (draft.HeldOut is { } heldOut)
            await new HeldOutCohorts(folder, terminal, request.IsUnconfined).TestAsync(heldOut, cancellation);
        return new PilotStudy(folder, Data, patients.Hospitals) { Extraction = extraction, IsUnconfined = request.IsUnconfined };
    }

    /// <summary>Takes the first step: finds out what the table and the folder contain, shows that, and tests it.</summary>
    /// <exception cref="LamellaException">The table or the folder is invalid, or would give a false result.</exception>
    public async Task<(PilotInterview Interview, PilotPatients Patients)> CheckAsync()
    {
        terminal.Say("1/4  Checking the table");
        if (request.SlidesOfFeatures is not null && (!hasFeatures || SlideStoreFolder.IsStore(request.Slides.Slides)))
            throw new LamellaException(ErrorCodes.UsageWrong, "--slides is for the features of another program.", "Leave out --slides.");
        if (!hasFeatures)
            Encoding.ChooseStore();

        draft = draft with
        {
            Bags = [hasFeatures ? request.Slides.Slides : folder.Store],
            Output = folder.Protocol,
            SlideColumn = request.Slides.SlideColumn,
            IsPilot = true,
            BegunCriteria = ReadBegunCriteria(),
        };
        var interview = new PilotInterview(new PatientSheets(draft), ReadAnswers(), terminal);
        if (draft.Predictors is { } written)
            draft = draft with { Predictors = interview.ReadPredictors(written) };
        draft = await interview.CompleteAsync(draft, request.External);

        var doubts = new PilotDoubts(terminal);
        var patients = await LinkAndDraftAsync(doubts);
        while (!drafter.IsEdited && await doubts.AskAsync(draft, patients.Inventory) is { } answered)
        {
            draft = answered;
            patients = await LinkAndDraftAsync(doubts);
        }

        Show(patients.Inventory, shown: null);
        RequireSound(patients);
        patients.ShowPredictors(terminal);
        return (interview, patients);
    }

    /// <inheritdoc cref="DraftOptions.BegunCriteria"/>
    private List<string>? ReadBegunCriteria()
    {
        if (draft.Force || !OutputFolder.IsStarted(folder.Results) || !File.Exists(folder.Protocol))
            return null;
        var criteria = ProtocolReader.ReadFile(folder.Protocol, []).Protocol?.Include ?? [];
        return [.. criteria.Select(criterion => criterion.Variable)];
    }

    /// <summary>Reads the earlier answers, without the owners of files that were since renamed or removed.</summary>
    private PilotRecord ReadAnswers()
    {
        var earlier = folder.Read();
        var source = hasFeatures ? SlideStoreFolder.BagsIn(request.Slides.Slides) : request.Slides.Slides;
        var gone = (earlier.Owners?.Keys ?? []).Where(file => !File.Exists(Path.Combine(source, file)));
        return earlier with { Owners = earlier.Owners?.RemoveRange(gone) };
    }

    private async Task<PilotPatients> LinkAndDraftAsync(PilotDoubts doubts)
    {
        var linked = await LinkAsync();
        if (await doubts.AskForOwnersAsync(draft, linked) is { } answered)
        {
            draft = answered;
            linked = await LinkAsync();
        }

        try
        {
            PilotPatients.RequirePatients(linked.Patients.Count(), "a slide");
            if (extraction is not null)
                await PlanAsync(extraction, linked);
            return await DraftAsync();
        }
        catch (LamellaException)
        {
            // Files without a patient are often the cause of an error about too few patients or classes.
            var ofFiles = linked with { Doubts = linked.Doubts.RemoveAll(doubt => doubt.Check is not null) };
            Show(ofFiles.WithoutStops(), shown: null);
            throw;
        }
    }

    /// <summary>Gives the files their patients. Further sheets are joined by the patient's id, so they are read again.</summary>
    private async Task<Inventory> LinkAsync()
    {
        var sheets = new PatientSheets(draft);
        var patient = draft.Patients[0];
        var source = request.Slides.Slides;
        if (!hasFeatures)
        {
            var job = request.Slides with { Store = folder.Store, Owners = draft.Owners };
            var found = await sheets.LinkSlidesAsync(job, patient, workers, cancellation);
            extraction = found.Job;
            return slides = found.Inventory;
        }

        if (SlideStoreFolder.IsStore(source))
            return sheets.TakeInventoryOfStore(source, patient);

        var bags = new LinkedBags(SlideStoreFolder.BagsIn(source), sheets.ToMaps(patient), draft.SlideColumn, draft.Owners);
        bags.RequireAny();
        var inventory = bags.TakeInventory();
        bagFiles = [.. inventory.Files.Where(file => file.IsUsedSlide).Select(file => file.Path)];
        return inventory;
    }

    /// <summary>Finds the slides of another program's features, if a person has named their folder.</summary>
    private async Task PlaceTilesAsync()
    {
        var source = request.SlidesOfFeatures ?? folder.Read().SlidesOfFeatures;
        if (bagFiles is not { } files || !Directory.Exists(source))
        {
            Placement.Delete(folder.FullName);
            return;
        }

        var bags = SlideStoreFolder.BagsIn(request.Slides.Slides);
        var placer = new TilePlacer(folder.FullName, terminal, request.IsUnconfined);
        if (await placer.PlaceAsync(bags, files, source, request.Slides.MicronsPerPixel, cancellation))
            folder.ForgetPictures();
        folder.Save(folder.Read() with { SlidesOfFeatures = source });
    }

    /// <summary>Describes the store that the extraction will give, so that the table can be checked before it.</summary>
    private async Task PlanAsync(SlidesJob job, Inventory linked)
    {
        extraction = await Encoding.PlanAsync(job, cancellation);
        var encoding = draft.Planned?.Extraction ?? Encoding.Describe(extraction);
        draft = draft with { Planned = new PlannedStore(encoding, [.. linked.Files.Where(file => file.IsUsedSlide)]), Encoder = "" };
    }

    /// <summary>Completes the extraction's choices, and drafts again if they are not the planned ones.</summary>
    private async Task SettleAsync(SlidesJob job)
    {
        extraction = await Encoding.SettleAsync(job, cancellation);
        var encoding = Encoding.Describe(extraction);
        if (encoding.ContractSha256 == draft.Planned!.Extraction.ContractSha256)
            return;

        draft = draft with { Bags = [folder.Store], Planned = draft.Planned with { Extraction = encoding } };
        await DraftAsync();
    }

    private async Task<PilotPatients> DraftAsync()
    {
        draft = await drafter.DraftAsync(draft);
        var study = Study.Load(folder.Protocol, Data);

        // A finished study still opens. If its data have changed, its training checks them as new.
        var hasBegun = OutputFolder.ReadProtocolHash(folder.Results) == study.ProtocolSha256;
        if (hasBegun)
            study = study.WithSlidesOf(folder.Results);
        return new PilotPatients(study, slides, isPlanned: draft.Planned is not null, hasBegun);
    }

    /// <summary>Writes an inventory's list, and shows it unless a person has seen the same.</summary>
    private void Show(Inventory inventory, Inventory? shown)
    {
        var external = draft.HeldOut?.ListIds(new PatientSheets(draft).Table, draft.Patients[0]) ?? [];
        inventory = inventory.ExplainFilter(InventoryReasons.External, external.Contains);
        shown = shown?.ExplainFilter(InventoryReasons.External, external.Contains);
        inventory.Write(InventoryFile);
        if (shown is null || !Describe(shown).SequenceEqual(Describe(inventory)))
            InventoryWriter.Write(inventory, InventoryFile, hasMap: drafter.IsEdited, terminal.Output);

        static IEnumerable<string> Describe(Inventory some) =>
            new InventorySummary(some).ListLines(file: null).Concat(some.ListWarnings(hasMap: false));
    }

    /// <summary>Stops a pilot whose data would give a false result, or too few patients.</summary>
    private void RequireSound(PilotPatients patients)
    {
        if (patients.Inventory.FindStop(hasMap: drafter.IsEdited) is { } stop)
        {
            var place = stop.Remedy.Contains("site's map") ? $"\nThe maps are in {folder.Maps}" : "";
            throw new LamellaException(stop.Code, stop.Fault, stop.Remedy + place);
        }

        patients.RequireEnough();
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
        folder.Save(earlier with
        {
            Answers = draft,
            EventsSha256 = PilotInterview.HashEvents(new PatientSheets(draft).Table, draft),
            Owners = draft.Owners,
            Confirmed = [.. draft.Confirmed],
            HeldOut = draft.HeldOut,
            IsPooled = request.Draft.Site.Length == 0 ? earlier.IsPooled : request.Draft.Site == PilotInterview.None,
        });
    }

    private ImmutableArray<string> ReadPredictors() =>
        [.. draft.Predictors ?? ProtocolReader.ReadOrThrow(folder.Protocol).Inputs.Clinical];

    private async Task TryPredictorsAsync(List<string> predictors)
    {
        var valid = draft;
        try
        {
            draft = draft with { Predictors = predictors };
            (await DraftAsync()).ShowPredictors(terminal);
        }
        catch (LamellaException fault)
        {
            terminal.Say($"{fault.Fault} {fault.Remedy}");
            draft = await drafter.DraftAsync(valid);
        }
    }

    private async Task ExtractAsync(SlidesJob job)
    {
        var count = job.UsesCuda ? CardView.Count() : 1;
        var report = await JobProgressBar.ShowAsync("slides", progress =>
            new SlideExtraction(workers, count, cluster: null, TimeProvider.System) { OnProgress = progress, SkipsTrial = true }
                .ExtractAsync(job, cancellation));

        using var store = SlideStore.OpenForReading(folder.Store);
        var stored = store.Catalogue.Slides();
        SlideVerdictWriter.WriteFindings(terminal.Output, stored.Select(slide => (Path.GetFileName(slide.File), slide.Findings)));
        var summary = report.Summary;
        terminal.Say($"Slides encoded: {summary.Made:N0}; kept from earlier: {summary.Kept:N0}; refused: {summary.Refused:N0}.");
        var earlier = stored.Count(slide => slide is { IsForStudies: true, IsArchived: false } && !Path.Exists(slide.File));
        if (earlier > 0)
            terminal.Say($"The study keeps {Readable.Counted(earlier, "slide")} of earlier batches, whose files are gone.");
        if (summary.Unreachable > 0)
        {
            throw new LamellaException(ErrorCodes.SlideUnreachable, $"{Readable.Counted(summary.Unreachable, "slide")} could not be read.",
                "Correct what is listed above, then repeat the command. The other slides are kept.");
        }

        slides = slides! with { Files = StoredFiles.Complete(slides.Files, job.Slides, stored) };
        var usable = slides.Files.Where(file => file.IsUsedSlide).DistinctBy(file => file.Patient);
        PilotPatients.RequirePatients(usable.Count(), "a usable slide");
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
                HasShownInventory = true,
                CountTried = request.CountTried,
                Command = SimulateVerb.CommandLine(["simulate", Relative(folder.Protocol), "--data", Relative(Data), "--out", "RESULTS"]),
                SetAside = () => progress.WriteNote("The study or its data have changed, and the new model needs its own tissue review. "
                    + $"The earlier results are in {folder.SetAside()}."),
            };
            return Lamella.Simulation.Simulation.RunAsync(study, options, cancellation);
        });

        static string Relative(string path) => Path.GetRelativePath(Environment.CurrentDirectory, path);
    }
}
