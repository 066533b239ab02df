namespace Lamella.Federation;

/// <summary>The reasons, besides the inclusion criteria, for which a patient in a hospital's tables is not in a study.</summary>
internal static class ExclusionReasons
{
    public const string NoOutcome = "no outcome", NoSet = "in neither set of the split", Limit = "beyond the map's limit";

    public static ImmutableArray<string> All { get; } = [NoOutcome, NoSet, Limit];
}
