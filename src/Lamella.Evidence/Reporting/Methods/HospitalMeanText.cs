namespace Lamella.Evidence;

/// <summary>Describes the statistics of a study without masked totals, for the methods of a paper.</summary>
internal static class HospitalMeanText
{
    public static string DescribeComparison(StudyProtocol protocol, string metric, bool hasInterval)
    {
        if (!protocol.Baselines.Local || protocol.Strategies.IsEmpty)
            return "The study does not compare federated models with those of single hospitals.";

        var question = $"The main comparison is the difference in {metric} between the federated model ({protocol.Strategies[0].Name}) and "
            + "each hospital\u2019s own model on that hospital\u2019s test patients, averaged over hospitals with equal weight.";
        if (!hasInterval)
            return $"{question} The hospitals did not sign what its interval needs.";

        var margin = protocol.Reporting.Verdict?.Margin;
        var nonInferiority = margin is null ? "" : $", and not inferior if the interval lies above \u2212{margin}";
        return $"{question} Its interval covers chance in training (variance over seeds) and in the choice of patients (DeLong or "
            + "infinitesimal jackknife, enlarged for overlapping training sets after Nadeau and Bengio), combined as in reader studies "
            + "(Obuchowski and Rockette). It is a 95 % interval, or a 99 % interval if a hospital tested fewer than 20 patients of the "
            + "rarer outcome, counting every patient who was tested under any seed. By a rule fixed beforehand, the federated model is "
            + $"called better or worse if the interval excludes 0 and the study has at least {MeanDifference.MinSeeds} seeds, all of whose "
            + $"models had been trained until their loss hardly fell{nonInferiority}. Results of single hospitals are corrected for their "
            + "number (Holm).";
    }

    public static string DescribeSignedFigures(StudyProtocol protocol)
    {
        var text = protocol.Setting.DescribeSigning(protocol);
        text += " A hospital\u2019s own interval is one over its patients: of an AUC after Newcombe (2006), otherwise by bootstrap "
            + $"({protocol.Reporting.Bootstrap:#,0} replicates).";
        if (protocol.Reporting.MinimumCell > 1)
            text += $" Hospitals withhold results on outcome groups of fewer than {protocol.Reporting.MinimumCell} patients.";
        return text;
    }

    public static string DescribeSimulatedFigures(StudyProtocol protocol)
    {
        var text = "";
        if (MetricSet.For(protocol.Task).Primary.Name == MetricNames.Auc)
        {
            text = "The 95 % interval of an AUC is a score interval (Newcombe 2006) with the variance of Hanley and McNeil (1982) or, "
                + "where it is larger, of DeLong et al. (1988). ";
        }

        text += $"Other intervals are 95 % percentile bootstrap intervals ({protocol.Reporting.Bootstrap:#,0} replicates) over patients, "
            + "stratified by outcome group. For means and differences, each resampled patient is used for all seeds and both models, so "
            + "testing the same patients under several seeds does not narrow the interval. They are not corrected for multiple "
            + "comparisons.";
        if (protocol.Reporting.MinimumCell > 1)
            text += $" Results on outcome groups of fewer than {protocol.Reporting.MinimumCell} patients are withheld.";
        return text;
    }
}
