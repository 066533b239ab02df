namespace Lamella.Federation;

/// <summary>
/// The recipe that drafts have by default: secure aggregation without differential privacy. Regressions and networks are
/// cross-validated, and the report follows from masked totals of each group of patients.
/// </summary>
internal sealed class MaskedRecipe(TrainingPlan plan) : StudyRecipe(plan)
{
    public override Protection Protection =>
        Study is { SecureAggregation.Blur: true, IsEvaluation: false } ? Protection.Perturbation : Protection.None;

    public override bool CanRunLocally => IsOnOneComputer && Study.ExternalPrivacy is null && (Study.IsEvaluation || TrainsInOnePlace);

    private bool IsOnOneComputer => Study.Sites.Length == 1 || Study.OneComputer is true;

    /// <summary>Gets whether a model of all patients in one place would be the study's model: no baseline may set them apart.</summary>
    private bool TrainsInOnePlace => Study is
    {
        MainSites.IsEmpty: false,
        Split: CrossValidation,
        Baselines: { Epochs: 0, Batch: 0, Optimiser: null },
    };

    public override List<(bool Applies, MaskConflict Conflict)> ListRequirements(int models)
    {
        var rows = MaskRequirements.OfMasks(Study).ToList();

        // The masks of a validation cover only its totals, so it does not matter how the model was trained.
        if (!Study.IsEvaluation)
        {
            rows.AddRange(MaskRequirements.OfMaskedTraining(Study));
            rows.AddRange(MaskRequirements.OfFolds(Study));
        }

        rows.AddRange(MaskRequirements.OfTestSet(Study));
        rows.AddRange(MaskRequirements.OfAnalyses(Study));
        if (Study.ExternalPrivacy is not null)
            rows.AddRange(GuaranteeRequirements.OfTesters(Study));
        return rows;
    }

    public override TrainingMethod CreateMethod(StrategySpec spec)
    {
        if (Study.IsEvaluation)
            return new FinishedModel(Plan, spec);
        if (spec is not LbfgsSpec)
            return new LocalSteps(Plan, spec);
        return Protection == Protection.Perturbation ? new PerturbedGradient(Plan, spec) : new ExactGradient(Plan, spec);
    }

    public override TallyPlan CreateTally(StudyProtocol model) => new MaskedTallyPlan(model);

    public override bool? HasConverged(StrategySpec strategy, IReadOnlyList<RoundOutcome> rounds) =>
        Convergence.IsReached(strategy, rounds);

    public override long ReportPatients(long patients, DrawSource draws) => patients;

    public override string DescribeGuarantee() => "Nothing bounds what can be learned about a single patient.";
}
