namespace Lamella.Evidence;

/// <summary>Turns the protocol that trained a model into the one that tests it at other hospitals.</summary>
internal static class EvaluationProtocol
{
    /// <summary>Warns of hospitals that trained the model; empty without any.</summary>
    public static string WarningOf(StudyProtocol trained, IEnumerable<string> sites)
    {
        var names = sites.Intersect(trained.Sites.Where(site => site.Role == SiteRole.Train).Select(site => site.Id.Value)).ToList();
        if (names.Count == 0)
            return "";
        var simulated = trained.Stain is null
            ? "A simulation cannot, so there the results on these patients are too high."
            : "A simulation recognises their slides only if the model was taken from a simulation's results.";
        return $"The model was trained at {string.Join(", ", names)}. A site leaves out the training patients whom its records name. "
            + simulated;
    }

    /// <summary>
    /// Chooses the guarantee for a validation's hospitals; null if each has shown its agreement by sending exact totals for this model.
    /// </summary>
    public static double? ChooseEpsilon(StudyProtocol trained, ModelPassport? passport, IEnumerable<string> sites)
    {
        var isReal = passport is { IsSimulated: false } && !trained.IsRetired;
        var agreed = isReal ? trained.Sites.Select(site => site.Id).Where(site => !trained.Plan.HasGuarantee(site)) : [];
        return sites.Except(agreed.Select(site => site.Value)).Any() ? PrivacySpec.UsualEpsilon : null;
    }

    /// <summary>Creates the protocol, with masks and the analyses of the model's study. Its reader says what cannot be tested.</summary>
    /// <param name="passport">Null for a file of weights.</param>
    /// <param name="epsilon">That of the hospitals' guarantee; null if they send exact totals.</param>
    public static StudyProtocol Create(StudyProtocol trained, string name, IEnumerable<string> sites, StartSpec start,
        ModelPassport? passport = null, double? epsilon = null)
    {
        var strategy = passport?.Strategy ?? trained.Strategies[0].Name;
        var analyses = (trained.Analyses ?? new AnalysesSpec()) with
        {
            Version = AnalysesSpec.NewestVersion,
            Exact = null,
            EarlierModel = null,
            MeasureScale = null,
            RiskCuts = passport?.RiskCuts,
        };
        var test = RetiredStudies.RemoveKeys(Strip(trained, strategy, name, sites, start)) with
        {
            SecureAggregation = new SecureAggregationSpec(),
            Analyses = analyses,
        };
        if (epsilon is not { } bound)
            return test;

        // Private sums have no ratios, subgroups or thresholds.
        return test with
        {
            ExternalPrivacy = new PrivacySpec { Epsilon = bound },
            Analyses = analyses.KeepPrivate() with { SlideMirror = passport?.SlideMirror },
        };
    }

    /// <summary>Limits a test to the patients who were not in the model's study.</summary>
    /// <param name="trained">The protocol of that study.</param>
    /// <param name="study">Its hash.</param>
    public static StudyProtocol ForNewPatients(StudyProtocol test, StudyProtocol trained, string study) => test with
    {
        Title = $"Test on new patients: {trained.Title}",
        Question = $"How well does the model of study {trained.Study} work for patients who were not in that study?",
        Updates = Readable.Hash(study),
        // A hospital without new patients may well reject the test, which then runs as long as the masks still hide the others.
        Quorum = new QuorumSpec { Sites = Math.Min(test.Sites.Length, SecureAggregationSpec.UsualMinSites) },
    };

    /// <summary>Keeps what describes the model and its patients, and leaves out what trained it.</summary>
    private static StudyProtocol Strip(StudyProtocol trained, string strategy, string name, IEnumerable<string> sites,
        StartSpec start) => trained with
        {
            Study = name,
            Title = $"Test of a finished model: {trained.Title}",
            Question = "How well does the model work for the patients of these hospitals?",
            Seeds = [trained.Seeds[0]],
            Sites = [.. sites.Distinct().Select(id => new SiteId(id)).Order().Select(id =>
                new SiteSpec(id, SiteRole.External, trained.Sites.FirstOrDefault(s => s.Id == id)?.Name ?? ""))],
            Split = ((trained.Split as FoldSplit)?.Folds ?? (trained.Split as CrossValidation)?.Folds) is { } folds
                ? new SeededSplit(1.0 / Math.Max(2, folds)) : trained.Split,
            OneComputer = null,
            Privacy = null,
            ExternalPrivacy = null,
            Model = trained.Model with { Members = FoldFits.CountMembers(trained) is > 1 and var members ? members : null },
            Training = trained.Training with { Rounds = 0, EarlyStopping = null },
            Strategies = [trained.Strategies.First(s => s.Name == strategy) with { Rounds = null }],
            Baselines = new BaselineSpec { Local = false, Ensemble = false, Pooled = false },
            Quorum = new QuorumSpec(),
            Reporting = trained.Reporting with { Verdict = null, TileCategories = null },
            Start = start,
            Updates = null,
        };
}
