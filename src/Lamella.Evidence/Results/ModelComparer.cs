namespace Lamella.Evidence;

/// <summary>
/// Puts the models of a study side by side: finds the primary one, and compares those that read slides with the one on clinical variables
/// alone. Simulated and deployed studies use the same numbers, and so get the same answer.
/// </summary>
public static class ModelComparer
{
    /// <summary>Adds the overview of all models to the report of each, and marks those that overfit.</summary>
    public static IReadOnlyList<ModelReport> Compare(StudyProtocol study, IReadOnlyList<ModelReport> models)
    {
        var tallied = models.ToDictionary(m => m.Name, m => TalliedResults.Of(study, m));
        models = [.. models.Select(m => tallied[m.Name]?.Apply() ?? m)
            .Select(m => m with { Report = TrainingAdvice.MarkOverfitted(m.Report) })];
        if (study.Models is null)
            return models;
        var named = models.ToDictionary(m => m.Name);
        var primary = study.ChoosePrimary(name =>
            study.Primary == StudyModels.ByResult ? -named[name].Report.Figures?.Overall?.Value : named[name].ValidationLoss);
        ImmutableArray<ModelResult> overview =
        [
            .. from model in models
               let view = new ReportView(model.Report)
               select new ModelResult(model.Name, ModelWords.Describe(view.Protocol), model.Name == primary, model.ValidationLoss,
                   view.Summary(ArmNames.Federated, model.Name, view.MainScope),
                   view.OwnModels.FirstOrDefault(c => c.Scope == ScopeNames.MeanOfSites),
                   study.ClinicalBaselineOf(model.Name) is not { } clinical ? null
                   : !study.Plan.HasTotals ? OverClinical(model, named[clinical], view.IsAtChance)
                   : tallied[model.Name]?.CompareWith(named[clinical]))
               {
                   Overall = view.Summary(ArmNames.Federated, model.Name, ScopeNames.Pooled),
                   Within = view.Summary(ArmNames.Federated, model.Name, ScopeNames.WithinSites),
               },
        ];
        var hash = ProtocolEncoding.Hash(study);
        return [.. models.Select(m => m with
        {
            Report = m.Report with
            {
                DeclaredProtocol = study,
                Results = m.Report.Results with { ProtocolSha256 = hash },
                Comparisons = m.Report.Comparisons with { ProtocolSha256 = hash, Model = m.Name, Models = overview },
            },
        })];
    }

    private static ArmComparison? OverClinical(ModelReport model, ModelReport clinical, bool isAtChance)
    {
        var protocol = model.Report.Protocol;
        var hospitals = ReportBasis.Of(model.Report).CompareWithClinical(model, clinical);
        if (hospitals.Count == 0)
            return null;
        var mean = MeanDifference.Of([.. hospitals.Select(h => h.Difference)]);
        var verdict = mean.Decide(margin: null);

        // More training could only help the model that is behind.
        var isUnfinished = !(verdict == VerdictKind.Better ? clinical : model).HasConverged;
        ImmutableArray<SeedDifference> perSeed = [.. protocol.Seeds.Select(protocol.Split.RepetitionOf).Distinct().Order()
            .Select((seed, i) => new SeedDifference(seed, hospitals.Average(h => h.Difference.PerSeed[i])))];
        var interval = mean.IntervalFor(protocol.Task);
        return new ArmComparison
        {
            Strategy = model.Name,
            Against = StudyComparisons.ClinicalModel,
            Arm = ArmNames.Federated,
            Scope = ScopeNames.MeanOfSites,
            Sites = mean.Sites,
            Mean = mean.Mean,
            Sd = Spread.Of(perSeed.Select(d => d.Difference)).Deviation,
            Low = interval?.Low,
            High = interval?.High,
            Level = mean.Level is 0.95 ? null : mean.Level,
            Verdict = isUnfinished || (isAtChance && verdict == VerdictKind.Better) ? VerdictKind.NotShown : verdict,
            IsUnfinished = isUnfinished ? true : null,
            IsAtChance = isAtChance ? true : null,
            Detectable = mean.Detectable,
            N = hospitals.Sum(h => h.Patients),
            PerSeed = perSeed,
        };
    }

    /// <summary>Computes from a simulation's predictions what each hospital would sign.</summary>
    internal static IEnumerable<(int Patients, SiteDifference Difference)> Measure(ReportModel model, ReportModel clinical)
    {
        var comparer = new ArmComparer(model.Protocol, model.Predictions);
        foreach (var site in model.Sites.Where(s => model.Protocol.MainSites.Contains(s.Site)))
        {
            if (comparer.CompareAt(site, Federated(model), Federated(clinical), SiteDifference.OfDifferentInputs)
                is { Difference: { } difference } found)
                yield return (found.Patients, difference);
        }

        static PredictionTable[] Federated(ReportModel report) => [.. report.Predictions.Where(p => p.Arm == ArmNames.Federated)];
    }
}
