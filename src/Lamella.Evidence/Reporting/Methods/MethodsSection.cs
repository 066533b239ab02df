namespace Lamella.Evidence;

/// <summary>Describes the methods in sentences that a paper can use.</summary>
internal static class MethodsSection
{
    public static XElement Build(ReportView view) => Section(
        "methods",
        "Methods",
        El("p", Class("small"), "Written from the protocol that was run, for use in a paper. The file protocol.yaml has every setting."),
        El("h3", "Patients"),
        El("p", Patients(view)),
        El("h3", "Outcome and predictors"),
        El("p", PredictorText.Outcome(view.Protocol)),
        PredictorText.List(view.Protocol),
        El("p", string.Join(' ', PredictorText.Preparation(view))),
        El("h3", "Models and training"),
        El("p", ModelText.Describe(view.Protocol)),
        El("p", string.Join(' ', TrainingText.Federated(view))),
        El("p", string.Join(' ', TrainingText.Baselines(view))),
        ModelsSection.Methods(view),
        !view.Protocol.Plan.Sum.IsMasked ? null
            : new[] { El("h3", "Privacy"), El("p", string.Join(' ', PrivacyText.Describe(view))) },
        El("h3", "Statistical analysis"),
        El("p", view.Basis.DescribeVerdict(view)),
        El("p", view.Basis.DescribeStatistics(view.Protocol)),
        El("p", $"Software: Lamella {typeof(MethodsSection).Assembly.GetName().Version?.ToString(3)}. SHA-256 of the protocol: "
            + $"{Readable.Hash(view.Model.Results.ProtocolSha256)}."));

    private static string Patients(ReportView view)
    {
        var (sites, p) = (view.Model.Sites, view.Protocol);
        int train = sites.Sum(s => s.TrainPatients), test = sites.Sum(s => s.TestPatients);
        var external = p.Sites.Count(s => s.Role == SiteRole.External);
        return $"The study included {view.Basis.DescribePatients(sites.Sum(s => s.CountPatients(p)))}"
            + $" of {ReportFormat.Count(p.Sites.Length, "hospital")}"
            + (p.Sites.Length - sites.Count(s => s.CountPatients(p) > 0) is > 0 and var silent ? $" ({silent} of them reported none)" : "")
            + (p.Split is FoldSplit or CrossValidation || p.Plan.RoundsCounts ? ". "
                : $": {train:#,0} for training and {test:#,0} for testing{view.Basis.Words.Counted}. ")
            + (p.Include is { } criteria ? $"Inclusion criteria: {string.Join("; ", criteria.Select(c => c.Describe()))}. Patients in whom "
                + "one of these was unknown were excluded. " : "")
            + (external > 0 && !p.IsEvaluation ? $"{ReportFormat.Count(external, "hospital")} only tested the models. " : "") + Split(p)
            + (p.Split.ValidationShare is not { } share || p.IsEvaluation ? "" : $" Beforehand it set aside {100 * share:0.#} % of its "
                + "patients for validation, the same under every seed; no model was trained or tested on them.")
            + $" Seeds: {string.Join(", ", ProtocolYaml.SeedsAsWritten(p.Split, p.Seeds))}.";
    }

    private static string Split(StudyProtocol p)
    {
        var strata = p.Plan.Guarantee is not null ? ", for each patient independently" : p.Task is RegressionTask ? ""
            : $", stratified by {(p.Task is SurvivalTask ? "event" : "class")}";
        return p.Split switch
        {
            _ when p.IsEvaluation => "Each hospital tested the model on all its patients.",
            SeededSplit s => $"Each hospital drew {100 * s.TestShare:0.#} % of its patients at random as its test set{strata}, "
                + (s.Seed is null ? "separately for each seed." : "the same for every seed."),
            FoldSplit f => $"Each hospital divided its patients at random into {f.Folds} folds{strata}, "
                + (f.Seed is null ? "again for each seed, and tested each fold with a model of the others."
                    : "the same for every run; each run tested one fold with a model of the others."),
            CrossValidation c => $"Each hospital divided its patients at random into {c.Folds} folds{strata}, "
                + $"{(p.Seeds.Length > 1 ? "again for each seed, " : "")}and tested each fold with a model of the others"
                + (p.Analyses is null ? "; a result is the mean over folds. " : ". ")
                + (FoldFits.AveragesFolds(p)
                ? $"The released model is the mean of these {c.Folds} models, on the scale of their raw outputs,"
                    : "The released model was fitted to all patients,") + " and was not tested itself at these hospitals.",
            _ => "The hospitals\u2019 tables say who is in the test set; it is the same for every seed.",
        };
    }

    public static string DescribeVerdict(ReportView view)
    {
        var p = view.Protocol;
        if (p.IsEvaluation)
            return "Each hospital counts the same in the mean, whose interval follows from theirs (Zou and Donner 2008).";
        if (!p.Baselines.Local || p.Strategies.IsEmpty)
            return "The study does not compare federated models with those of single hospitals.";
        var question = $"The main comparison is the difference in {view.MetricName} between the federated model ({p.Strategies[0].Name}) "
            + "and each hospital\u2019s own model on that hospital\u2019s test patients, averaged over hospitals with equal weight. ";
        if (!view.Basis.CanHaveInterval(p))
            return question + "The hospitals did not sign what its interval needs.";
        return question + "Its interval covers chance in training (variance over seeds) and in the choice of patients (DeLong or "
            + "infinitesimal jackknife, enlarged for overlapping training sets after Nadeau and Bengio), combined as in reader studies "
            + "(Obuchowski and Rockette). It is a 95 % interval, or a 99 % interval if a hospital tested fewer than 20 patients of the "
            + "rarer outcome, counting every patient who was tested under any seed. "
            + "By a rule fixed beforehand, the federated model is called better or worse if the interval excludes 0 and the "
            + $"study has at least {MeanDifference.MinSeeds} seeds, all of whose models had been trained until their loss hardly fell"
            + (p.Reporting.Verdict?.Margin is { } margin ? $", and not inferior if the interval lies above \u2212{margin}" : "")
            + ". Results of single hospitals are corrected for their number (Holm).";
    }
}
