namespace Lamella.Cli;

/// <summary>A study whose protocol and maps are written, with the files and patients that they give.</summary>
internal sealed record PilotDraft(StudyChoices Choices, LinkedFiles Files, PilotPatients Patients)
{
    public StudyDraftRequest Request => Choices.Request;
}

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

        var study = await LinkAndDraftAsync(choices with { Rival = request.Rival }, cancellation);
        while (await doubts.AskAsync(study.Request, study.Patients.Inventory) is { } answered)
            study = await LinkAndDraftAsync(study.Choices with { Request = answered }, cancellation);

        RequireSound(study, shown: null);
        study.Patients.ShowPredictors(terminal);
        return study;
    }

    /// <summary>Lets a person choose other predictors, unless these were confirmed already.</summary>
    public async Task<PilotDraft> ConfirmAsync(PilotDraft study)
    {
        const string Question = "Are all these known when the slide is taken? Press Enter to start, or type the predictors "
            + $"with commas between them, or '{PilotInterview.None}':";

        var isConfirmed = folder.Read().Request?.Predictors?.SequenceEqual(study.Choices.Predictors) is true;
        while (terminal.CanAsk && !isConfirmed && !drafter.IsEdited)
        {
            var answer = await terminal.AskAsync(Question, "--yes");
            isConfirmed = answer.ToLowerInvariant() is "" or "y" or "yes";
            if (!isConfirmed)
                study = await TryPredictorsAsync(study, PilotInterview.ReadPredictors([answer], new PatientSheets(study.Request)));
        }

        return study;
    }

    /// <summary>Writes protocol and maps, and reads the patients as the study will.</summary>
    public async Task<PilotDraft> DraftAsync(StudyChoices choices, LinkedFiles files)
    {
        choices = await drafter.DraftAsync(choices);
        var study = Study.Load(folder.Protocol, DataPlaces.Of(choices.Request).Folder);
        var isPlanned = choices.Request.Planned is not null;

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

    private async Task<PilotDraft> LinkAndDraftAsync(StudyChoices choices, CancellationToken cancellation)
    {
        var files = await LinkAsync(choices.Request, cancellation);
        if (await doubts.AskForOwnersAsync(choices.Request, files.Inventory) is { } answered)
        {
            choices = choices with { Request = answered };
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
            return await DraftAsync(choices with { Request = choices.Request with { Planned = planned, Encoder = "" } }, files);
        }
        catch (LamellaException)
        {
            // Files without a patient are often the cause of an error about too few patients or classes.
            var ofFiles = files.Inventory with { Doubts = files.Inventory.Doubts.RemoveAll(doubt => doubt.Check is not null) };
            Show(choices.Request, ofFiles.WithoutStops(), shown: null);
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
            var tried = await DraftAsync(new StudyChoices(valid.Request with { Predictors = predictors }), valid.Files);
            tried.Patients.ShowPredictors(terminal);
            return tried;
        }
        catch (LamellaException fault)
        {
            terminal.Say($"{fault.Fault} {fault.Remedy}");
            return await DraftAsync(valid.Choices, valid.Files);
        }
    }
}
