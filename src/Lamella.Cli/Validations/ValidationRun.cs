namespace Lamella.Cli;

/// <summary>
/// Tests a finished model on one cohort: (1) match and account for its data, (2) leave out who trained the model, (3) run the study that
/// <c>study evaluate</c> drafts, (4) test the pilot's other models too, and (5) adjust the risks if that is wanted.
/// </summary>
internal sealed class ValidationRun(ValidationFolder folder, PilotTerminal terminal, bool isUnconfined, CancellationToken cancellation)
{
    private readonly PilotFolder? pilot = PilotProject.FindStudy(folder.Request.Model);
    private readonly string passport = ResultsPassport.Find(folder.Request.Model);
    private ValidationRequest request = folder.Request;

    /// <summary>The inventory of the folder of slides; null for features.</summary>
    private Inventory? slides;

    private string InventoryFile => folder.PathOf(Inventory.FileName);

    /// <summary>Gets the passport where its model was trained, beside which the training patients are known.</summary>
    private string Original => field ??= ValidationFolder.FindOriginal(passport);

    /// <exception cref="LamellaException">An error that the user can fix. Extracted slides are kept.</exception>
    public async Task RunAsync()
    {
        var model = PassportFolder.Open(passport).ReadProtocol();
        var map = await MapAsync(model);                                                                  // (1)
        var study = Draft(map, sameIds: []);
        var patients = new PilotPatients(study, slides, isPlanned: false, hasBegun: false);
        if (await ListSamePeopleAsync(patients) is [_, ..] same)                                          // (2)
        {
            study = Draft(map, same);
            patients = new PilotPatients(study, slides, isPlanned: false, hasBegun: false);
        }

        Show(patients.Inventory);
        var examples = new Lazy<CohortExamples>(() => new CohortExamples(passport, request.Name, study.Sites));
        var doubts = new ValidationDoubts(request, terminal).Check(patients, examples, study.Sites.Values.First().Map);
        await PlaceTilesAsync(map, patients.Inventory);
        await TestAsync(study, doubts);                                                                   // (3)
        CopyPassport();
        AddToPilot(study);                                                                                // (4)
        RecordSlides(examples.Value);
        if (pilot is not null && CohortRival.Write(pilot, folder) is { } fault)
            terminal.Say(fault);
        if (request.Adjusts is true && model.Task is BinaryTask)                                          // (5)
            folder.Adjust();
    }

    private async Task<SiteMap> MapAsync(StudyProtocol model)
    {
        var matcher = new CohortMatcher(model, terminal, request.Matches) { IsOfStudyTable = request.Rows is not null };
        async Task<SiteMap> MatchAsync(SiteMap unmatched)
        {
            if (request.Files is { } files)
                request = request with { Files = files with { PatientColumn = unmatched.Tables[0].Patient } };

            try
            {
                return await matcher.MatchAsync(unmatched);
            }
            finally
            {
                folder.Save(request = request with { Matches = [.. matcher.Matches] });
            }
        }

        if (request.Rows is { } rows)
            return await MatchAsync(SelectRows(rows));

        var map = await JobProgressBar.ShowAsync("slides", progress =>
        {
            var mapper = new NewPatientMapper(passport, folder.FullName, ConfinedWorker.CreateJobs(isUnconfined), progress)
            {
                Terminal = terminal,
                Match = MatchAsync,
                BeforeEncoding = inventory => slides = inventory,
                Store = request.Store,
                OtherStores = ListOtherStores(),
            };
            return mapper.MapAsync(request.Files!, cancellation);
        });
        var store = slides is null ? null : Path.GetFileName(SlideStoreFolder.FindStoreOf(map.Bags));
        var stamps = await CohortChooser.ListStampsAsync(request.Files!, isUnconfined, cancellation);
        folder.Save(request = request with { Store = store, Stamps = stamps });
        if (slides is not null)
        {
            var stored = SlideStore.ReadRows(SlideStoreFolder.FindStoreOf(map.Bags)!);
            slides = slides with { Files = StoredFiles.Complete(slides.Files, request.Files!.Slides!, stored) };
        }

        return map;
    }

    /// <summary>Lists the stores of the same cohort under the project's other studies.</summary>
    private List<string> ListOtherStores()
    {
        var cohorts = (pilot?.Project.List() ?? []).SelectMany(study => study.ListCohorts());
        var others = cohorts.Where(other => other.FullName != folder.FullName && other.Name == request.Name);
        return [.. others.Select(other => Path.Combine(other.Extracted, other.Request.Store ?? "")).Where(SlideStore.HasCatalogue)];
    }

