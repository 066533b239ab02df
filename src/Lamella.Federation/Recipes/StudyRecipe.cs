namespace Lamella.Federation;

/// <summary>
/// A kind of study: how it trains, what it tallies, what it needs of a protocol, and what it spends of its patients (ADR 44).
/// Validation and the number of hospitals are parameters of every recipe.
/// </summary>
internal abstract class StudyRecipe(TrainingPlan plan)
{
    /// <summary>What a hospital signs in place of the exact figures that it withholds.</summary>
    public const string WithheldScores = "differential privacy";

    /// <summary>Gets what the study asks for; each <see cref="Release"/> says what it gets.</summary>
    public abstract Protection Protection { get; }

    /// <summary>Gets the hospitals that take part in rounds: those that train, and those that only add to the totals.</summary>
    public ImmutableArray<SiteId> SummingSites => [.. Study.Sites.Select(site => site.Id)];

    /// <summary>Gets how many times the usual number of patients the report's figures need, to stand out from the noise.</summary>
    public virtual int PatientFactor => 1;

    /// <summary>Gets whether a simulation can fit the model directly, and read its figures from the patients themselves.</summary>
    public virtual bool CanRunLocally => false;

    /// <summary>Gets whether the study's protection extends to its models, so that they may go to anyone.</summary>
    public virtual bool CoversModels => false;

    protected TrainingPlan Plan => plan;

    protected StudyProtocol Study => plan.Study;

    /// <summary>Lists the settings that the recipe cannot work with, for a protocol of one model.</summary>
    /// <param name="models">The number of models in the whole study.</param>
    public abstract List<(bool Applies, MaskConflict Conflict)> ListRequirements(int models);

    public abstract TrainingMethod CreateMethod(StrategySpec spec);

    /// <summary>Creates the totals that follow a model's training.</summary>
    public abstract TallyPlan CreateTally(StudyProtocol model);

    /// <summary>Gets whether a run has come to its end; null if nobody can tell.</summary>
    public abstract bool? HasConverged(StrategySpec strategy, IReadOnlyList<RoundOutcome> rounds);

    /// <summary>Finds the group of a hospital's held-out patients; null if it has none in a masked sum.</summary>
    public PatientGroup? FindHeldOut(SiteSpec site)
    {
        if (Study.Split is CrossValidation split && split.HasTestSetAt(site.Id))
            return PatientGroup.TestSet;
        return site.Role == SiteRole.External ? PatientGroup.External : null;
    }

    /// <summary>Gets the number of training patients that a hospital reports; the same draws give the same number.</summary>
    /// <param name="draws">The hospital's secret draws for the study.</param>
    public abstract long ReportPatients(long patients, DrawSource draws);

    /// <summary>Says who can read the updates of the study.</summary>
    public virtual string DescribeReaders() => plan.Sum.MinSites switch
    {
        1 => "only one hospital trains, so the coordinator sees its model updates and sums",
        2 => "the coordinator sees only sums over both training hospitals; each can subtract its own part and read the other's updates",
        var sites => $"updates are masked: the coordinator and the hospitals see only sums over at least {sites} hospitals",
    };

    /// <inheritdoc cref="Disclosure.DescribeGuarantee"/>
    public abstract string DescribeGuarantee();
}
