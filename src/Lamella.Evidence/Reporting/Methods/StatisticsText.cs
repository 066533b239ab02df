namespace Lamella.Evidence;

/// <summary>Describes how the main result, the comparisons and their intervals were calculated.</summary>
internal sealed class StatisticsText(ReportView view)
{
    private const string Doubling = "Variances over patients were doubled, because in a cross-validation each patient\u2019s outcome "
        + "shapes the scores of the others.";

    private const string ScoreInterval = "The interval is a score interval (Newcombe 2006) with the variance of Hanley and McNeil (1982) "
        + "or, where it is larger, of DeLong et al. (1988). Proportions have Wilson intervals.";

    private const string Jackknife = "The interval of R\u00B2 follows from the infinitesimal jackknife.";

    private readonly StudyProtocol protocol = view.Protocol;
    private readonly GroupTotals totals = view.Findings.Groups[0].Totals;

    private string MainResult => protocol.Plan.Groups.Further.IsEmpty
        ? $"The main result is the {view.MetricName} over the test patients{view.Setting.IfSeveral(" of all training hospitals")}"
        : $"The main result is the {view.MetricName} of the released model over the held-out patients";

    private string Seed => protocol.Seeds.Length > 1 ? $", under seed {protocol.Seeds.Min()}" : "";

    /// <summary>Gives the few sentences of the main methods.</summary>
    public string Summarise()
    {
        var scopes = view.Setting.IfSeveral(totals.IsPrivate ? ", over all hospitals" : ", over all hospitals and within hospitals");
        var text = $"Performance was measured by the {view.MetricName} on test patients{scopes}. ";
        if (view.Setting is { IsJoint: true, IsTest: false } && protocol.Baselines.Local)
        {
            text += $"The {view.Setting.Manner} model was compared with each hospital\u2019s own model on the same patients, by the "
                + "interval of their difference. ";
        }

        return view.Findings.Effects.IsEmpty ? text : text + SummariseIntervals();
    }

    /// <summary>Gives the paragraphs of the supplement.</summary>
    public IEnumerable<string> Describe()
    {
        const string Rescaled =
            "The released model was rescaled by its out-of-fold calibration slope. The slope\u2019s logarithm was shrunk "
            + "by its uncertainty, the factor was kept between 0.25 and 4, and the intercepts were fitted again.";
        return view.Findings.Groups[0].Rescaling is null ? DescribeFigures() : DescribeFigures().Append(Rescaled);
    }

    private IEnumerable<string> DescribeFigures()
    {
        if (totals.IsPrivate)
            return [$"{MainResult}.", DescribePrivateFigures()];

        string[] ofTesters = view.Findings.Groups.Any(group => group.Totals.IsPrivate) ? [DescribePrivateFigures()] : [];
        if (!view.IsLocal)
            return [DescribeComparisons(), DescribeMaskedFigures(), .. ofTesters, .. DescribeRivals()];

        var interval = protocol.Task is RegressionTask ? Jackknife : ScoreInterval;
        if (view.Setting.IsPooled)
            return [DescribeComparisons(), protocol.IsEvaluation ? interval : $"{interval} {Doubling}", .. DescribeRivals()];
        if (protocol.Split is not CrossValidation)
            return [$"{MainResult}{Seed}.", interval];
        return [$"{MainResult}{Seed}. The predictions of all folds were taken together.", $"{interval} {Doubling}"];
    }

    private IEnumerable<string> DescribeRivals()
    {
        if (view.Figures.LeftOut is not null)
        {
            yield return $"The training hospitals were also divided into up to {FoldFits.FoldsOf(protocol)} folds that kept each hospital "
                + "whole. Each fold tested the model that the study would have released without it, within each hospital."
                + (protocol.Task is RegressionTask ? " This figure keeps the model\u2019s mean error at each hospital." : "");
        }

        if (view.Figures.Elsewhere?.Value is not null)
            yield return ElsewhereAnswer.DescribeMethod(view);
        if (view.Figures.BetterRivals is not null)
            yield return ElsewhereAnswer.DescribeRivalMethod(view);
    }

