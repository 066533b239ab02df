namespace Lamella.Evidence;

/// <summary>Says how the model compares with a rival column, and whether the slides add to that.</summary>
internal sealed class RivalAnswer(ReportView view, RivalFindings rival)
{
    private readonly string name = ReportFormat.Quote(rival.Column);
    private readonly double? margin = view.Protocol.Reporting.Verdict?.Margin;

    /// <summary>Two models are equivalent if the 95 % interval of their difference lies within the margin, on both sides.</summary>
    public static VerdictKind Decide(MeanInterval difference, double? margin)
    {
        if (difference.Low > -margin && difference.High < margin)
            return VerdictKind.Equivalent;

        return VerdictRule.Decide(new Interval(difference.Low!.Value, difference.High!.Value), margin: null);
    }

    public ReportAnswer Read()
    {
        var question = $"How does it compare with {name}?";
        if (rival.Difference is not { } difference)
            return new ReportAnswer(question, $"Too few patients have a value of {name}.", [DescribeTiming()], VerdictKind.Unknown);

        var verdict = Decide(difference, margin);
        var later = rival.IsLater ? " Added later." : "";
        string?[] sentences = [DescribeDifference(difference), DescribeSlides(), DescribeTraining(), DescribeTiming()];
        var headline = $"{GetHeadline(verdict)}{GetSlidesHeadline()}{NamePatients()}{later}";
        return new ReportAnswer(question, headline, [.. sentences.OfType<string>()], verdict);
    }

    public string DescribeMethod()
    {
        var use = view.Protocol.Task switch
        {
            MulticlassTask => "was taken as the predicted class",
            RegressionTask => "was scaled to the outcome by least squares on these patients",
            _ => $"was taken as a score, with {(rival.IsReversed ? "lower" : "higher")} values for a higher risk, as these patients showed",
        };
        var slides = rival.SlideCoefficient is null
            ? ""
            : $" Whether the slides add was tested by regressing the outcome on the slide score and the column{view.Setting.Stratified}. "
                + "The column had a term for each of up to five values, or else a quadratic curve.";
        var equivalence = margin is null ? "" : $" Equivalence required its 95 % interval to lie within \u00B1{margin:0.###}.";
        return $"The column {name} {use}. The paired difference in {view.MetricName} had the variance of the infinitesimal jackknife, "
            + $"doubled in a cross-validation, and Student\u2019s t.{equivalence}{slides}";
    }

    private string GetHeadline(VerdictKind verdict) => verdict switch
    {
        VerdictKind.Equivalent => $"The two are equivalent, within {margin:0.###} in {view.MetricName}.",
        VerdictKind.Better => "The model predicts better.",
        VerdictKind.Worse => "The model predicts worse.",
        _ when margin is null => "This study does not show a difference.",
        _ => "A study of this size cannot show that they differ, or that they are equivalent.",
    };

    private string GetSlidesHeadline() => rival.SlideCoefficient?.Low > 0 ? " The slides add to it." : "";

    /// <summary>Held-out patients give the report's headline, so a verdict on others must say so.</summary>
    private string NamePatients() =>
        rival.IsExternal || view.Protocol.Plan.Groups.HeldOut.IsEmpty ? "" : " This rests on the training patients alone.";

    private string? DescribeTraining()
    {
        if (rival.DifferenceInTraining is not { } difference)
            return null;

        var range = ReportFormat.Range(difference.Low, difference.High, signed: true);
        return $"Among the training patients, the difference is {ReportFormat.Difference(difference.Mean)} (95 % interval {range}).";
    }

    private string DescribeDifference(MeanInterval difference)
    {
        var one = rival.IsExternal ? "external patient" : "training patient";
        var patients = rival.Patients > 0 ? ReportFormat.Count(rival.Patients, one) : $"{one}s";
        var range = ReportFormat.Range(difference.Low, difference.High, signed: true);
        var reads = view.Protocol.Inputs.Clinical.Contains(rival.Column) ? " The model reads this column too." : "";
        return $"Among the {patients} with a value, the {view.MetricName} of the model minus that of {name} is "
            + $"{ReportFormat.Difference(difference.Mean)} (95 % interval {range}). That is "
            + $"{ReportFormat.Contrast(rival.OfModel!.Value, difference.Mean)}.{reads}";
    }

    private string? DescribeSlides()
    {
        if (rival.SlideCoefficient is not { Low: { } low, High: { } high } coefficient)
            return view.Protocol.Inputs.Bags is null ? null : "Whether the slides add to it was not tested.";

        var effect = view.Protocol.Task switch
        {
            RegressionTask => $"changes the outcome by {coefficient.Mean:G3} (95 % interval {low:G3} to {high:G3})",
            SurvivalTask => $"has the hazard ratio {DescribeRatio()}",
            _ => $"has the odds ratio {DescribeRatio()}",
        };
        var meaning = low > 0 ? "So the slides add to it." : "So this study does not show that the slides add to it.";
        return $"Adjusted for {name}, one standard deviation of the slide score {effect}. {meaning}";

        string DescribeRatio() => $"{Math.Exp(coefficient.Mean):0.00} (95 % interval {Math.Exp(low):0.00} to {Math.Exp(high):0.00})";
    }

    private string DescribeTiming() => rival.IsLater
        ? "This comparison was added after a result had been seen, so it is exploratory."
        : "This comparison was chosen before the project had a result on this outcome.";
}
