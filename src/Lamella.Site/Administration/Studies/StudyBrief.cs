using static Lamella.Federation.Readable;

namespace Lamella.Site;

/// <summary>Puts a study into the five lines that a data steward reads first. <see cref="StudySummary"/> has the details.</summary>
/// <param name="review">What the check with the hospital's data has found; null before it.</param>
internal sealed class StudyBrief(StudyProtocol protocol, SiteId site, StudyReview? review, HospitalSituation situation)
{
    /// <summary>Number of variables up to which they are named.</summary>
    private const int MaxNames = 5;

    private readonly TrainingPlan plan = protocol.Plan;
    private readonly bool trains = !protocol.IsEvaluation && protocol.MainSites.Contains(site);

    public IReadOnlyList<DossierLine> ListLines() =>
    [
        new("What is asked", DescribeRequest()),
        new("Which data", DescribeData()),
        new("What leaves", $"{protocol.Texts.SummariseReleases(site)} Slides, tables and patients' ids stay here."),
        new("Who sees it", DescribeReaders()),
    ];

    private string DescribeRequest()
    {
        var (others, outcome) = (protocol.Sites.Length - 1, protocol.Task is SurvivalTask ? "survival" : protocol.Task.OutcomeVariables[0]);
        return $"To {(trains ? "train and test" : "test")} {(protocol.Models is null ? "a model that predicts" : "models that predict")} "
            + $"{outcome}{(others == 0 ? "" : $", with {Counted(others, "other hospital")}")}. {UpdateWords.Summarise(protocol)}".TrimEnd();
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

    private string DescribeReaders()
    {
        var sums = $"{ReportFormat.Capital(Disclosure.DescribeAt(protocol, site))}.";
        if (plan.EarlierModel is not null)
            sums += " If no other hospital has new patients, the comparison of both models describes this hospital alone.";
        var results = plan.Recipe.WithholdsScores(trains) ? "the results, with noise" : "this hospital's results";
        return string.Join(' ', [sums, .. protocol.Texts.ListExposures(situation), $"All members see {results}."]);
    }

    /// <inheritdoc cref="RecipeTexts.FindMainRisk"/>
    public MainRisk FindRisk() => protocol.Texts.FindMainRisk(site, review?.GetTrial(), situation);

    /// <inheritdoc cref="RecipeTexts.ListConditions"/>
    public IEnumerable<DossierLine> ListConditions() => protocol.Texts.ListConditions(site, situation);
}
