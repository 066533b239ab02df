namespace Lamella.Simulation;

/// <summary>
/// Runs studies with all sites in this process. Trains each site alone, the ensemble of the local models, every federated strategy, and a
/// pooled model; all from the same initial model, and all tested on every site's test patients.
/// </summary>
public static class Simulation
{
    /// <summary>
    /// Runs a study, or continues it: keeps finished arms, and resumes others after their last finished round or pass. A finished study
    /// does not change at all, unless seeds or files are added; then its report goes to <see cref="EarlierReports"/> first.
    /// </summary>
    /// <param name="options">Output folder, seeds and parallelism.</param>
    /// <exception cref="LamellaException">An error that the user can fix; no file is incomplete.</exception>
    public static async Task<StudyOutcome> RunAsync(Study study, SimulationOptions options, CancellationToken cancellation = default)
    {
        TorchEngine.UseCard(options.CudaRuntime);
        TorchEngine.UseThreads(LearningOptions.Default.Threads);
        study = study.AsBegunIn(options.Output);
        var protocol = study.Protocol;
        RequireCurrent(study, options);
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Parallel, 1);
        if (protocol.Plan.Methods.FirstOrDefault(m => m.Custom is { Code: null }) is { } lacking)
            throw new LamellaException(ErrorCodes.UsageWrong, $"The custom strategy '{lacking.Name}' has no code.",
                "Run the study from the C# program that has it (docs/guides/researcher/csharp.md), or remove the strategy.");
        if (protocol.Plan.Methods.Any(m => m.Custom is not null) && OutputFolder.IsStarted(options.Output))
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"The output folder {options.Output} already has a study. One with a "
                + "custom strategy never continues, because its code may have changed.", "Delete the folder, or choose an empty one.");

        (study, var seeds) = AddSeeds(study, options.Output, options.Seeds.Count == 0 ? protocol.Seeds : options.Seeds);
        protocol = study.Protocol;

        // A study that has begun keeps its slides.
        study = study.WithSlidesOf(options.Output).Shared();
        var models = study.EachModel().Select(model => new SimulatedModel(model, seeds, options)).ToList();
        var ofPolicy = options.Policy is { } policy ? SimulatedApprovals.Require(study, seeds, policy) : [];
        var widest = SimulatedReports.FindWidest(models);
        var shared = new SharedSlides(protocol, widest.Cohorts.DistinctBy(cohort => cohort.Site));
        if (shared.ListFaults().FirstOrDefault().Fault is { } copied)
            throw copied;
        var differences = new SlideReview(protocol, widest.Cohorts.DistinctBy(cohort => cohort.Site)).CompareBags();
        foreach (var note in SiteNotes.Describe(models.SelectMany(m => m.Notes))
            .Concat(ofPolicy.Distinct()).Concat(shared.ListWarnings())
            .Concat(differences.Select(difference => $"Warning: {difference}")))
            options.Progress.WriteNote(note);

        var content = new StudyContent(study);
        var inventory = CheckInventory(widest.TakeInventory(), hasBegun: OutputFolder.IsStarted(options.Output), options);
        using var folder = OutputFolder.Open(options.Output, study, content, LocalStudy.Applies(study, options));
        if (LocalStudy.FindObstacle(study, options) is { } protection)
            options.Progress.WriteNote(protection);
        var reporting = new SimulatedReports(protocol, folder);
        var writers = models.ConvertAll(m => m.CreateWriter(folder.Enter(PlaceOf(m.Protocol))));
        var places = models.Select(m => folder.Enter(PlaceOf(m.Protocol))).Append(folder);
        var reasons = places.Select(place => ResultsPassport.FindReplacementReason(place.FullName));
        if (reasons.OfType<string>().FirstOrDefault() is { } reason)
        {
            options.Progress.WriteNote($"{reason} Replace every copy that you gave away, and do not share the one in 'earlier'.");
        }
        else if (content.IsListedIn(folder.FullName) && writers.TrueForAll(w => w.ReadFinished() is not null)
            && models.Select(m => m.CreateWriter(folder).ReadFinished()).FirstOrDefault(outcome => outcome is not null) is { } finished)
        {
            writers.Append(models[0].CreateWriter(folder)).ToList().ForEach(writer => writer.WriteMaps());
            if (SharingNote.OffersUnclearedFiles(folder.FullName))
            {
                options.Progress.WriteNote("The public files in this folder can describe single patients, and are written again. "
                    + "Replace every copy that you gave away, and do not share those in 'earlier'.");
                return reporting.Write(reporting.Describe(models, content.Sha256), keepsEarlier: true);
            }

            options.Progress.WriteNote(
                $"The study in this folder is already finished, with the seeds {string.Join(", ", seeds)}. Nothing was changed.");
            return finished;
        }

        if (EarlierReports.Keep(folder.FullName) is { } earlier)
            options.Progress.WriteNote($"The folder gets a new report. The earlier one is kept in {earlier}.");
        new KeptModels(study, widest.Cohorts).Take(options.EarlierResults, folder, options.Progress);
        SimulatedRosters.Write(study, seeds, folder);
        inventory.Write(folder.PathOf(Inventory.FileName));
        using var bags = new BagCache(options.BagCacheMegabytes);
        using var gate = new SemaphoreSlim(options.Parallel);

        // A model on slides is compared with its clinical baseline, and a network may be averaged with a regression. These come first.
        var ordered = models.OrderBy(m => protocol.ClinicalBaselineOf(m.Name) is not null)
            .ThenBy(m => m.Protocol.Model.AverageWith is not null);
        foreach (var (i, model) in ordered.Index())
        {
            if (protocol.Models is not null)
                options.Progress.WriteNote($"Model {i + 1} of {models.Count}: {ModelWords.Describe(model.Protocol)}");
            var trainer = new ArmTrainer(options, gate, bags) { Context = GetContext(model) };
            await model.TrainAsync(folder.Enter(PlaceOf(model.Protocol)), trainer, cancellation);
        }

        if (folder.IsLocal && !protocol.IsEvaluation)
            new SlidesAlone(folder).Fit(models, cancellation);
        SimulatedReports.Remember(options);
        var reports = reporting.Describe(models, content.Sha256);
        foreach (var (writer, report) in writers.Zip(reports))
            writer.WriteModel(report);
        if (protocol.Models is not null)
            folder.CopyModel(PlaceOf(reports.Single(r => r.IsPrimary).Protocol), protocol.Study);
        return reporting.Write(reports, keepsEarlier: true);

        ModelContext GetContext(SimulatedModel model)
        {
            var regression = protocol.Models is null ? null : models.Find(other => other.Name == model.Protocol.Model.AverageWith);
            return new ModelContext
            {
                IsPrimary = protocol.Models is null || protocol.Primary == model.Name,
                ReadClinical = reporting.FindClinical(model.Protocol),
                ReadRegression = regression is null ? null
                    : seed => regression.ReadAsAveraged(model.Protocol, folder.Enter(PlaceOf(regression.Protocol)), seed),
            };
        }

        string PlaceOf(StudyProtocol model) => SimulatedReports.PlaceOf(protocol, model);
    }

    /// <summary>Gets the seeds of a run, with its study. Seeds that the folder already contains stay in the results.</summary>
    internal static (Study Study, List<ulong> Seeds) AddSeeds(Study study, string output, IEnumerable<ulong> asked)
    {
        var protocol = study.Protocol;
        var begun = OutputFolder.SeedsIn(Path.Combine(output, SimulatedReports.PlaceOf(protocol, protocol)));
        var seeds = begun.Union(asked).Order().ToList();
        return (NeedsOwnSeeds(protocol, seeds) ? study.With(protocol with { Seeds = [.. seeds] }) : study, seeds);
    }

    /// <summary>Refuses retired keys. A finished study trains nothing, and a local one sends no totals, so these still open.</summary>
    private static void RequireCurrent(Study study, SimulationOptions options)
    {
        var protocol = study.Protocol;
        var places = protocol.IsRetired ? [] : protocol.EachModel().Select(model => SimulatedReports.PlaceOf(protocol, model));
        var isFinished = File.Exists(Path.Combine(options.Output, ResultsFile.ResultsName))
            || places.All(place => File.Exists(Path.Combine(options.Output, place, ArmTrainer.TallyFile)));
        var retired = RetiredKeys.Find(protocol).FirstOrDefault();
        if (retired is null && !isFinished && (protocol.ChoosesByResult() || !LocalStudy.Applies(study, options)))
            retired = RetiredKeys.FindForRun(protocol);
        if (retired is not null)
            throw new LamellaException(ErrorCodes.ProtocolInvalid, $"The study has '{retired.Name}', which is retired.", retired.Remedy);
    }

    /// <summary>Stops a new study whose data would give a false result, and says its warnings. A study that has begun runs on.</summary>
    private static Inventory CheckInventory(Inventory inventory, bool hasBegun, SimulationOptions options)
    {
        if (hasBegun)
            inventory = inventory.WithoutStops();
        foreach (var line in options.HasShownInventory ? [] : inventory.Outcome!.ListLines())
            options.Progress.WriteNote(PrintableText.Of(line));
        inventory.RequireNoStop(hasMap: true);
        foreach (var warning in options.HasShownInventory ? [] : inventory.ListWarnings(hasMap: true))
            options.Progress.WriteNote($"Warning: {warning}");
        return inventory;
    }

    /// <summary>Gets whether other seeds make another study: one run trains the fits of all.</summary>
    private static bool NeedsOwnSeeds(StudyProtocol protocol, List<ulong> seeds) =>
        (protocol.Split is CrossValidation && seeds.Except(protocol.Seeds).Any())
        || seeds[0] != protocol.Seeds.Min() || protocol.Strategies.Any(strategy =>
            FoldFits.FindLeader(protocol, new RunId("", strategy.Name, seeds[0])) is not null);
}
