namespace Lamella.Evidence;

/// <summary>Gives the figure of the clinical data alone in a study whose guarantee pays for no paired test.</summary>
internal static class PrivateSlidesAnswer
{
    /// <returns>Null unless the model reads both slides and clinical data.</returns>
    public static ReportAnswer? Read(ReportView view)
    {
        if (!view.Protocol.Inputs.HasSlidesAndClinical)
            return null;
        var figures = new List<string>();
        foreach (var group in view.Findings.Groups)
        {
            if (group.Figures.Find(FigureKind.ClinicalModel) is { } figure)
                figures.Add($"{ReportFormat.ValueWithInterval(figure)} on the {GroupWords.Of(group).Name}");
        }

        var alone = figures.Count == 0
            ? "The clinical data alone have no figure, because its totals have not arrived."
            : $"The clinical data alone reached {view.MetricName} {ReportFormat.List(figures)}.";
        const string Reason = "Intervals include the noise. The privacy budget pays for no test of the difference.";
        return new ReportAnswer(SlidesAnswer.Question, "This study does not test whether the slides add.", [alone, Reason],
            VerdictKind.Unknown);
    }
}
