namespace Lamella.Evidence;

/// <summary>Describes the methods in sentences that a paper can use.</summary>
internal static class MethodsSection
{
    public static XElement Build(ReportView view) => Section(
        "methods",
        "Methods",
        El("p", Class("small"), "Written from the protocol that was run, for use in a paper. The supplement below has the details."),
        El("h3", "Patients"),
        El("p", Patients(view)),
        El("h3", "Outcome and predictors"),
        El("p", PredictorText.Outcome(view.Protocol), " ", PredictorText.Summarise(view.Protocol)),
        El("h3", "Models and training"),
        El("p", Training(view)),
        El("h3", "Statistical analysis"),
        El("p", Analysis(view)),
        view.Model.Analysed is null ? null : TallyText.DescribeEffects(view.Protocol).Select(text => El("p", text)),
        El("p", $"Software: Lamella {typeof(MethodsSection).Assembly.GetName().Version?.ToString(3)}. SHA-256 of the protocol: "
            + $"{Readable.Hash(view.Model.Results.ProtocolSha256)}."));

    private static string Training(ReportView view)
    {
        var (p, models) = (view.Protocol, view.Model.Comparisons.Models);
        return p.IsEvaluation ? $"The hospitals tested a finished {ModelWords.Describe(p)}; nothing was trained."
            : (models is null ? $"The hospitals trained one {ModelWords.Describe(p)} by federated learning. "
                : $"The hospitals trained {models.Value.Length} models by federated learning: "
                + $"{string.Join("; ", models.Value.Select(m => m.Description))}. ")
            + "They exchanged model updates and summary statistics, but no data of single patients"
            + (p.Plan.Sum.IsMasked ? ", and updates were summed by secure aggregation." : ".")
            + (p.Plan.Guarantee is { } privacy ? $" Training had differential privacy with epsilon {privacy.Epsilon}." : "")
            + (models is null ? "" : $" {ModelsSection.DescribePrimary(view)}");
    }

    private static string Analysis(ReportView view) => $"Performance was measured by the {view.MetricName} on test patients, "
        + (view.Protocol.Plan.CoversTests ? "over all hospitals. " : view.Protocol.Plan.HasTotals
        ? "over all hospitals and within hospitals. " : "at each hospital and as their mean. ")
        + (!view.Protocol.Baselines.Local || view.Protocol.IsEvaluation ? ""
            : "The federated model was compared with each hospital\u2019s own model on the same patients, by the interval of their "
            + "difference. ")
        + (view.Model.Analysed is not { } figures ? ""
        : "Counts and sums carried Gaussian noise to protect patients, and the intervals include it."
            + (figures.Overlap > 1 ? " Variances that depend on cross-validated scores were doubled." : ""));

    private static string Patients(ReportView view)
    {
        var (sites, p) = (view.Model.Sites, view.Protocol);
        int train = sites.Sum(s => s.TrainPatients), test = sites.Sum(s => s.TestPatients);
        var external = p.Sites.Count(s => s.Role == SiteRole.External);
        return $"The study included {view.Basis.DescribePatients(view)}"
            + $" of {ReportFormat.Count(p.Sites.Length, "hospital")}"
            + (p.Sites.Length - sites.Count(s => s.CountPatients(p) > 0) is > 0 and var silent ? $" ({silent} of them reported none)" : "")
            + (p.Split is FoldSplit or CrossValidation || p.Plan.RoundsCounts ? ". "
                : $": {train:#,0} for training and {test:#,0} for testing{view.Basis.Words.Counted}. ")
            + (p.RequireSlides is true ? "Patients without a slide were excluded. " : "")
            + (p.Include is { } criteria ? $"Inclusion criteria: {string.Join("; ", criteria.Select(c => c.Describe()))}. Patients in whom "
                + "one of these was unknown were excluded. " : "")
            + (external > 0 && !p.IsEvaluation ? $"{ReportFormat.Count(external, "hospital")} only tested the models. " : "") + Split(p)
            + (p.Split.ValidationShare is not { } share || p.IsEvaluation ? "" : $" Beforehand it set aside {100 * share:0.#} % of its "
                + "patients for validation, the same under every seed; no model was trained or tested on them.")
            ;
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
                + (!p.Plan.HasTotals ? "; a result is the mean over folds. " : ". ")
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
