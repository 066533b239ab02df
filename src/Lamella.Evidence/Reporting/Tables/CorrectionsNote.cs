namespace Lamella.Evidence;

/// <summary>Says how many slides the hospitals have excluded or outlined by hand.</summary>
internal static class CorrectionsNote
{
    /// <returns>Null if the study does not count them.</returns>
    public static XElement? Build(ReportView view)
    {
        var flows = view.Findings.Groups.Select(group => group.Flow).OfType<FlowCounts>().ToList();
        if (!flows.Exists(flow => flow.Corrections is not null))
            return null;

        if (flows.Exists(flow => flow.IsWithheld))
            return El("p", El("b", "Corrections by hand."), $" {PublicGroup.Reason}");

        // The groups' noise is independent, so its variances add.
        var noise = Math.Sqrt(flows.Sum(flow => flow.CountNoise * flow.CountNoise));
        var small = ShownCount.Small(view.Protocol.Reporting.MinimumCell);
        var excluded = Show(flows.ConvertAll(flow => flow.Corrections!.Excluded), noise, small);
        var outlined = Show(flows.ConvertAll(flow => flow.Corrections!.Outlined), noise, small);
        return El("p", El("b", "Corrections by hand."),
            $" Slides that a pathologist excluded: {excluded}. Analysed slides with outlines: {outlined}.");
    }

    /// <param name="small">The range that stands for a hidden count.</param>
    private static string Show(List<double?> counts, double noise, ShownCount small)
    {
        var low = (int)Math.Round(counts.Sum(count => count ?? small.Low));
        var high = (int)Math.Round(counts.Sum(count => count ?? small.High));
        var total = new ShownCount(low, high);
        if (noise == 0)
            return $"{total}";

        // Noise alone could give a count within three standard deviations of 0.
        return low < 3 * noise ? "none or a few" : $"about {total}";
    }
}
