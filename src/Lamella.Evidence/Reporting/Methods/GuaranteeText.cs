namespace Lamella.Evidence;

/// <summary>Describes a <see cref="PrivateRegression"/> and its report for a reader.</summary>
internal static class GuaranteeText
{
    public const string Testing = "Each training patient was tested without her own contribution to the model\u2019s coefficients.";

    public static string DescribeSplit(StudyProtocol protocol)
    {
        var marks = protocol.Split.ReadsMarks
            ? "The hospitals\u2019 tables say who is in the test set, which took no part in training. " : "";
        return $"{marks}{Testing} Her inputs remained in their centre and covariance, and her outcome in the calibration.";
    }

    public static string DescribeFit(StudyProtocol protocol)
    {
        var blocks = InputBlock.List(protocol).Count > 1 ? "Slides and clinical data each got a score: their" : "The";
        return $"The model was fitted from sums with noise, in {PrivateRegression.Rounds} rounds. {blocks} inputs were centred, "
            + "whitened with a ridge penalty, and weighted by their covariance with the outcome. Gradient descent on the loss then gave "
            + "the intercept and the weight of each score.";
    }

    public static string DescribeProtection(StudyProtocol protocol) =>
        $"The model and the figures over all hospitals have differential privacy "
        + $"(epsilon {protocol.Plan.Guarantee!.Epsilon}, delta 1e-5): each "
        + "patient added a vector of length at most 1 to each sum, the hospitals added Gaussian noise, and the sums were composed by "
        + $"Gaussian differential privacy (Dong et al. 2022). {Disclosure.DescribeGuarantee(protocol).Replace('\'', '\u2019')}";

    public static string DescribeFigures(StudyProtocol protocol)
    {
        var variance = protocol.Task is RegressionTask ? "that of normal outcomes" : "that of Hanley and McNeil (1982)";
        if (protocol.Task is MulticlassTask)
            variance += " times K / (K \u2212 1) for K classes";
        return "Each figure is a one-step estimate: a rough value from noisy sums, plus the noisy sum of the patients\u2019 influences on "
            + $"it. Its variance over patients is {variance}, doubled for training patients, and the variance of the noise was added. "
            + "The model\u2019s figure was withheld if the noise expected from the counts of patients "
            + $"had a standard deviation above {OverallConcordance.MaxNoise}.";
    }

    public static IEnumerable<string> ListLimits(ReportModel report)
    {
        yield return "The privacy guarantee pays for few figures. The study has no curves, ratios or subgroups, and does not check "
            + "whether its predictions are calibrated. Counts of patients over all hospitals have noise.";
        if (report.Protocol.Task is RegressionTask)
        {
            yield return "The guarantee limits each patient\u2019s influence, so extreme outcomes count less. If the outcome is skewed "
                + "or has outliers, the ordinary R\u00b2 can lie below the stated interval. Each hospital sees its own exact value.";
        }

        if (RanksTiesByOutcome(report.Protocol))
        {
            yield return "All predictors are categories, so many patients have the same inputs. Testing a training patient without her "
                + "own contribution ranks such patients in the wrong order. The exact figures of single hospitals can therefore be too "
                + "low by about 0.1. Rely on the figure over all hospitals, although the model may partly recognise the hospital.";
        }
        else if (report.Protocol.MainSites.Length > 1)
        {
            yield return "The model may partly recognise the hospital. Each hospital can compare the figure with its own exact one.";
        }

        if (report.Deployment is null)
            yield return "This simulation also shows exact counts and results of single hospitals, which the guarantee does not cover.";
        if (report.Attempts > 1)
        {
            yield return $"The study took {report.Attempts} attempts. Each round that was repeated spent its part of epsilon again, "
                + "within the hospitals\u2019 budgets.";
        }
    }

    /// <summary>Gets whether the figure counts pairs of patients, and leaving out their own terms decides many of these pairs.</summary>
    private static bool RanksTiesByOutcome(StudyProtocol protocol)
    {
        if (protocol.Task is RegressionTask || protocol.Inputs.Bags is not null)
            return false;
        var predictors = protocol.Dictionary.Where(variable => protocol.Inputs.Clinical.Contains(variable.Name));
        if (predictors.Any(variable => variable.Type == VariableType.Number))
            return false;

        // With one column, an own term changes only the model's length, which the test restores.
        return InputBlock.List(protocol)[0].Width > 1;
    }
}
