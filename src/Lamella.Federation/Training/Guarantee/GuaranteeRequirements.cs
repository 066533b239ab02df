namespace Lamella.Federation;

/// <summary>Lists what a <see cref="PrivateTraining"/> needs of a protocol. Each site checks it, whoever wrote the protocol.</summary>
internal static class GuaranteeRequirements
{
    public static IEnumerable<(bool Applies, MaskConflict Conflict)> Of(StudyProtocol study, int models)
    {
        var privacy = study.Privacy!;
        yield return (privacy.Epsilon is not (> 0 and <= 1000), new("privacy", "Its epsilon is invalid.", "privacy: {epsilon: 8}"));
        yield return (study.Reporting.PermuteOutcome, new("reporting.permuteOutcome",
            "A shuffle lets one patient change the outcomes of others, which differential privacy does not cover.", "without it"));
        yield return (models > 1 || !IsOneModel(study) || !ReleasesNothingElse(study),
            new("privacy", "Differential privacy covers one model and its report.", "the settings that a protocol's file gets"));

        var scaled = CovariateLayout.Numbers(study);
        var undeclared = study.Dictionary.Where(v => scaled.Contains(v.Name) && v is not { Typical: not null, Spread: > 0 }).ToList();
        if (study.Task is RegressionTask or SurvivalTask && !TallyPlan.HasScale(study))
            undeclared.Add(TallyPlan.ScaleOf(study));
        yield return (undeclared.Count > 0, new("dictionary",
            $"Differential privacy needs the size of these numbers: {string.Join(", ", undeclared.Select(variable => variable.Name))}.",
            "each with 'typical' and 'spread', from general knowledge"));
    }

    /// <summary>Lists what hospitals need that only test, and have the guarantee. The model may be anybody's.</summary>
    public static IEnumerable<(bool Applies, MaskConflict Conflict)> OfTesters(StudyProtocol study)
    {
        const string Key = "externalPrivacy", Without = $"or set '{Key}=~', if these hospitals have the consortium's agreement";
        yield return (study.ExternalPrivacy != new PrivacySpec { Epsilon = Math.Clamp(study.ExternalPrivacy!.Epsilon, 0.001, 1000) },
            new(Key, "Its epsilon is invalid.", $"{Key}: {{epsilon: 8}}"));
        yield return (!study.Plan.Groups.HeldOut.Contains(PatientGroup.External),
            new(Key, "No hospital is external, apart from a test set.", $"with a site that has role: external; or set '{Key}=~'"));
        yield return (study.Inputs.Standardise == Standardisation.Site || study.Inputs.Bags?.Standardise == Standardisation.Site,
            new(Key, "With 'standardise: site', one tested patient would change the scores of all others.",
                $"a model with standardise: declared, and noisy for bags; {Without}"));
        yield return (study.Reporting.PermuteOutcome, new(Key, "A shuffle lets one patient change the outcomes of others.",
            "without reporting.permuteOutcome"));

        var columns = Math.Min(ClinicalMirror.MaxColumns, CovariateLayout.Columns(study).Length);
        var length = study.Analyses!.SlideMirror?.Length;
        yield return (length == 0 || length % study.Task.Outputs > 0 || length > columns * study.Task.Outputs,
            new("analyses.slideMirror", "It does not fit the model's clinical columns.", "as 'study evaluate' writes it"));
    }

    private static bool IsOneModel(StudyProtocol study) =>
        (IsRegression(study) || IsNetwork(study))
        && study.Model is { Members: null, AverageWith: null }
        && study.Training.Rounds == PrivateSchedule.CountRounds(study.Model)
        && study.Training.EarlyStopping is null
        && study.Split is CrossValidation { Folds: 1, ValidationShare: null }
        && study.Seeds.Length == 1;

    private static bool IsRegression(StudyProtocol study) =>
        study.Inputs.Bags is null or { Kind: BagKind.Slide, Pool: null } or { Pool: [TileStatistic.Mean] }
        && study.Model.Blocks.IsEmpty
        && study.Strategies is [LbfgsSpec { ChooseRidge: null, Rounds: null }];

    private static bool IsNetwork(StudyProtocol study) =>
        PrivateSchedule.IsNetwork(study.Model)
        && study.Inputs is { Bags.Pool: null, Fusion: not Fusion.Late }
        && study.Strategies is [FedAvgSpec { Rounds: null }]
        && !study.Analyses!.IsOfSecondVersion;

    /// <summary>Any other scale would be an exact sum, or let one patient change the rows of others.</summary>
    private static bool ReleasesNothingElse(StudyProtocol study) =>
        study.Inputs is { Bags: null or { Standardise: null } }
        && study.Inputs is { Standardise: Standardisation.Declared } or { Standardise: Standardisation.None, Clinical.IsEmpty: true }
        && study.SecureAggregation is { Blur: false }
        && study.Analyses == study.Analyses!.KeepPrivate()
        && study.Baselines is { Local: false, Pooled: false };
}
