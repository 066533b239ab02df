namespace Lamella.Worker;

/// <summary>Writes the page of cases that a job asks for.</summary>
internal static class CasePage
{
    /// <summary>The caution for patients whose part in the model's study is unknown.</summary>
    public const string MaybeTrained = "If a model was trained on these patients, its results here are too good.";

    /// <param name="models">The models of the study; the first is the main one.</param>
    /// <param name="patients">The hospital's patients, of whom the test patients can be shown.</param>
    /// <param name="changes">What has changed in their data since the study.</param>
    /// <returns>What readers should know.</returns>
    /// <exception cref="LamellaException">The reader's choices are invalid.</exception>
    public static List<string> Write(ExplainJob job, StudyProtocol protocol, IEnumerable<ExplainedModel> models, SiteExamples patients,
        List<string> changes, Action<JobProgress> progress, CancellationToken cancellation)
    {
        var test = ListTestPatients(protocol, patients);
        if (job.Choices.Patients.Except(test.Select(p => p.PatientId)).FirstOrDefault() is { } missing)
            throw new LamellaException(ErrorCodes.UsageWrong, patients.All.Any(p => p.PatientId == missing)
                    ? $"Patient '{missing}' was used for training. Only test patients are shown."
                    : $"There is no patient '{missing}' with slides.",
                $"Choose another patient, for example: --case {ShellWord.Quote(test[0].PatientId)}");

        var count = Math.Clamp(job.Cases, job.Choices.Patients.Distinct().Count(), test.Length);
        var cautions = new List<string>();
        var others = job.Choices.Passports.Select(folder => OpenOther(folder, job, protocol, cautions)).ToList();
        var haveTrained = !protocol.Plan.Methods[0].TestsTrainingPatients && test[0].Fold is not null;
        var kind = haveTrained ? "training" : "test";
        var whose = job.Study?.Site is not { } id ? MaybeTrained
            : $"These are {count} of the {test.Length} {kind} patients of {NameOf(protocol, id)}"
                + (count < test.Length && job.Choices.Patients.IsEmpty && job.Regions is null ? ", drawn at random." : ".")
                + (haveTrained ? " The model's results for them may be too good." : "")
                + string.Concat(others.Select(m => $" '{m.Name}' may have been trained on them."));
        using var store = job.Store is { } place ? SlideStore.OpenForReading(place) : null;
        using var locator = new SlideLocator(job.Scratch);
        var book = new CaseBook(protocol, [.. models, .. others], store, job.Output, job.Choices)
        {
            Patients = string.Join(' ', changes.Prepend(whose)),
            Regions = job.Regions,
            Archive = patients.All,
            Locator = locator,
            Placed = job.Map.Placed,
        };
        if (job.Choices.IsForQuPath)
            book.WriteMaps(book.Choose(test, count), done => progress(new JobProgress(done, count)), cancellation);
        else
            book.Write(book.Choose(test, count), done => progress(new JobProgress(done, count)), cancellation);
        if (book.UnusedRegions is [var first, ..] unused)
            cautions.Add($"Not used: {Readable.Counted(unused.Count, "region file")}, for example '{first}'. No slide on the page has "
                + "that name, or the region covers no tile.");
        if (book.MissingSlides is [var file, ..] gone)
            cautions.Add($"No pictures for {Readable.Counted(gone.Count, "slide")}, for example '{file}'. Slides must be where they were "
                + "extracted from; 'site explain' needs that folder as --slides.");
        if (book.ArchiveNotice is { } notice)
            cautions.Add(notice);
        return cautions;
    }

    /// <summary>Lists the test patients by name. Where a private network has none, its training patients stand in.</summary>
    /// <exception cref="LamellaException">The hospital has no test patients.</exception>
    public static Example[] ListTestPatients(StudyProtocol protocol, SiteExamples patients)
    {
        var hasOwnTestSet = !protocol.Plan.Methods[0].TestsTrainingPatients && patients.HeldOut.Count > 0;
        var tested = hasOwnTestSet ? patients.HeldOut : patients.Predicted;
        if (tested.Count == 0)
            throw new LamellaException(ErrorCodes.CohortEmpty, "This hospital has no test patients.", "Choose a hospital that has some.");

        return [.. tested.OrderBy(patient => patient.PatientId, StringComparer.Ordinal)];
    }

    /// <summary>Opens a model of another study. It gets the same tiles as the main one, and prepares them in its own way.</summary>
    private static ExplainedModel OpenOther(string folder, ExplainJob job, StudyProtocol main, List<string> cautions)
    {
        var model = TrainedModel.Open(PassportFolder.Open(folder));
        if (model.Protocol.Inputs.Bags is not { Kind: BagKind.Tiles } || !IsSameOutcome(model.Protocol.Task, main.Task))
            throw Unfit("predicts another outcome, or reads no tiles");

        // The main model has chosen the patients. This one is only compared with it, so it may find their slides unlike its own.
        var found = model.Read(job.Map with { Confirmed = job.Map.Confirmed.Add(DataChecks.UnlikeSlides) }, job.MapFile);
        var own = found.Examples.ToDictionary(p => p.PatientId);
        cautions.AddRange(found.Cautions.Select(caution => $"{model.Protocol.Study}: {caution}"));
        return new ExplainedModel(model.Protocol.Study, model.Weights)
        {
            Protocol = model.Protocol,
            Prepare = patient => own.GetValueOrDefault(patient.PatientId) is { Bag: PatientBag bag } prepared
                ? patient with { Fold = null, Covariates = prepared.Covariates, Bag = bag.Of(((PatientBag)patient.Bag!).Tiles) }
                : throw Unfit($"has no result for patient '{patient.PatientId}'"),
        };

        LamellaException Unfit(string why) => new(ErrorCodes.UsageWrong, $"The model in '{folder}' {why}.",
            "Remove it from --beside, and explain it on a page of its own.");
    }

    private static bool IsSameOutcome(TaskSpec a, TaskSpec b) => a.OutcomeVariables.SequenceEqual(b.OutcomeVariables) && (a, b) switch
    {
        (BinaryTask x, BinaryTask y) => x.PositiveName == y.PositiveName,
        (MulticlassTask x, MulticlassTask y) => x.Classes.SequenceEqual(y.Classes),
        _ => a.GetType() == b.GetType(),
    };

    /// <summary>Gets a hospital's name for readers.</summary>
    public static string NameOf(StudyProtocol protocol, SiteId site) =>
        protocol.Sites.First(s => s.Id == site).Name is { Length: > 0 } name ? name : site.Value;
}
