namespace Lamella.Cli;

/// <summary>Reads a pilot's patients as its study will, also before their slides are extracted.</summary>
internal sealed class PilotPatients
{
    /// <summary>Below these numbers, a fold of five has fewer than four patients, or lacks an outcome.</summary>
    private const int MinPatients = 20, MinOfOutcome = 5;

    private readonly StudyProtocol protocol;
    private readonly List<SiteSource> sources;
    private readonly List<Cohort> cohorts;
    private readonly List<(CohortPatient Patient, string Site)> patients;
    private readonly List<string> withoutSlide;

    /// <param name="planned">The slides that will be extracted; null if the bags exist.</param>
    /// <exception cref="LamellaException">The table is invalid.</exception>
    public PilotPatients(Study study, PlannedStore? planned)
    {
        protocol = study.Protocol;
        sources = [.. study.Sites.Values];
        cohorts = [.. study.Sites.Select(site => Read(site.Key, site.Value, hasBags: planned is null))];
        var all = cohorts.SelectMany(cohort => cohort.Patients, (cohort, patient) => (Patient: patient, Site: cohort.Site.Value)).ToList();
        var linked = planned?.Slides.Select(slide => slide.Patient).ToHashSet(ComposedText.Comparer);
        patients = all.FindAll(own => linked?.Contains(own.Patient.Id) ?? true);

        var excluded = cohorts.SelectMany(cohort => cohort.Reasons).Where(reason => reason.Value == ExclusionReasons.NoSlide);
        withoutSlide = [.. all.Except(patients).Select(own => own.Patient.Id), .. excluded.Select(reason => reason.Key)];
    }

    /// <summary>Gets the hospitals that have patients, the largest first.</summary>
    public List<SiteId> Hospitals =>
        [.. patients.CountBy(own => own.Site).OrderByDescending(count => count.Value).Select(count => new SiteId(count.Key))];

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

    /// <summary>Shows who takes part, the predictors, and what may be wrong with them.</summary>
    public void Show(PilotTerminal terminal)
    {
        terminal.Say($"{patients.Count:N0} patients have a slide and an outcome.");
        if (withoutSlide.Count > 0)
            terminal.Say($"Excluded without a slide: {Readable.Counted(withoutSlide.Count, "patient")}, for example {withoutSlide[0]}.");

        var clinical = protocol.Inputs.Clinical;
        terminal.Say(clinical.IsEmpty ? "Predictors: the slides alone." : $"Predictors: the slides, and {string.Join(", ", clinical)}.");
        var reviews = clinical.Select((_, index) => new VariableReview(protocol, cohorts, index)).ToList();
        foreach (var review in cohorts.Count == 1 ? reviews : [])
            terminal.Say($"  {review.Name}: {review.Summary(cohorts[0]).ReplaceLineEndings("; ")}");
        foreach (var finding in reviews.SelectMany(review => review.Find()).DistinctBy(finding => (finding.Variable, finding.Fault)))
            terminal.Say($"Check {finding.Variable}: {finding.Words}.");

        var rows = patients.ConvertAll(own => (own.Patient.Values, own.Patient.OutcomeValue, own.Patient.OutcomeTime));
        if (LeakWarning.Of(protocol, [.. rows], [.. patients.Select(own => own.Site)]) is { } leak)
            terminal.Say(leak);
        foreach (var doubt in SiteDoubts.Describe(cohorts, withRemedy: true))
            terminal.Say(doubt);
        foreach (var warning in QuotedCodes.ListWarnings(protocol, [.. sources.Zip(cohorts)]))
            terminal.Say(warning);
    }

    private static LamellaException TooFew(string fault) =>
        new(ErrorCodes.CohortEmpty, fault, "Add patients with their slides, or correct what is listed above. Then repeat the command.");

    private Cohort Read(SiteId site, SiteSource source, bool hasBags)
    {
        var map = hasBags ? source.Map : source.Map with { Bags = "" };
        return CohortReader.Read(protocol, site, map, source.Folder, protocol.Seeds[0]);
    }
}
