namespace Lamella.Cli;

/// <summary>
/// Takes a study from its folder and table to tested models, in a project that the caller has reserved. Each stage returns what the next
/// needs, and resumes by itself.
/// </summary>
internal sealed class PilotRun
{
    private readonly PilotRequest request;
    private readonly PilotFolder folder;
    private readonly PilotTerminal terminal;
    private readonly PilotExtraction encoding;
    private readonly PilotCheck check;

    public PilotRun(PilotRequest request, PilotFolder folder, PilotTerminal terminal)
    {
        this.request = request;
        this.folder = folder;
        this.terminal = terminal;
        encoding = new PilotExtraction(request, folder, terminal, ConfinedWorker.CreateJobs(request.IsUnconfined));
        check = new PilotCheck(request, folder, encoding, terminal);
    }

    /// <exception cref="LamellaException">An error that the user can fix. What was finished is kept.</exception>
    public async Task<PilotStudy> RunAsync(CancellationToken cancellation)
    {
        var chosen = await CheckAsync(cancellation);
        await PlaceTilesAsync(chosen.Files, cancellation);

        var hasFeatures = chosen.Files.Extraction is null;
        terminal.Say(hasFeatures ? "\n2/4  The features exist, so nothing is extracted" : "\n2/4  Extracting features from the slides");
        var encoded = hasFeatures ? chosen : await ExtractAsync(chosen, cancellation);

        terminal.Say("\n3/4  Training and testing the models");
        var trained = await TrainAsync(encoded, cancellation);
        WriteRival(encoded, trained);
        await new ProjectCohorts(folder, terminal, request.IsUnconfined).TestAsync(cancellation);
        if (trained.UpdateReport() is { } lack)
            terminal.Say(lack);
        CountStudies();
        return trained;
    }

    /// <summary>Checks the table, asks what is open, and stores the request. A run that stops here changes no finished study.</summary>
    /// <exception cref="LamellaException">The table or the folder is invalid, or would give a false result.</exception>
    public async Task<PilotDraft> CheckAsync(CancellationToken cancellation)
    {
        terminal.Say("1/4  Checking the table");
        var files = new DraftFiles(folder);
        var before = folder.IsFinished ? files.Read() : null;
        try
        {
            var drafted = await check.RunAsync(cancellation);
            var settled = drafted.Files.Extraction is null ? drafted : await SettleAsync(drafted, cancellation);
            var confirmed = await check.ChoosePredictorsAsync(settled);
            var rival = ChooseRival(confirmed);
            Store(confirmed, rival);
            return confirmed;
        }
        catch (Exception fault) when (before is not null && fault is LamellaException or OperationCanceledException)
        {
            files.Write(before);
            throw;
        }
    }

    /// <summary>Completes the extraction's choices, and drafts again if they are not the planned ones.</summary>
    private async Task<PilotDraft> SettleAsync(PilotDraft study, CancellationToken cancellation)
    {
        var files = study.Files with { Extraction = await encoding.SettleAsync(study.Files.Extraction!, cancellation) };
        var extraction = encoding.Describe(files.Extraction);
        var planned = study.Request.Planned!;
        if (extraction.ContractSha256 == planned.Extraction.ContractSha256)
            return study with { Files = files };

        var settled = study.Request with { Bags = [folder.Store], Planned = planned with { Extraction = extraction } };
        return await check.DraftAsync(settled, files);
    }

    /// <summary>Takes the rival that was named now or before, and reads it, so that its faults stop the run early.</summary>
    private RivalChoice? ChooseRival(PilotDraft study)
    {
        var stored = folder.Read().Rival;
        var column = request.Rival ?? stored?.Column;
        if (column is null or PilotInterview.None)
            return null;

        var protocol = ProtocolReader.ParseExisting(File.ReadAllText(folder.Protocol), folder.Protocol);
        var hasResult = SeenResults.Find(protocol, folder.Project.ListRun().Select(other => other.Protocol)).Count > 0;
        var isSame = column.Equals(stored?.Column, StringComparison.OrdinalIgnoreCase);
        var choice = isSame ? stored! : new RivalChoice(column, hasResult);
        foreach (var note in new RivalReader(study.Patients.Cohorts, protocol.Task, choice).Notes)
            terminal.Say(note);
        return choice;
    }

    /// <summary>Gives the results the rival's present values, or takes them away.</summary>
    private void WriteRival(PilotDraft study, PilotStudy trained)
    {
        var file = RivalColumn.FileOf(folder.Results);
        if (folder.Read().Rival is { } choice)
            JsonFile.Replace(file, new RivalReader(study.Patients.Cohorts, trained.Protocol.Task, choice).Column);
        else
            DurableFile.Delete(file);
    }

