namespace Lamella.Federation;

/// <summary>Says what a question asks and what its answer reveals, for pages and terminals alike.</summary>
internal static class QuestionWords
{
    public static string Protection { get; } = $"Each count leaves with random noise of about {QuestionCounts.Noise} patients, and more "
        + "for the variables. The coordinator and all hospitals see the noisy counts and your name, permanently. An answer spends epsilon "
        + $"{QuestionCounts.Epsilon:0.0} of the privacy budget of every patient in the table. Several answers spend less than the sum of "
        + "their epsilons. An answer commits the hospital to no study.";

    public static IEnumerable<(string What, string Words)> Describe(StudyQuestion question) =>
    [
        ("Outcome", DescribeOutcome(question)),
        ("Patients", DescribePatients(question)),
        ("Variables", string.Join(", ", question.Inputs.DefaultIfEmpty("None"))),
        ("Slides", question.Encoder is { } encoder ? $"Yes. Encoder: {DescribeContract(question) ?? encoder}" : "None"),
        .. question.Analyses is { } analyses ? [("Analyses", DescribeAnalyses(analyses))] : Array.Empty<(string, string)>(),
        ("Hospitals", string.Join(", ", question.Sites.Select(site => site.Id))),
    ];

    public static string DescribeOutcome(StudyQuestion question) => question.Task switch
    {
        SurvivalTask task => $"{Name(question.Find(task.Time))}; the event is {Name(question.Find(task.Event))}",
        BinaryTask task => $"{Name(question.Find(task.Outcome))}: {question.Outcomes[1]} against {question.Outcomes[0]}",
        MulticlassTask task => $"{Name(question.Find(task.Outcome))}: {string.Join(", ", task.Classes)}",
        var task => $"{Name(question.Find(task.OutcomeVariables[0]))}, a number",
    };

    public static string DescribePatients(StudyQuestion question) => "All with a known outcome"
        + DescribeSlide(question)
        + (question.Include is { } criteria ? $", and with {string.Join(" and ", criteria.Select(c => c.Describe()))}" : "")
        + (question.Updates is { } earlier ? $". Only those who were not in the study {earlier} are counted" : "");

    /// <summary>Lists every count. One that noise has made negative is shown as 0.</summary>
    public static IEnumerable<(string What, string Words)> Describe(StudyQuestion question, QuestionCounts counts) =>
    [
        ("Eligible", $"{Show(counts.Eligible)} ({List(question.Outcomes, counts.Outcomes)})"),
        ("Excluded", List(question.Reasons, counts.Excluded)),
        .. question.Predictors.Zip(counts.Values, (variable, cells) => (variable.Name, List(["missing", .. variable.Codes], cells))),
        .. question.Encoder is null ? Array.Empty<(string, string)>() : [("Slides", DescribeSlides(counts))],
    ];

    public static string DescribeSlides(QuestionCounts counts) => counts.Slides switch
    {
        null => "Not extracted yet, and so not counted",
        { Declared: { } declared } => $"Declared encoder: {declared.Describe()}",
        var slides => $"{slides.Dimension} features, contract {Readable.Hash(slides.Contract)}",
    };

    /// <returns>Null if the question has no slides, or names its encoder only in words.</returns>
    public static string? DescribeContract(StudyQuestion question) =>
        question.Extraction?.Describe() ?? question.DeclaredContract?.Describe();

    public static string Show(long count) => $"{Math.Max(0, count):N0}";

    public static string List(IEnumerable<string> names, IEnumerable<long> cells) =>
        string.Join(", ", names.Zip(cells, (name, cell) => $"{name}: {Show(cell)}"));

    private static string DescribeAnalyses(AnalysesSpec analyses)
    {
        var parts = new List<string>();
        if (analyses.AdjustFor is [_, ..] terms)
            parts.Add($"ratios adjusted for {string.Join(", ", terms)}");
        if (analyses.Subgroups is { } groups)
            parts.Add($"subgroups by {string.Join(", ", groups.Select(group => group.Variable))}");
        if (analyses.Thresholds is { } thresholds)
            parts.Add($"thresholds of {string.Join(" and ", thresholds)}");
        if (analyses.RiskGroups is { } count)
            parts.Add($"{count} risk groups");
        if (analyses.Times is { } times)
            parts.Add($"survival at the times {string.Join(", ", times)}");
        return $"Only in a study under the agreement: {string.Join("; ", parts.DefaultIfEmpty("the usual ones"))}";
    }

    private static string DescribeSlide(StudyQuestion question)
    {
        if (question.Encoder is null)
            return "";
        return Stains.Selects(question.Stain) ? $" and a slide stained with {question.Stain}" : " and a slide";
    }

    private static string Name(Variable variable) => variable.Meaning.Length > 0 ? $"{variable.Name} ({variable.Meaning})" : variable.Name;
}