    private string SummariseIntervals()
    {
        const string Doubled = " Variances that depend on cross-validated scores were doubled";
        var isDoubled = totals.VarianceFactor > 1 && !protocol.IsPrivate;
        if (view.IsLocal)
        {
            var doubled = isDoubled ? $"{Doubled}, except in plots of calibration and survival." : "";
            return $"Figures were calculated from each patient\u2019s prediction.{doubled}";
        }

        var counts = Join(group => group.Summary);
        return isDoubled ? $"{counts}{Doubled}." : counts;
    }

    private string DescribeComparisons()
    {
        var weight = FigureNotes.DescribeWeight(protocol.Task);
        if (view.Setting.IsTest)
        {
            return $"The main result is the {view.MetricName} over all patients. The figure within hospitals is a mean over hospitals, "
                + $"each weighted by {weight}.";
        }

        var text = MainResult;
        if (!protocol.Plan.Groups.Further.IsEmpty)
            text += ". Verdicts rest on the training patients";
        if (!protocol.Plan.Groups.Further.IsEmpty && protocol.Inputs.HasSlidesAndClinical)
            text += "; the slides are said to add only if the held-out patients confirm it";
        if (!view.Setting.IsJoint)
            return $"{text}{Seed}. A model is called better or worse than another if the interval of their paired difference excludes 0.";

        text += $"{Seed}. Figures within hospitals, and differences between models, are means over hospitals, each weighted by {weight}."
            + FigureNotes.DescribeCentring(protocol.Task);
        if (protocol.Baselines.Local)
        {
            var isByFold = protocol is { Split: CrossValidation, Task: not RegressionTask };
            var pairs = isByFold ? "; this comparison uses pairs of the same fold" : "";
            text += $" Every hospital with {FigureNotes.DescribeOwnModel(protocol)} also trained a model of its own{pairs}.";
        }

        var margin = protocol.Reporting.Verdict?.Margin;
        var nonInferiority = margin is null ? "" : $", and not inferior to own models if it lies above \u2212{margin}";
        return $"{text} A model is called better or worse if the interval of the difference excludes "
            + $"0{nonInferiority}.";
    }

    private string DescribeMaskedFigures()
    {
        var source = view.Setting.IsJoint
            ? "Figures, curves and tables over all hospitals follow from masked sums (federated evaluation)"
            : "Figures, curves and tables follow from sums over the patients";
        var doubling = totals.VarianceFactor > 1 ? $" {Doubling}" : "";
        var minimum = protocol.Reporting.MinimumCell;
        var withheld = minimum > 1 ? $", and withheld it with fewer than {minimum} patients of an outcome" : "";
        return $"{source}. {Join(group => group.Method)} {DescribeOverall()}{doubling} The variance of the noise was added. Each hospital "
            + $"calculated its own result on its own patients{withheld}.";
    }

    private string DescribeOverall()
    {
        if (protocol.Task is RegressionTask)
            return $"Outcomes and predictions were clipped at five declared spreads. {Jackknife}";

        return "Outcomes were tabulated by rank, and each patient was then compared with that table, which removes the error of ranges and "
            + $"noise to the first order. {ScoreInterval}";
    }

    /// <summary>Joins what the groups say about their totals, each sentence once.</summary>
    private string Join(Func<GroupTotals, string?> describe) =>
        string.Join(' ', view.Findings.Groups.Select(group => describe(group.Totals)).OfType<string>().Distinct());

    private string DescribePrivateFigures()
    {
        var variance = protocol.Task is RegressionTask ? "that of normal outcomes" : "that of Hanley and McNeil (1982)";
        if (protocol.Task is MulticlassTask)
            variance += " times K / (K \u2212 1) for K classes";
        var doubled = protocol.IsPrivate && protocol.Plan.Methods[0].TestsTrainingPatients ? ", doubled for training patients" : "";
        var text = "Each figure is a one-step estimate: a rough value from noisy sums, plus the noisy sum of the patients\u2019 influences "
            + $"on it. Its variance over patients is {variance}{doubled}, and the variance of the noise was added.";
        if (view.Findings.Groups.All(group => group.SlideTest is null))
            return text;

        return $"{text} Whether the slides add was tested by the generalised covariance measure (Shah and Peters 2020). It relates the "
            + "bounded residuals of a clinical model to the part of the slides\u2019 score that neither the clinical variables nor the "
            + "hospital predict.";
    }
}
