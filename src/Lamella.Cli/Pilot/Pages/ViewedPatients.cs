using System.Text.RegularExpressions;

namespace Lamella.Cli;

/// <summary>The part of an address that says whose heatmaps a study shows: those of a hospital, or of one in an external cohort.</summary>
/// <param name="Cohort">Null for the study's own patients.</param>
/// <param name="Class">The place of the explained class, of more than two; null for the usual one.</param>
internal sealed partial record ViewedPatients(SiteId Site, SiteId? Cohort = null, int? Class = null)
{
    /// <returns>Null if the text is no such part.</returns>
    public static ViewedPatients? Parse(string text)
    {
        var parts = Pattern().Match(text).Groups;
        if (!SiteId.IsValid(parts["site"].Value) || (parts["cohort"].Success && !SiteId.IsValid(parts["cohort"].Value)))
            return null;

        int? explained = parts["class"].Success ? int.Parse(parts["class"].Value) : null;
        SiteId? cohort = parts["cohort"].Success ? new SiteId(parts["cohort"].Value) : null;
        return new ViewedPatients(new SiteId(parts["site"].Value), cohort, explained);
    }

    public override string ToString()
    {
        var prefix = Cohort is null ? "" : $"{Cohort}.";
        var suffix = Class is null ? "" : $"~{Class}";
        return prefix + Site + suffix;
    }

    [GeneratedRegex(@"^((?<cohort>[^.~]+)\.)?(?<site>[^~]+)(~(?<class>[0-9]{1,3}))?\z")]
    private static partial Regex Pattern();
}
