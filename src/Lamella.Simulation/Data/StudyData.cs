namespace Lamella.Simulation;

/// <summary>The data of all sites for one seed.</summary>
/// <param name="Scale">Scales the numbers of all sites; null if each site has its own scale, or none.</param>
/// <param name="Features">The feature contract of the bags; null without bags.</param>
internal sealed record StudyData(ImmutableArray<StudySite> Sites, Standardiser? Scale, FeatureContract? Features)
{
    /// <summary>Gets the sums that scale inputs, the same for every seed; null if each site scales its own, or none.</summary>
    public ColumnSums? Totals { get; init; }

    /// <summary>Gets whether an arm is trained: a hospital may be too small for a model of its own.</summary>
    public bool Trains(ArmKey arm) => arm.Arm == ArmNames.Ensemble ? Training.Any(s => s.Data.HasOwnModel)
        : Sites.All(s => s.Data.HasOwnModel || arm.Arm != ArmNames.Local(s.Site.Id));

    public IEnumerable<StudySite> Training => Sites.Where(s => s.Site.Role == SiteRole.Train);

    public Inventory TakeInventory(Study study) =>
        new StudyInventory(study.Protocol, Sites.Select(site => (study.Sites[site.Site.Id], site.Cohort))).Take(readsBags: true);

    /// <summary>Fits and tests a model once for each fold of a cross-validation; just once for other splits.</summary>
    public PredictionTable PredictByFold(Func<StudyData, PredictionTable> predict)
    {
        var tables = Sites.SelectMany(s => s.Test).Select(p => p.Fold).Distinct().Order().Select(fold => predict(this with
        {
            Sites = [.. Sites.Select(s => s with
            {
                Patients = s.Patients with { Train = FoldModels.Without(s.Train, fold), Test = [.. s.Test.Where(p => p.Fold == fold)] },
            })],
        })).ToList();
        return tables[0] with { Rows = [.. tables.SelectMany(t => t.Rows)] };
    }
}
