using System.Text.RegularExpressions;

namespace Lamella.Cli;

/// <summary>The part of an address that says whose heatmaps a pilot shows: those of a hospital, or of an external cohort.</summary>
/// <param name="Class">The place of the explained class, of more than two; null for the usual one.</param>
internal sealed partial record ViewedPatients(SiteId Site, bool IsCohort = false, int? Class = null)
{
    private const string CohortMark = "cohort.";

    /// <returns>Null if the text is no such part.</returns>
    public static ViewedPatients? Parse(string text)
    {
        var parts = Pattern().Match(text).Groups;
        if (!SiteId.IsValid(parts["site"].Value))
            return null;

        int? explained = parts["class"].Success ? int.Parse(parts["class"].Value) : null;
        return new ViewedPatients(new SiteId(parts["site"].Value), parts["cohort"].Success, explained);
    }

    public override string ToString()
    {
        var prefix = IsCohort ? CohortMark : "";
        var suffix = Class is null ? "" : $"~{Class}";
        return prefix + Site + suffix;
    }

    [GeneratedRegex(@"^(?<cohort>cohort\.)?(?<site>[^~]+)(~(?<class>[0-9]{1,3}))?\z")]
    private static partial Regex Pattern();
}
