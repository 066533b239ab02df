namespace Lamella.Cli;

/// <summary>Reads a pilot's patients as its study will, also before their slides are extracted.</summary>
internal sealed class PilotPatients
{
    /// <summary>Below these numbers, a fold of five has fewer than four patients, or lacks an outcome.</summary>
    private const int MinPatients = 20, MinOfOutcome = 5;

    private readonly StudyProtocol protocol;
    private readonly List<(SiteSource Source, Cohort Cohort)> cohorts;
    private readonly List<(CohortPatient Patient, SiteId Site)> patients;

    /// <param name="slides">The inventory of the folder of slides; null for features.</param>
    /// <param name="isPlanned">Whether these slides have yet to be extracted.</param>
    /// <param name="hasBegun">Whether the study has results, so that the checks only warn.</param>
    /// <exception cref="LamellaException">The table or a bag is invalid.</exception>
    public PilotPatients(Study study, Inventory? slides, bool isPlanned, bool hasBegun)
    {
        protocol = study.Protocol;
        var known = new KnownPatients { Planned = isPlanned ? [.. slides!.Files.Where(file => file.IsUsedSlide)] : null };
        cohorts = [.. study.Sites.Select(site => (site.Value, Read(site.Key, site.Value, known)))];
        var taken = new StudyInventory(protocol, cohorts, slides);
        patients = [.. taken.Patients];
        var inventory = taken.Take(readsBags: !isPlanned);
        Inventory = hasBegun ? inventory.WithoutStops() : inventory;
    }

    public Inventory Inventory { get; }

    public IReadOnlyList<(SiteSource Source, Cohort Cohort)> Cohorts => cohorts;

    public IEnumerable<string> Ids => patients.Select(own => own.Patient.Id);

    /// <param name="what">What these patients have.</param>
    /// <exception cref="LamellaException">They are too few.</exception>
    public static void RequirePatients(int count, string what)
    {
        if (count < MinPatients)
            throw TooFew($"A pilot needs at least {MinPatients} patients with {what}, and there are {count}.");
    }

    /// <exception cref="LamellaException">The patients or their events are too few to train and test a model.</exception>
    public void RequireEnough()
    {
        RequirePatients(patients.Count, "a slide and an outcome");
        if (protocol.Task is RegressionTask)
            return;

        var counts = patients.CountBy(own => own.Patient.OutcomeValue).ToDictionary();
        var isSurvival = protocol.Task is SurvivalTask;
        var rarer = isSurvival ? counts.GetValueOrDefault(1) : counts.Values.OrderDescending().ElementAtOrDefault(1);
        var what = isSurvival ? "the event" : "the rarer outcome";
        if (rarer < MinOfOutcome)
            throw TooFew($"A pilot needs at least {MinOfOutcome} patients with {what}, and there are {rarer}.");
    }

    /// <summary>Shows the predictors, and what may be wrong with them.</summary>
    public void ShowPredictors(PilotTerminal terminal)
    {
        var read = cohorts.ConvertAll(own => own.Cohort);
        var clinical = protocol.Inputs.Clinical;
        terminal.Say(clinical.IsEmpty ? "Predictors: the slides alone." : $"Predictors: the slides, and {string.Join(", ", clinical)}.");
        var reviews = clinical.Select((_, index) => new VariableReview(protocol, read, index)).ToList();
        foreach (var review in read.Count == 1 ? reviews : [])
            terminal.Say($"  {review.Name}: {review.Summary(read[0]).ReplaceLineEndings("; ")}");
        foreach (var finding in reviews.SelectMany(review => review.Find()).DistinctBy(finding => (finding.Variable, finding.Fault)))
            terminal.Say($"Check {finding.Variable}: {finding.Words}.");
        foreach (var warning in QuotedCodes.ListWarnings(protocol, [.. cohorts]))
            terminal.Say(warning);
    }

    private static LamellaException TooFew(string fault) =>
        new(ErrorCodes.CohortEmpty, fault, "Add patients with their slides, or correct what is listed above. Then repeat the command.");

    private Cohort Read(SiteId site, SiteSource source, KnownPatients known)
    {
        if (source.Trained is { } trained)
            known = known with { IsTrained = trained.Contains, TrainedSlides = trained.Slides ?? [] };
        known = known with { Begun = source.Begun };
        return CohortReader.ReadWith(protocol, site, source.Map, source.Folder, protocol.Seeds[0], site, known);
    }
}
