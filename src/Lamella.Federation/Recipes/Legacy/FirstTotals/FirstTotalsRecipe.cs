namespace Lamella.Federation;

/// <summary>
/// The drafts of 0.3.0: masked totals of the training hospitals. A hospital that only tests signs its own totals, without masks.
/// </summary>
internal class FirstTotalsRecipe(TrainingPlan plan) : MaskedRecipe(plan)
{
    public override bool PermitsExactTotals => false;

    public override ImmutableArray<SiteId> SummingSites => Study.IsEvaluation ? [] : Study.MainSites;

    /// <summary>Gets the fewest training hospitals that may use masks.</summary>
    protected virtual int MinMaskingSites => 2;

    public override List<(bool Applies, MaskConflict Conflict)> ListRequirements(int models)
    {
        const string TrainsNothing = "The study trains nothing.";
        var rows = MaskRequirements.OfMasks(Study).ToList();
        if (Plan.Sum.IsMasked)
        {
            rows.Add((Study.IsEvaluation, new("secureAggregation", TrainsNothing, "without secureAggregation")));
            rows.Add((Study.MainSites.Length < MinMaskingSites, MaskRequirements.DescribeSiteRange(Study)));
        }

        rows.AddRange(MaskRequirements.OfMaskedTraining(Study));
        rows.AddRange(MaskRequirements.OfFolds(Study));
        rows.AddRange(MaskRequirements.OfVersion(Study));

        var testSet = new MaskConflict("split.testSet", "A test set beside folds needs totals of its own.",
            $"with secureAggregation and analyses.version={AnalysesSpec.NewestVersion}; or {MaskRequirements.SingleSplit(Study)}");
        rows.Add((Study.Split is CrossValidation { ReadsMarks: true }, testSet));
        rows.AddRange(MaskRequirements.OfTestSet(Study));
        rows.Add((Study.IsEvaluation && Study.Analyses is not null, new("analyses", TrainsNothing, "without analyses")));
        rows.AddRange(MaskRequirements.OfAnalyses(Study));
        return rows;
    }

    public override TallyPlan? CreateTally(StudyProtocol model) => new FirstTallyPlan(model, new NormalBins(model));

    public override PatientGroup? FindHeldOut(SiteSpec site) => null;

    public override bool AddsFullNoise(int hospitals) => false;

    /// <summary>A site of 0.3.0 refuses the counts of a model that 'primary: result' has chosen.</summary>
    public override bool CanReviewTiles(string strategy) => Study.Primary == StudyModels.ByValidation || IsNamedPrimary(strategy);

    /// <summary>These keys would stop a site of 0.3.0.</summary>
    public override TileCounts LimitTileCounts(TileCounts counts) => counts with { Proposals = null, IsAutomatic = null };
}