    /// <summary>Gets the pilot's own map with the filter of the external patients.</summary>
    private SiteMap SelectRows(HeldOutRows rows)
    {
        var trained = Study.LoadResults(pilot!.Results, pilot.FindData()).Sites.Values.First();
        var map = MapReader.WithFullPaths(trained.Map, trained.Folder);
        var hospitals = pilot.Read().Request!.Site;
        var ofHospital = map.Where.Keys.Where(column => column.Equals(hospitals, StringComparison.OrdinalIgnoreCase));
        return map with { Where = map.Where.RemoveRange(ofHospital).SetItem(rows.Column, rows.Values), Split = null };
    }

    /// <summary>Gets the maps of the cohort's hospitals. The cohort's own name is kept for the map of all.</summary>
    private Dictionary<SiteId, SiteMap> Divide(SiteMap map)
    {
        if (request.Files?.SiteColumn is not { } column)
            return new() { [request.Name] = map };

        var maps = new Dictionary<SiteId, SiteMap>();
        foreach (var (name, own) in HospitalMaps.Divide(map, column))
        {
            var id = DraftSites.IdOf(name);
            var isTaken = id == request.Name.Value || maps.ContainsKey(new SiteId(id));
            maps[new SiteId(isTaken ? $"{id}-{maps.Count + 1}" : id)] = own;
        }

        return maps;
    }

    /// <param name="sameIds">The patients who trained the model with other slides.</param>
    private Study Draft(SiteMap map, List<string> sameIds)
    {
        map = map with { Confirmed = [.. map.Confirmed.Union(request.Confirmed)] };
        var hospitals = Divide(map);
        EvaluationDrafter.Draft(passport, protocolFile: null, [.. hospitals.Keys.Select(id => id.Value)], folder.Protocol, replaces: true);
        TrainedSlidesFile.Write(Original, folder.Files);
        if (sameIds.Count > 0)
            TrainedSlidesFile.AddPatients(folder.Files, sameIds);

        var data = folder.FindPlaces().Folder;
        hospitals.TryAdd(request.Name, map);
        foreach (var (hospital, own) in hospitals)
            DurableFile.ReplaceText(folder.MapOf(hospital), MapWriter.WriteWhole(own, data));

        var title = PassportFolder.Open(passport).Passport.Title;
        return Study.Load(folder.Protocol, data).With(protocol => protocol with
        {
            Title = $"External validation: {title}",
            Question = $"How well does the model work for the patients of {ReportFormat.Quote(request.Name.Value)}?",
            OneComputer = protocol.Sites.Length > 1 ? true : null,
        });
    }

    /// <summary>Lists the remaining patients whose ids have trained the model, if a person says that these are the same people.</summary>
    /// <exception cref="LamellaException">Nobody has said so.</exception>
    private async Task<List<string>> ListSamePeopleAsync(PilotPatients patients)
    {
        if (ModelOrigin.Find(Original) is not { } origin)
            return [];

        string KeyOf(string id) => request.Rows is null ? CodeNormaliser.KeyOfId(id) : id;
        var trained = origin.ListTrainedIds().Select(KeyOf).ToHashSet();
        var equal = patients.Ids.Where(id => trained.Contains(KeyOf(id))).ToList();

        if (equal.Count == 0)
            return [];
        if (request.Rows is not null)
            return AreNumberedApart(patients, equal) ? [] : equal;

        if (request.AreEqualIdsSame is null)
        {
            var question = $"{Readable.Counted(equal.Count, "patient has", "patients have")} the id of one who trained the model, such "
                + $"as '{equal[0]}', but other slides. Are these the same people, who are then left out, or other ones?";
            var option = $"--equal-ids {ValidationRequest.Same}, or: --equal-ids {ValidationRequest.Other}";
            var answer = await terminal.ChooseAsync(question, option, [ValidationRequest.Same, ValidationRequest.Other]);
            folder.Save(request = request with { AreEqualIdsSame = answer == ValidationRequest.Same });
        }

        return request.AreEqualIdsSame is true ? equal : [];
    }

