namespace Lamella.Cli;

/// <summary>
/// Decides which study of a project a command means. Another outcome or other features make a further study, so that no finished model
/// is displaced. Any other change trains the same study again.
/// </summary>
internal sealed class StudyChooser(PilotProject project, PilotRequest request, PilotTerminal terminal)
{
    /// <summary>The studies that have had results, each with its present or else its last ones.</summary>
    private readonly List<ProjectStudy> studies =
        [.. project.ListRun().GroupBy(run => run.Folder.Number, (_, runs) => runs.FirstOrDefault(run => !run.IsReplaced) ?? runs.Last())];

    private readonly bool hasFeatures = PatientSheets.HasFeatures(request.Slides.Slides);

    private List<DraftColumn> Columns =>
        field ??= new PatientSheets(new StoredRequest(project.First.Read(), terminal).AddReading(request.Draft)).Columns;

    /// <exception cref="LamellaException">The encoder is unknown.</exception>
    public async Task<PilotFolder> ChooseAsync(CancellationToken cancellation)
    {
        if (studies is not [{ Folder.Number: 0 } first, ..])
            return project.First;

        var (ofSource, source) = hasFeatures ? FindFeatures() : await FindEncoderAsync(cancellation);
        var ofOutcome = studies.FindAll(HasOutcome);
        if (ofSource.Intersect(ofOutcome).FirstOrDefault() is { } same)
            return same.Folder;

        var name = DraftSites.IdOf(NameOutcome());
        if (!ofSource.Contains(first))
            name += $"-{DraftSites.IdOf(source)}";

        var places = Enumerable.Range(1, int.MaxValue).Select(number => number == 1 ? name : $"{name}-{number}");
        var place = places.Select(own => Path.Combine(project.StudiesFolder, own)).First(IsFree);
        var study = PilotProject.FindStudy(place) ?? project.Add(place);
        if (study.Read() is { Request: null } or { IsInherited: true })
            Inherit(study, like: ofOutcome.FirstOrDefault() ?? first, ofSource.FirstOrDefault()?.Folder);
        terminal.Say($"This is a further study of the project, in {study.FullName}. The other studies stay as they are.");
        return study;
    }

    private static string? FindEncoder(PilotFolder study)
    {
        var contract = Path.Combine(study.Store, SlideStoreFolder.ContractName);
        if (!File.Exists(contract))
            contract = Path.Combine(study.FirstLookStore, SlideStoreFolder.ContractName);
        return File.Exists(contract) ? ExtractionContract.Read(contract).Encoder : null;
    }

    /// <summary>An unfinished study of the same name goes on.</summary>
    private bool IsFree(string place) =>
        PilotProject.FindStudy(place) is null ? !DurableFile.IsTaken(place) : !studies.Exists(study => study.Folder.FullName == place);

    /// <summary>Starts a further study with the request and the edits of an earlier one, so that nothing is asked or lost.</summary>
    /// <param name="ofSource">A study with the same features or encoder; null for none.</param>
    private void Inherit(PilotFolder study, ProjectStudy like, PilotFolder? ofSource)
    {
        var entry = like.Folder.Read();
        if (entry.Request is not { } stored)
            return;

        // She may have edited its own files after a run that has stopped.
        if (new DraftFiles(study).Read()?.HasEdits() is not true && new DraftFiles(like.Folder).Read() is { } files)
            new DraftFiles(study).Write(files);

        // A column that the project has used as a time of survival is not known at diagnosis.
        var tasks = HasOutcome(like) ? [] : studies.Select(other => other.Protocol.Task);
        var later = tasks.OfType<SurvivalTask>().SelectMany(task => task.OutcomeVariables);
        var keepsPredictors = HasOutcome(like) || !entry.ArePredictorsGuessed;
        var source = ofSource?.Read();
        var owner = hasFeatures ? null : source?.StoreOwner ?? ofSource?.Number;
        var inherited = new StudyEntry
        {
            Request = stored with
            {
                Include = project.Read().Criteria,
                Predictors = keepsPredictors ? stored.Predictors?.Except(later).ToList() : null,
                Encoder = source?.Request?.Encoder ?? "",
                Bags = hasFeatures && ofSource?.Number == like.Folder.Number ? [request.Slides.Slides] : stored.Bags,
            },
            IsInherited = true,
            ArePredictorsGuessed = keepsPredictors && entry.ArePredictorsGuessed,
            OutcomeSha256 = entry.OutcomeSha256,
            Slides = source?.Slides ?? entry.Slides,
            SlidesOfFeatures = source?.SlidesOfFeatures,
            StoreOwner = owner,
            IsFirstLook = owner is not null && !SlideStoreFolder.IsStore(ofSource!.FullStore),
        };
        study.Update(_ => inherited);
    }

