namespace Lamella.Federation;

/// <summary>The reasons, besides the inclusion criteria, for which a patient in a hospital's tables is not in a study.</summary>
internal static class ExclusionReasons
{
    public const string NoOutcome = "no outcome", NoSlide = "no slide";
    public const string NoSet = "in neither set of the split", Limit = "beyond the map's limit";

    public static ImmutableArray<string> All { get; } = [NoOutcome, NoSet, Limit];

    /// <summary>Lists the reasons that a study's criteria give; they apply first.</summary>
    public static IEnumerable<string> ListCriteria(ImmutableArray<Criterion>? include, bool requiresSlides) =>
        (include ?? []).Select(criterion => criterion.DescribeExclusion()).Distinct().Concat(requiresSlides ? [NoSlide] : []);
}