    /// <summary>Within one table an id is one person, unless the outcomes show that each cohort numbers its own patients.</summary>
    private bool AreNumberedApart(PilotPatients external, List<string> equal)
    {
        var training = Study.LoadResults(pilot!.Results, pilot.FindData());
        var trained = new PilotPatients(training, slides: null, isPlanned: false, hasBegun: true);
        if (CohortOverlap.FindRepeatedIds(trained.Cohorts.Concat(external.Cohorts).Select(own => own.Cohort)) is null)
            return true;

        // Cohorts that each count from 1 share most ids of the smaller one. A few shared ids are patients who are in both.
        if (2 * equal.Count < Math.Min(trained.Ids.Distinct().Count(), external.Ids.Count()))
            return false;
        if (request.Confirmed.Contains(DataChecks.PatientIds))
            return true;

        terminal.Say($"{Readable.Counted(equal.Count, "patient has", "patients have")} the id of one who trained the model, such as "
            + $"'{equal[0]}'. If these are other people, repeat the pilot with: --confirm {DataChecks.PatientIds}");
        return false;
    }

    /// <exception cref="LamellaException">The data would give a false result.</exception>
    private void Show(Inventory inventory)
    {
        if (request.Rows is not null)
            inventory = inventory.ExplainFilter(InventoryReasons.OtherCohort, _ => true);
        inventory.Write(InventoryFile);
        InventoryWriter.Write(inventory, InventoryFile, hasMap: false, terminal.Output);
        inventory.RequireNoStop(hasMap: false);
    }

    private async Task PlaceTilesAsync(SiteMap map, Inventory inventory)
    {
        var ofPilot = request.Rows is null ? null : Placement.Read(pilot!.FullName);
        if (ofPilot is not null)
        {
            ofPilot.Write(folder.FullName);
            return;
        }

        if (request.SlidesOfFeatures is not { } source)
        {
            Placement.Delete(folder.FullName);
            return;
        }

        ImmutableArray<string> files = [.. inventory.Files.Where(file => file.IsUsedSlide).Select(file => file.Path)];
        var placer = new TilePlacer(folder.FullName, terminal, isUnconfined);
        if (await placer.PlaceAsync(map.Bags, files, source, request.Files!.MicronsPerPixel, cancellation))
            DurableFile.Delete(folder.Heatmaps);
    }

    private async Task TestAsync(Study study, ImmutableArray<string> doubts)
    {
        if (!StudyContent.IsIn(folder.Results, study))
        {
            // The pilot's results lose the cohort first, so that they never have figures which the cohort itself has replaced.
            if (pilot is not null)
                DurableFile.Delete(CohortPredictions.FolderOf(pilot.Results, request.Name));
            if (OutputFolder.IsStarted(folder.Results))
                terminal.Say($"The model, data or analyses of '{request.Name}' have changed. Earlier results: {folder.SetAside()}");
        }

        var options = new SimulationOptions
        {
            Output = folder.Results,
            HasShownInventory = true,
            Doubts = doubts,
            IsOfPilot = pilot is not null,
            Command = RerunCommand.Of(["validate", folder.FullName]),
        };
        await Lamella.Simulation.Simulation.RunAsync(study, options, cancellation);
    }

    private void AddToPilot(Study study)
    {
        if (pilot is null || CohortPredictions.List(pilot.Results).Contains(request.Name))
            return;

        var cohorts = new AddedCohorts(pilot.Results, ResultsProtocol.Read(pilot.Results));
        var warnings = folder.ReadFindings().Warnings.Where(warning => warning.Kind == WarningKind.Data).Select(warning => warning.Text);
        if (cohorts.Test(request.Name, study.Sites, [.. warnings], cancellation) is not { } other)
            return;

        terminal.Say($"Warning: the pilot's report leaves this cohort out, because some of its slides are in the cohort '{other}' too.");
        var place = ShellWord.Quote(pilot.PlaceOfCohort(other));
        if (request.Rows is null)
            terminal.Say($"To let it replace that cohort, repeat the command with: --out {place}");
    }

    /// <summary>Lets later predictions give a result for slides like these.</summary>
    private void RecordSlides(CohortExamples examples)
    {
        if (examples.Slides.Summarise(AdjustmentFile.Identify(passport)) is not { } tested)
            return;

        TestedSlidesFile.Write(folder.FullName, tested);
        if (pilot is not null && CohortPredictions.List(pilot.Results).Contains(request.Name))
            TestedSlidesFile.Write(CohortPredictions.FolderOf(pilot.Results, request.Name), tested);
    }

    private void CopyPassport()
    {
        var unfinished = folder.Passport + DurableFile.TemporaryExtension;
        DurableFile.Delete(unfinished);
        DurableFile.CreateFolder(unfinished);
        foreach (var name in PassportFolder.FileNames.Where(name => File.Exists(Path.Combine(passport, name))))
            File.Copy(Path.Combine(passport, name), Path.Combine(unfinished, name));
        DurableFile.Delete(folder.Passport);
        DurableFile.PlaceFolder(unfinished, folder.Passport);
    }
}