    /// <summary>Finds the studies that have read some of the folder's files, or else those whose features it has replaced.</summary>
    private (List<ProjectStudy> Studies, string Name) FindFeatures()
    {
        var folder = Path.TrimEndingDirectorySeparator(request.Slides.Slides);
        var stamps = BagFiles.List(SlideStoreFolder.BagsIn(folder)).Select(RosterWriter.StampOfFile).ToList();
        var found = studies.FindAll(study => SimulatedRosters.ListStamps(study.Results).Overlaps(stamps));
        if (found.Count == 0)
            found = studies.FindAll(study => study.Folder.Read().Features is { } own && Path.GetRelativePath(own, folder) == ".");
        return (found, request.Draft.Encoder.Length > 0 ? request.Draft.Encoder : Path.GetFileName(folder));
    }

    /// <summary>Without an option, slides get the encoder of the first study.</summary>
    private async Task<(List<ProjectStudy> Studies, string Name)> FindEncoderAsync(CancellationToken cancellation)
    {
        var named = await new PilotEncoder(request, terminal).FindNamedAsync(cancellation);
        var (id, name) = named ?? (FindEncoder(project.First) ?? BuiltInEncoder.Id, StudyExtraction.BuiltInName);
        return (studies.FindAll(study => FindEncoder(study.Folder) == id), name);
    }

    /// <summary>Without an option, the outcome is that of the first study.</summary>
    private bool HasOutcome(ProjectStudy study)
    {
        var task = study.Protocol.Task;
        var first = studies[0].Protocol.Task;
        var isNamed = StoredRequest.NamesOutcome(request.Draft);
        var isSurvival = isNamed ? ListSurvivalColumns().Count > 0 : first is SurvivalTask;
        var columns = isSurvival ? ListSurvivalColumns() : [request.Draft.Outcome];
        if (!isNamed)
            columns = [.. first.OutcomeVariables];

        // A protocol may have other names for the columns from which a time is calculated.
        var stored = study.Folder.Read().Request;
        List<string> own = [.. task.OutcomeVariables, stored?.Outcome ?? "", stored?.Time ?? ""];
        var hasColumns = columns.TrueForAll(column => own.Contains(column, StringComparer.OrdinalIgnoreCase));
        return hasColumns && (task is SurvivalTask) == isSurvival && HasCodes(stored, task);
    }

    /// <summary>Gets whether the options divide the outcome's codes as a study did, if they say anything about that.</summary>
    private bool HasCodes(StudyDraftRequest? stored, TaskSpec task)
    {
        var draft = request.Draft;
        if (draft.IsOutcomeNumber)
            return task is RegressionTask;
        if (draft.Positive.Count == 0)
            return true;

        var wanted = draft.Positive.SelectMany(codes => codes.Split(',')).Select(CodeNormaliser.KeyOf).ToHashSet();
        var earlier = (stored?.Positive ?? []).SelectMany(codes => codes.Split(',')).ToList();
        if (earlier.Count == 0 && task is BinaryTask guessed)
            earlier = [guessed.PositiveName];
        return wanted.SetEquals(earlier.Select(CodeNormaliser.KeyOf));
    }

    /// <summary>Lists the named columns of a survival outcome, the time first; empty for another outcome.</summary>
    private List<string> ListSurvivalColumns()
    {
        var draft = request.Draft;
        var isEvent = OutcomeBesideTime.IsEvent(draft.Outcome, draft.Time, draft.Event + draft.Censored);
        if (draft.Outcome.Length > 0 && !isEvent)
            return [];

        var written = isEvent ? draft.Outcome : draft.Event + draft.Censored;
        var eventColumn = written.Contains('=') ? ColumnOption.Parse(written, Columns).Column : written;
        return [.. new[] { draft.Time, eventColumn }.Where(column => column.Length > 0)];
    }

    private string NameOutcome()
    {
        if (!StoredRequest.NamesOutcome(request.Draft))
            return studies[0].Protocol.Task.OutcomeVariables[0];
        return ListSurvivalColumns().FirstOrDefault(request.Draft.Outcome);
    }
}
