namespace Lamella.Federation;

/// <summary>
/// A hospital's policy, which overrides coordinators and people at the hospital. What it does not name is forbidden. In lists, <c>*</c>
/// matches any characters.
/// </summary>
internal sealed record SitePolicy
{
    /// <summary>Gets the allowed coordinators, host:port.</summary>
    public required ImmutableArray<string> Coordinators { get; init; }

    /// <summary>Gets the allowed studies, by short name or hash.</summary>
    public required ImmutableArray<string> Studies { get; init; }

    /// <summary>Gets the allowed purposes, as proposed.</summary>
    public required ImmutableArray<string> Purposes { get; init; }

    /// <summary>Gets the names of the people who may approve.</summary>
    public required ImmutableArray<string> Approvers { get; init; }

    /// <summary>Gets the accounts of this machine that may approve.</summary>
    public required ImmutableArray<string> Accounts { get; init; }

    /// <summary>Gets how many different people, each with their own account, must approve: 1 or 2.</summary>
    public int RequiredApprovers { get; init; } = 1;

    /// <summary>Gets the figures about patients that may leave besides weights (<see cref="SiteMetrics"/>).</summary>
    public ImmutableArray<string> Metrics { get; init; } = [];

    /// <summary>Gets the minimum number of patients behind a figure in the study's reports.</summary>
    public int MinCellSize { get; init; } = 5;

    /// <summary>Gets the minimum number of different training patients of an update.</summary>
    public long MinPatients { get; init; } = 10;

    /// <summary>
    /// Gets the minimum number of the hospital's own patients under masks; <see cref="MinPatients"/> then counts those of the sum
    /// without its largest hospital. Null: it always counts the hospital's own.
    /// </summary>
    public long? MinOwnPatients { get; init; }

    /// <summary>Gets the minimum number of patients of a training step; null: any.</summary>
    public int? MinBatchSize { get; init; }

    /// <summary>
    /// Gets the maximum width of a hidden layer that receives patients' clinical values or slide embeddings directly; 0: no such layer;
    /// null: any.
    /// </summary>
    public int? MaxWidth { get; init; }

    /// <summary>Gets the maximum dropout in a model with such a layer; null: any.</summary>
    public double? MaxDropout { get; init; }

    /// <summary>
    /// Gets the maximum number of patients whose row the hospital can reconstruct when it attacks its own updates before an approval; null:
    /// any.
    /// </summary>
    public int? MaxRebuiltPatients { get; init; }

    /// <summary>Gets the highest percentage of training patients whose outcome may be read from a regression; null: any.</summary>
    public int? MaxOutcomesRead { get; init; }

    /// <summary>Gets how many percentage points more outcomes of members than of others may be read from any model; null: any.</summary>
    public int? MaxOutcomesRevealed { get; init; }

    /// <summary>Gets the maximum number of seeds of a study, because each trains on other patients; null: any.</summary>
    public int? MaxSeeds { get; init; }

    /// <summary>Gets the maximum number of shared parameters.</summary>
    public long MaxParameters { get; init; } = 10_000_000;

    /// <summary>Gets the maximum size of one update, in bytes.</summary>
    public long MaxUpdateBytes { get; init; } = 100_000_000;

    /// <summary>Gets the maximum size of all updates of a study, in bytes.</summary>
    public long MaxStudyBytes { get; init; } = 10_000_000_000;

    /// <summary>
    /// Gets the minimum number of sites whose updates are summed before the coordinator sees them; 1: it may see this site's update alone.
    /// </summary>
    public int MinSites { get; init; } = 1;

    /// <summary>Gets whether only hospitals whose keys were confirmed at a roll call count towards <see cref="MinSites"/>.</summary>
    public bool CountsConfirmedSites { get; init; }

    /// <summary>Gets whether a regression may send exact gradients although <see cref="MinSites"/> demands masks.</summary>
    public bool AllowsExactSums { get; init; }

    /// <summary>Gets the highest epsilon of a study as the policy states it; null if it states none.</summary>
    public double? MaxEpsilon { get; init; }

    /// <summary>Gets the name of the consortium's agreement that admits studies without differential privacy; null for none.</summary>
    public string? Agreement { get; init; }

    /// <summary>Gets the epsilon that all studies with differential privacy together may spend of one patient.</summary>
    public double Budget { get; init; } = 10;

    /// <summary>Gets whether the coordinator may learn how many patients a check found.</summary>
    public bool SharesPatientCounts { get; init; }

    /// <summary>Gets the local time of day from which work may start; null with <see cref="WorkUntil"/>: at any time.</summary>
    public TimeOnly? WorkFrom { get; init; }

    /// <summary>Gets the local time of day until which work may start; before <see cref="WorkFrom"/>: past midnight.</summary>
    public TimeOnly? WorkUntil { get; init; }

    /// <summary>Gets whether work may start on a machine that cannot confine the worker.</summary>
    public bool AllowsUnconfinedWork { get; init; }

    /// <summary>Gets the maximum number of processors for work; null: all that the site may use.</summary>
    public int? MaxCores { get; init; }

    /// <summary>Gets how many days after the end of a study the site purges its data; null: never by itself.</summary>
    public int? RetentionDays { get; init; }

    /// <summary>Gets the maximum speed of transfers, in bytes per second, for either direction; null: unlimited.</summary>
    public long? MaxBytesPerSecond { get; init; }

    /// <summary>Gets the archives that slides may be fetched from.</summary>
    internal ImmutableArray<SlideArchive> Archives { get; init; } = [];

    /// <summary>Gets the highest epsilon of the differential privacy that every study needs; null under an agreement.</summary>
    public double? GetDemandedEpsilon()
    {
        if (Agreement is not null)
            return null;
        return Math.Min(MaxEpsilon ?? PrivacySpec.UsualEpsilon, PrivacySpec.UsualEpsilon);
    }

    /// <summary>Gets the policy as it would judge if it recorded an agreement.</summary>
    public SitePolicy AssumeAgreement() => this with { Agreement = Agreement ?? "assumed" };
}
