namespace Lamella.Cli;

/// <summary>A study whose protocol and maps are written, with the files and patients that they give.</summary>
internal sealed record PilotDraft(StudyDraftRequest Request, LinkedFiles Files, PilotPatients Patients);

/// <summary>Finds out what a study's table and folder contain, drafts the study, shows that, and tests it.</summary>
internal sealed class PilotCheck(PilotRequest request, PilotFolder folder, PilotExtraction encoding, PilotTerminal terminal)
{
    private readonly PilotDrafter drafter = new(folder, terminal);
    private readonly PilotDoubts doubts = new(terminal);

    /// <exception cref="LamellaException">The table or the folder is invalid, or would give a false result.</exception>
    public async Task<PilotDraft> RunAsync(CancellationToken cancellation)
    {
        var source = request.Slides.Slides;
        var hasFeatures = PatientSheets.HasFeatures(source);
        if (request.SlidesOfFeatures is not null && (!hasFeatures || SlideStoreFolder.IsStore(source)))
            throw new LamellaException(ErrorCodes.UsageWrong, "--slides is for the features of another program.", "Leave out --slides.");
        if (!hasFeatures)
            encoding.ChooseStore();

        var entry = folder.Read();
        var given = new StoredRequest(entry, terminal).AddReading(request.Draft) with
        {
            Bags = [hasFeatures ? source : folder.Store],
            SlideColumn = request.Slides.SlideColumn,
            IsPilot = true,
        };
        var interview = new PilotInterview(new PatientSheets(given), entry, terminal);
        var choices = await interview.CompleteAsync(given, request.External, hasFeatures ? SlideStoreFolder.BagsIn(source) : source);

        var study = await LinkAndDraftAsync(choices, cancellation);
        while (await doubts.AskAsync(study.Request, study.Patients.Inventory) is { } answered)
            study = await LinkAndDraftAsync(answered, cancellation);

        RequireSound(study, shown: null);
        return study;
    }

    /// <summary>Lets a person choose the predictors, unless they are chosen. A script gets the candidates.</summary>
    public async Task<PilotDraft> ChoosePredictorsAsync(PilotDraft study)
    {
        var isOpen = study.Request.Predictors is null && !drafter.IsEdited;
        if (isOpen && terminal.CanAsk)
        {
            var question = new PredictorQuestion(study.Request, terminal);
            while (study.Request.Predictors is null)
                study = await TryPredictorsAsync(study, await question.AskAsync());
        }

        study.Patients.ShowPredictors(terminal);
        foreach (var line in isOpen ? drafter.CandidateNotes : [])
            terminal.Say(line);
        return study;
    }

    /// <summary>Writes protocol and maps, and reads the patients as the study will.</summary>
    public async Task<PilotDraft> DraftAsync(StudyDraftRequest choices, LinkedFiles files)
    {
        choices = await drafter.DraftAsync(choices);
        var study = Study.Load(folder.Protocol, DataPlaces.Of(choices).Folder);
        var isPlanned = choices.Planned is not null;

        // A finished study still opens. Whether its slides have changed shows only after their extraction.
        var hasBegun = isPlanned ? OutputFolder.ReadProtocolHash(folder.Results) == study.AsBegunIn(folder.Results).ProtocolSha256
            : StudyContent.IsIn(folder.Results, study);
        if (hasBegun)
            study = study.WithSlidesOf(folder.Results);
        return new PilotDraft(choices, files, new PilotPatients(study, files.Slides, isPlanned, hasBegun));
    }

    /// <summary>Shows the inventory, and stops a pilot whose data would give a false result, or too few patients.</summary>
    /// <param name="shown">An inventory that a person has seen; null for none.</param>
    public void RequireSound(PilotDraft study, Inventory? shown)
    {
        Show(study.Request, study.Patients.Inventory, shown);
        if (study.Patients.Inventory.FindStop(hasMap: drafter.IsEdited) is { } stop)
        {
            var place = stop.Remedy.Contains("site's map") ? $"\nThe maps are in {folder.Maps}" : "";
            throw new LamellaException(stop.Code, stop.Fault, stop.Remedy + place);
        }

        study.Patients.RequireEnough();
    }

