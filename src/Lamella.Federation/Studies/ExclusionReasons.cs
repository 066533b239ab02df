namespace Lamella.Federation;

/// <summary>The reasons, besides the inclusion criteria, for which a patient in a hospital's tables is not in a study.</summary>
internal static class ExclusionReasons
{
    public const string NoOutcome = "no outcome", NoSlide = "no slide";
    public const string NoSet = "in neither set of the split", Limit = "beyond the map's limit";

    public static ImmutableArray<string> All { get; } = [NoOutcome, NoSet, Limit];

    /// <summary>Gets whether a patient can be excluded for want of a slide. That holds for all models, also a clinical one.</summary>
    public static bool DependsOnSlides(StudyProtocol protocol) => protocol.RequireSlides is true || protocol.Stain is not null;

    /// <summary>Words a reason for readers. A study that names its stain also excludes patients whose slides are all left out.</summary>
    public static string Describe(StudyProtocol protocol, string reason)
    {
        if (reason == NoSlide && protocol.Stain is not null)
            return "no usable slide";

        // Without marks for a split, the test of a finished model leaves out only those whom the model has seen.
        var testsFinishedModel = protocol.IsEvaluation || !protocol.AddedCohorts.IsEmpty;
        var hasMarks = protocol.Split is ColumnSplit or CrossValidation { TestSet: true };
        return reason == NoSet && testsFinishedModel && !hasMarks ? "trained the model" : reason;
    }

    /// <summary>Lists the reasons that a study's criteria give; they apply first.</summary>
    public static IEnumerable<string> ListCriteria(ImmutableArray<Criterion>? include, bool requiresSlides) =>
        (include ?? []).Select(criterion => criterion.DescribeExclusion()).Distinct().Concat(requiresSlides ? [NoSlide] : []);
}
