using static Lamella.Federation.Readable;

namespace Lamella.Site;

/// <summary>Puts a study into the five lines that a data steward reads first. <see cref="StudySummary"/> has the details.</summary>
/// <param name="review">What the check with the hospital's data has found; null before it.</param>
internal sealed class StudyBrief(StudyProtocol protocol, SiteId site, StudyReview? review)
{
    /// <summary>Number of variables up to which they are named.</summary>
    private const int MaxNames = 5;

    /// <summary>The share of recognised patients from which the risk is grave.</summary>
    private const int GravePercent = 50;

    private readonly TrainingPlan plan = protocol.Plan;
    private readonly bool trains = !protocol.IsEvaluation && protocol.MainSites.Contains(site);

    private bool IsHidden => AuditTexts.IsHiddenFromAll(protocol);

    public IReadOnlyList<DossierLine> ListLines() =>
    [
        new("What is asked", DescribeRequest()),
        new("Which data", DescribeData()),
        new("What leaves", $"{DescribeReleases()} Slides, tables and patients' ids stay here."),
        new("Who sees it", DescribeReaders()),
    ];

    private string DescribeRequest()
    {
        var (others, outcome) = (protocol.Sites.Length - 1, protocol.Task is SurvivalTask ? "survival" : protocol.Task.OutcomeVariables[0]);
        return $"To {(trains ? "train and test" : "test")} {(protocol.Models is null ? "a model that predicts" : "models that predict")} "
            + $"{outcome}{(others == 0 ? "" : $", with {Counted(others, "other hospital")}")}. {UpdateWords.Describe(protocol)}".TrimEnd();
    }

    private string DescribeData()
    {
        List<string> read = protocol.Dictionary.Length > MaxNames ? [Counted(protocol.Dictionary.Length, "clinical variable")]
            : [.. protocol.Dictionary.Select(variable => variable.Name)];
        if (protocol.Inputs.Bags is not null)
            read.Add("features from slides");
        var patients = review is null ? "The patients whom the hospital chooses" : StudySummary.CountPatients(protocol, review);
        return $"{patients}: {ReportFormat.List(read)}.";
    }

    private string DescribeReleases()
    {
        if (plan.CoversAll)
            return "Only sums and counts over patients, with the noise of a guarantee.";
        return $"{(trains ? "Model updates, and sums, counts" : "Sums, counts")} and the model's accuracy over groups of patients.";
    }

    private string DescribeReaders() => $"{ReportFormat.Capital(Disclosure.DescribeAt(protocol, site))}. "
        + $"All members see {(plan.WithholdsScores(trains) ? "the results, with noise" : "this hospital's results")}.";

    /// <summary>Names the gravest risk that applies: patients' values, then their outcomes, then who took part.</summary>
    public MainRisk FindRisk() => review switch
    {
        _ when !trains && !plan.CoversAll => new(TallyTexts.SummariseRisk(protocol, site)),
        { Leak: { Rebuilt: > 0 } leak } => new(
            $"A trial attack computed the data of {leak.Rebuilt:N0} of {leak.Patients:N0} patients from this hospital's updates."
            + (IsHidden ? " Only the sum with other hospitals hides them." : ""), IsGrave: true),
        _ when plan.Guarantee is { } privacy => new(
            $"Whoever holds patients' data may tell who took part. Differential privacy limits this (epsilon {privacy.Epsilon:0.##})."),
        { Membership.WorstOutcomes: { } read } when AuditTexts.IsRevealing(read) => new(
            $"Whoever holds a patient's other data may read the outcome from the sums. A trial attack was right for {read.OfMembers} % "
            + $"of the training patients, and for {read.OfOthers} % of others. To limit this, ask for differential privacy.",
            IsGrave: true),
        _ when !IsHidden => new("Whoever reads this hospital's updates may compute patients' data from them, or tell who took part."),
        { MinPatients: < TallyRules.MinOwnPatients } =>
            new("So few patients are hidden only by those of the other hospitals, which must not cooperate with the coordinator."),
        { Membership.FromSums: { } sums } => new(
            "Whoever holds patients' data may tell who took part. A trial attack "
            + $"recognised {sums} %; guessing finds {100 * PrivacyAccountant.FalseAlarms:0} %.",
            IsGrave: sums >= GravePercent),
        _ => new("Assume that whoever holds patients' data can tell who took part."),
    };
}

/// <param name="IsGrave">Whether a trial attack on this hospital's own data has succeeded.</param>
internal sealed record MainRisk(string Words, bool IsGrave = false);
