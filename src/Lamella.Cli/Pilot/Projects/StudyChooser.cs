namespace Lamella.Cli;

/// <summary>
/// Decides which study of a project a command means. Another outcome or other features make a further study, so that no finished model
/// is displaced. Any other change trains the same study again.
/// </summary>
internal sealed class StudyChooser(PilotProject project, PilotRequest request, PilotTerminal terminal)
{
    private readonly List<PilotFolder> finished = project.ListFinished();
    private readonly bool hasFeatures = PatientSheets.HasFeatures(request.Slides.Slides);

    /// <summary>Opens and reserves the study's folder; null if it is the project's first.</summary>
    /// <exception cref="LamellaException">The encoder is unknown, or the folder is in use.</exception>
    public async Task<PilotFolder?> OpenAsync(CancellationToken cancellation)
    {
        if (!project.First.IsFinished)
            return null;

        var source = hasFeatures ? DescribeFeatures() : await FindEncoderAsync(cancellation);
        var ofSource = finished.FindAll(study => Reads(study, source.Id));
        var ofOutcome = finished.FindAll(HasOutcome);
        if (ofSource.Intersect(ofOutcome).FirstOrDefault() is { } same)
            return same == project.First ? null : new PilotFolder(same.FullName);

        var name = DraftSites.IdOf(NameOutcome());
        if (!ofSource.Contains(project.First))
            name += $"-{DraftSites.IdOf(source.Name)}";
        return Begin(name, like: ofOutcome.FirstOrDefault() ?? project.First, hasFeatures ? null : ofSource.FirstOrDefault());
    }

    private static StudyProtocol ReadProtocol(PilotFolder study) => ResultsProtocol.Read(study.Results);

    private static string? FindEncoder(PilotFolder study)
    {
        var contract = Path.Combine(study.Store, SlideStoreFolder.ContractName);
        return File.Exists(contract) ? ExtractionContract.Read(contract).Encoder : null;
    }

    /// <summary>Starts a further study with the answers of an earlier one, so that nothing is asked twice.</summary>
    /// <param name="owner">The study whose store it shares; null for none.</param>
    private PilotFolder Begin(string name, PilotFolder like, PilotFolder? owner)
    {
        var places = Enumerable.Range(1, int.MaxValue).Select(number => project.PlaceOf(number == 1 ? name : $"{name}-{number}"));
        var study = new PilotFolder(places.First(place => PilotFolder.Find(place) is not { IsFinished: true }));
        if (!File.Exists(study.Protocol))
        {
            // A column that the project has used as a time of survival is not known at diagnosis.
            var record = like.Read();
            var later = finished.Select(one => ReadProtocol(one).Task).OfType<SurvivalTask>().SelectMany(task => task.OutcomeVariables);
            study.Save(record with
            {
                Predictors = HasOutcome(like) ? record.Predictors : record.Predictors.RemoveRange(later),
                DraftSha256 = null,
                OptionsSha256 = null,
                Number = finished.Count,
                Store = owner is null ? null : Path.GetRelativePath(study.FullName, owner.FullStore),
                IsFirstLook = owner is not null && !SlideStoreFolder.IsStore(owner.FullStore),
            });
        }

        terminal.Say($"This is a further study of the project, in {study.FullName}. The other studies stay as they are.");
        return study;
    }

    private (string Id, string Name) DescribeFeatures()
    {
        var folder = Path.TrimEndingDirectorySeparator(request.Slides.Slides);
        return (folder, request.Draft.Encoder.Length > 0 ? request.Draft.Encoder : Path.GetFileName(folder));
    }

    /// <summary>Without an option, slides get the encoder of the first study.</summary>
    private async Task<(string Id, string Name)> FindEncoderAsync(CancellationToken cancellation)
    {
        var named = await new PilotEncoder(request, terminal).FindNamedAsync(cancellation);
        return named ?? (FindEncoder(project.First) ?? BuiltInEncoder.Id, StudyExtraction.BuiltInName);
    }

    /// <param name="source">The folder of the features, or the encoder of the slides.</param>
    private bool Reads(PilotFolder study, string source)
    {
        if (!hasFeatures)
            return FindEncoder(study) == source;
        if (SlideStoreFolder.IsStore(study.Store))
            return study.Store == source;

        // Features that are gone from their place have been moved, or replaced on purpose.
        var earlier = study.Read().Answers?.Bags[0];
        return !Directory.Exists(earlier) || Path.TrimEndingDirectorySeparator(earlier) == source;
    }

    /// <summary>Without an option, the outcome is that of the first study.</summary>
    private bool HasOutcome(PilotFolder study)
    {
        var task = ReadProtocol(study).Task;
        var draft = request.Draft;
        var first = ReadProtocol(project.First).Task;
        var isNamed = PilotInterview.NamesOutcome(draft);
        var isSurvival = isNamed ? ListSurvivalColumns().Count > 0 : first is SurvivalTask;
        var columns = isSurvival ? ListSurvivalColumns() : [draft.Outcome];
        if (!isNamed)
            columns = [.. first.OutcomeVariables];

        var hasColumns = columns.TrueForAll(column => task.OutcomeVariables.Contains(column, StringComparer.OrdinalIgnoreCase));
        return hasColumns && (task is SurvivalTask) == isSurvival && HasCodes(study, task);
    }

    /// <summary>Gets whether the options divide the outcome's codes as a study did, if they say anything about that.</summary>
    private bool HasCodes(PilotFolder study, TaskSpec task)
    {
        var draft = request.Draft;
        if (draft.IsOutcomeNumber)
            return task is RegressionTask;
        if (draft.Positive.Count == 0)
            return true;

        var wanted = draft.Positive.SelectMany(codes => codes.Split(',')).Select(CodeNormaliser.KeyOf).ToHashSet();
        var earlier = (study.Read().Answers?.Positive ?? []).SelectMany(codes => codes.Split(',')).ToList();
        if (earlier.Count == 0 && task is BinaryTask guessed)
            earlier = [guessed.PositiveName];
        return wanted.SetEquals(earlier.Select(CodeNormaliser.KeyOf));
    }

    /// <summary>Lists the named columns of a survival outcome, the time first; empty for another outcome.</summary>
    private List<string> ListSurvivalColumns()
    {
        var draft = request.Draft;
        var eventColumn = (draft.Event + draft.Censored).Split('=')[0];
        if (OutcomeBesideTime.IsEvent(draft.Outcome, draft.Time, eventColumn))
            return [draft.Time, draft.Outcome];
        return draft.Outcome.Length > 0 ? [] : [.. new[] { draft.Time, eventColumn }.Where(column => column.Length > 0)];
    }

    private string NameOutcome()
    {
        if (!PilotInterview.NamesOutcome(request.Draft))
            return ReadProtocol(project.First).Task.OutcomeVariables[0];
        return ListSurvivalColumns().FirstOrDefault(request.Draft.Outcome);
    }
}