    private void Store(PilotDraft study, RivalChoice? rival)
    {
        var job = study.Files.Extraction;
        var features = job is null ? study.Request.Bags : [];
        var chosen = study.Request with { Force = false, Bags = features };
        var earlier = folder.Read();
        var entry = earlier with
        {
            Request = chosen,
            IsInherited = false,
            Rival = rival,
            ArePredictorsGuessed = earlier.ArePredictorsGuessed && request.Draft.Predictors is null,
            OutcomeSha256 = StoredRequest.HashOutcome(new PatientSheets(study.Request).Table, chosen),
            Slides = job is null ? null : SlideReading.Of(job),
        };
        var setsCriteria = request.Draft.Include.Count > 0 || !chosen.Include.SequenceEqual(earlier.Request?.Include ?? []);
        var follow = FolderMove.Replace(
            (earlier.Request?.Tables[0], chosen.Tables[0]),
            (earlier.Features, entry.Features),
            (earlier.Slides?.Folder, job?.Slides));
        folder.Project.Update(record => record with
        {
            Criteria = setsCriteria ? chosen.Include : record.Criteria,
            Studies = record.WithPaths(follow).Studies.SetItem(folder.Number, entry),
        });

        var lacking = folder.Project.Read().Criteria.Except(chosen.Include).Select(ShellWord.Quote).ToList();
        if (lacking.Count > 0)
            terminal.Say($"Another study has criteria that this one lacks. To use them here: --include {string.Join(' ', lacking)}");
    }

    /// <summary>Finds the slides of another program's features, if a person has named their folder.</summary>
    private async Task PlaceTilesAsync(LinkedFiles files, CancellationToken cancellation)
    {
        var source = request.SlidesOfFeatures ?? folder.Read().SlidesOfFeatures;
        if (!files.AreForeign || !Directory.Exists(source))
        {
            Placement.Delete(folder.FullName);
            return;
        }

        var placer = new TilePlacer(folder.FullName, terminal, request.IsUnconfined);
        if (await placer.PlaceAsync(files.Folder, files.UsedPaths, source, request.Slides.MicronsPerPixel, cancellation))
            DurableFile.Delete(folder.Heatmaps);
        folder.Update(entry => entry with { SlidesOfFeatures = source });
    }

    private async Task<PilotDraft> ExtractAsync(PilotDraft planned, CancellationToken cancellation)
    {
        var files = await encoding.ExtractAsync(planned.Files, cancellation);
        var study = await check.DraftAsync(planned.Request with { Planned = null }, files);
        check.RequireSound(study, shown: planned.Patients.Inventory);
        return study;
    }

    private async Task<PilotStudy> TrainAsync(PilotDraft drafted, CancellationToken cancellation)
    {
        var data = DataPlaces.Of(drafted.Request).Folder;
        var study = Study.Load(folder.Protocol, data);
        var question = PilotQuestion.Of(study.Protocol, folder.Protocol);
        DurableFile.ReplaceText(folder.PathOf(PilotQuestion.FileName), PilotQuestion.Write(question));
        var earlier = new EarlierResults(folder);
        earlier.Prepare(study, terminal);

        // Results that only get a new report keep what was known when they were trained.
        var finished = folder.Project.ListRun();
        var seen = finished.Exists(other => other.Results == folder.Results)
            ? SimulatedReports.Recall(folder.Results, data).Seen
            : FindSeen(study.Protocol, finished, data);
        var options = new SimulationOptions
        {
            Output = folder.Results,
            Parallel = Environment.ProcessorCount,
            HasShownInventory = true,
            Seen = seen,
            EarlierResults = [.. earlier.List().Reverse()],
            TriedStudies = ProjectStudy.CountTried([.. finished, new(folder, folder.Results, study.Protocol)]),
            Command = RerunCommand.Of(["simulate", Relative(folder.Protocol), "--data", Relative(data), "--out", "RESULTS"]),
        };
        await TrainingProgress.ShowAsync(terminal.Output,
            progress => Lamella.Simulation.Simulation.RunAsync(study, options with { Progress = progress }, cancellation));
        earlier.BringBackReviews();
        return new PilotStudy(folder);

        static string Relative(string path) => Path.GetRelativePath(Environment.CurrentDirectory, path);
    }

    /// <summary>An edited study has changed what it had changed before, and what the edit touches. Later studies are no edits.</summary>
    private SeenResults FindSeen(StudyProtocol protocol, List<ProjectStudy> finished, string data)
    {
        var seen = SeenResults.Find(protocol, finished.Select(other => other.Protocol));
        var own = finished.FindAll(other => other.Folder.FullName == folder.FullName);
        own.RemoveAll(other => SeenResults.Find(protocol, [other.Protocol]).Count == 0);
        if (own.Count == 0)
            return seen;

        var before = own.SelectMany(other => SimulatedReports.Recall(other.Results, data).Seen?.Changed ?? []);
        var edited = SeenResults.Find(protocol, own.Select(other => other.Protocol)).Changed;
        return seen with { Changed = [.. before.Union(edited).Order()] };
    }

    /// <summary>Lets each report of the project state how many studies it has tried.</summary>
    private void CountStudies()
    {
        var tried = ProjectStudy.CountTried(folder.Project.ListRun());
        foreach (var study in folder.Project.ListFinished())
        {
            try
            {
                FinishedSimulation.ReportTried(study.Results, study.FindData, tried);
            }
            catch (LamellaException fault)
            {
                terminal.Say($"The report in {study.Results} does not count the later studies. {fault.Fault}");
            }
        }
    }
}
