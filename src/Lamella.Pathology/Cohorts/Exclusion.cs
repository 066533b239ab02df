namespace Lamella.Pathology;

internal enum ExclusionKind
{
    /// <summary>The map's filter does not select her.</summary>
    Filtered,

    Withdrawn,

    /// <summary>She came after the study that is repeated.</summary>
    NoMember,

    /// <summary>The model that is tested was made with her in an earlier study.</summary>
    EarlierStudy,

    /// <summary>Too few patients are new for a retraining.</summary>
    Waiting,

    Criterion,
    NoSlide,
    NoOutcome,

    /// <summary>The split puts her in no set, or she has trained the model that is tested.</summary>
    NoSet,

    /// <summary>The map's limit has not drawn her.</summary>
    Limit,

    /// <summary>A model would give her a result from data that are in doubt.</summary>
    Doubtful,
}

/// <summary>Why a patient of the tables is not in a cohort.</summary>
/// <param name="Reason">The words under which she is counted.</param>
internal sealed record Exclusion(ExclusionKind Kind, string Reason)
{
    public static Exclusion Filtered { get; } = new(ExclusionKind.Filtered, InventoryReasons.Filtered);

    public static Exclusion Withdrawn { get; } = new(ExclusionKind.Withdrawn, InventoryReasons.Withdrawn);

    public static Exclusion NoMember { get; } = new(ExclusionKind.NoMember, "not among the patients of the finished study");

    public static Exclusion EarlierStudy { get; } = new(ExclusionKind.EarlierStudy, "in an earlier study of this model");

    public static Exclusion Waiting { get; } = new(ExclusionKind.Waiting, "new, and waiting for a later retraining");

    public static Exclusion NoSlide { get; } = new(ExclusionKind.NoSlide, ExclusionReasons.NoSlide);

    public static Exclusion NoOutcome { get; } = new(ExclusionKind.NoOutcome, ExclusionReasons.NoOutcome);

    public static Exclusion NoSet { get; } = new(ExclusionKind.NoSet, ExclusionReasons.NoSet);

    public static Exclusion Limit { get; } = new(ExclusionKind.Limit, ExclusionReasons.Limit);

    /// <summary>Gets whether her own data exclude her.</summary>
    public bool IsOfData => Kind is ExclusionKind.Criterion or ExclusionKind.NoSlide or ExclusionKind.NoOutcome;

    public static Exclusion Of(Criterion criterion) => new(ExclusionKind.Criterion, criterion.DescribeExclusion());
}