    private async Task<PilotDraft> LinkAndDraftAsync(StudyDraftRequest choices, CancellationToken cancellation)
    {
        var files = await LinkAsync(choices, cancellation);
        if (await doubts.AskForOwnersAsync(choices, files.Inventory) is { } answered)
        {
            choices = answered;
            files = await LinkAsync(answered, cancellation);
        }

        try
        {
            PilotPatients.RequirePatients(files.Inventory.Patients.Count(), "a slide");
            if (files.Extraction is null)
                return await DraftAsync(choices, files);

            // The store is described as the extraction will give it, so that the table can be checked before that.
            files = files with { Extraction = await encoding.PlanAsync(files.Extraction, cancellation) };
            var planned = new PlannedStore(encoding.Describe(files.Extraction), [.. files.Inventory.Files.Where(file => file.IsUsedSlide)]);
            return await DraftAsync(choices with { Planned = planned, Encoder = "" }, files);
        }
        catch (LamellaException fault)
        {
            if (fault.Code == ErrorCodes.CohortEmpty && new PatientSheets(choices).Table.Sheet is [_, ..] sheet)
                terminal.Say(SlideTableAdvice.DescribeSheet(sheet));

            // Files without a patient are often the cause of an error about too few patients or classes.
            var ofFiles = files.Inventory with { Doubts = files.Inventory.Doubts.RemoveAll(doubt => doubt.Check is not null) };
            Show(choices, ofFiles.WithoutStops(), shown: null);
            throw;
        }
    }

    /// <summary>Further sheets are joined by the patient's id, so they are read again.</summary>
    private Task<LinkedFiles> LinkAsync(StudyDraftRequest draft, CancellationToken cancellation)
    {
        var job = request.Slides with { Store = folder.Store, SlideColumn = draft.SlideColumn, Owners = draft.Owners };
        job = (folder.Read().Slides ?? new SlideReading(Folder: null)).Complete(job);
        var workers = ConfinedWorker.CreateJobs(request.IsUnconfined);
        return LinkedFiles.LinkAsync(new PatientSheets(draft), draft.Patients[0], job, workers, cancellation);
    }

    /// <summary>Writes an inventory's list, and shows it unless a person has seen the same.</summary>
    private void Show(StudyDraftRequest draft, Inventory inventory, Inventory? shown)
    {
        var file = folder.PathOf(Inventory.FileName);
        var external = draft.HeldOut?.ListIds(new PatientSheets(draft).Table, draft.Patients[0]) ?? [];
        inventory = inventory.ExplainFilter(InventoryReasons.External, external.Contains);
        shown = shown?.ExplainFilter(InventoryReasons.External, external.Contains);
        inventory.Write(file);
        if (shown is null || !Describe(shown).SequenceEqual(Describe(inventory)))
            InventoryWriter.Write(inventory, file, hasMap: drafter.IsEdited, terminal.Output);

        static IEnumerable<string> Describe(Inventory some) =>
            new InventorySummary(some).ListLines(file: null).Concat(some.ListWarnings(hasMap: false));
    }

    private async Task<PilotDraft> TryPredictorsAsync(PilotDraft valid, List<string> predictors)
    {
        try
        {
            var tried = await DraftAsync(valid.Request with { Predictors = predictors }, valid.Files);
            while (await doubts.AskAsync(tried.Request, tried.Patients.Inventory) is { } answered)
                tried = await DraftAsync(answered, valid.Files);

            RequireSound(tried, shown: valid.Patients.Inventory);
            return tried;
        }
        catch (LamellaException fault)
        {
            terminal.Say($"{fault.Fault} {fault.Remedy}");
            return await DraftAsync(valid.Request, valid.Files);
        }
    }
}
