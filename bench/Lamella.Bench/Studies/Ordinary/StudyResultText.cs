namespace Lamella.Bench;

/// <summary>Writes the results of ordinary studies for the terminal.</summary>
internal static class StudyResultText
{
    public static string Describe(StudyResult result) =>
        string.Concat(GetLines(result).Select(line => $"  {line.Label,-11} {line.Text.TrimEnd().ReplaceLineEndings("\n    ")}\n"));

    /// <summary>Names the studies by how they ended.</summary>
    public static string Summarise(IReadOnlyCollection<StudyResult> results) =>
        string.Join('\n', results.GroupBy(r => r.End).OrderBy(g => g.Key)
            .Select(g => $"{g.Key}: {string.Join(", ", g.Select(r => r.Name))}"))
        + (results.All(r => r.End == StudyEnd.Skipped) ? "\nNo study ran." : "");

    private static IEnumerable<(string Label, string Text)> GetLines(StudyResult result)
    {
        if (result.Check is { } check)
        {
            yield return ("answer", check.Answer);
            yield return ("headline", Describe(check.Metric, check.Headline) + (check.Model is null ? "" : $"; model '{check.Model}'"));
            yield return ("recomputed", Describe(check.Metric, check.Recomputed));
            if (check.Network is { } network)
                yield return ("network", $"{check.Metric} {network:0.000}");
            if (check.Baseline is not null)
                yield return ("baseline", Describe(check.Metric, check.Baseline));
            yield return ("cohort", check.Cohort.ToString());
        }

        if (result.Time is { } time)
            yield return ("time", $"{time.TotalSeconds:0} s");
        foreach (var reason in result.Reasons.DefaultIfEmpty("The predictions support the headline."))
            yield return (result.End.ToString().ToUpperInvariant(), reason);
    }

    private static string Describe(string metric, Figure? figure) =>
        figure is null ? "no figure" : $"{metric} {figure.Value:0.000} from {figure.Group}";
}
