using MathNet.Numerics.Distributions;

namespace Lamella.Evidence;

/// <summary>Answers whether the slides add under differential privacy. Only held-out patients have the budget for a test.</summary>
internal static class PrivateSlidesAnswer
{
    /// <returns>Null unless the model reads both slides and clinical data.</returns>
    public static ReportAnswer? Read(ReportView view)
    {
        if (!view.Protocol.Inputs.HasSlidesAndClinical)
            return null;

        // The largest group answers, whatever another one shows.
        if (view.Findings.Groups.Where(group => group.SlideTest is not null).MaxBy(group => group.SlideTest!.Patients) is { } tested)
            return Judge(view, tested);

        List<string> sentences = [.. DescribeClinical(view)];
        if (view.Protocol is { IsEvaluation: true, Analyses.SlideMirror: null })
            return Untested(["The model\u2019s passport lacks what the test needs."]);

        sentences.Add(PrivateReports.HasDetails(view.Protocol)
            ? $"There is no test of the difference: {PrivateCurves.DescribeNeed(view.Protocol.Task)}"
            : "The privacy budget pays for no test of the difference.");
        return Untested(sentences);

        static ReportAnswer Untested(List<string> reasons) =>
            new(SlidesAnswer.Question, "This study does not test whether the slides add.", reasons, VerdictKind.Unknown);
    }

    public static string Describe(SlideTest test) =>
        $"Among roughly {ReportFormat.Count(test.Patients, "held-out patient")}, the score test of the slides beside the clinical data "
            + $"gave z = {test.Z:0.00;\u22120.00} ({ShowP(test)}), with the noise of differential privacy.";

    private static string ShowP(SlideTest test) => ReportFormat.P(2 * Normal.CDF(0, 1, -Math.Abs(test.Z)));

    private static ReportAnswer Judge(ReportView view, GroupFindings group)
    {
        var test = group.SlideTest!;
        var place = GroupWords.Of(group).Place;
        var evidence = Describe(test);
        if (test.Z > Interval.Z95)
        {
            var clinical = new AdjustmentText(view.Protocol, dropped: []).ClinicalData;
            return new ReportAnswer(SlidesAnswer.Question, $"Yes: {place}, the slides tell more than {clinical}; {ShowP(test)}.",
                [evidence, $"The test does not measure how much the {view.MetricName} gains."], VerdictKind.Better);
        }

        var headline = $"This study does not show that the slides add. It could have found a gain of about {test.Detectable:0.00} in "
            + $"{view.MetricName}.";
        return new ReportAnswer(SlidesAnswer.Question, headline, [evidence, "A smaller gain may well exist."], VerdictKind.NotShown);
    }

    private static IEnumerable<string> DescribeClinical(ReportView view)
    {
        var figures = new List<string>();
        foreach (var group in view.Findings.Groups)
        {
            if (group.Figures.Find(FigureKind.ClinicalModel) is { } figure)
                figures.Add($"{ReportFormat.ValueWithInterval(figure)} on the {GroupWords.Of(group).Name}");
        }

        if (figures.Count > 0)
            yield return $"The clinical data alone reached {view.MetricName} {ReportFormat.List(figures)}. Intervals include the noise.";
    }
}
