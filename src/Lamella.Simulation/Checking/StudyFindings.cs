namespace Lamella.Simulation;

/// <summary>What <see cref="StudyChecker"/> found.</summary>
/// <param name="Reading">The protocol, or its errors.</param>
internal sealed record StudyFindings(ProtocolReading Reading)
{
    /// <summary>Gets what was found in each site's data; empty without data.</summary>
    public IReadOnlyList<SiteCheckResult> Sites { get; init; } = [];

    /// <summary>Gets whether hospitals would accept the study; null if it is meant only for simulation.</summary>
    public PolicyFindings? Policy { get; init; }

    /// <summary>Gets whether the check is about a <see cref="LocalStudy"/>, from which nothing leaves.</summary>
    internal bool IsLocal { get; init; }

    /// <summary>Gets what the study uses and leaves out; null without readable tables.</summary>
    internal Inventory? Inventory { get; init; }

    /// <summary>Gets the file that lists <see cref="Inventory"/>; null for none.</summary>
    internal string? InventoryFile { get; init; }

    /// <summary>Gets why the ids, exclusions or bags would give a false result; null if nothing suggests that.</summary>
    public LamellaException? DataFault => Inventory?.FindStop(hasMap: true);

    /// <summary>Gets the notes on the slides, and the warnings of shortcuts and of slides that count twice.</summary>
    internal IReadOnlyList<string> SlideNotes { get; init; } = [];

    /// <summary>Gets the warnings of <see cref="QuotedCodes"/>.</summary>
    internal IReadOnlyList<string> CodeWarnings { get; init; } = [];

    /// <summary>Gets the review of each clinical predictor; empty without data.</summary>
    public IReadOnlyList<VariableReview> Variables { get; init; } = [];

    /// <summary>Gets who can be recognised as a training patient, over all hospitals; null if it was not measured.</summary>
    public MembershipRisk? Membership { get; init; }

    /// <summary>Gets the accuracy to expect of each regression under noise; empty without noise, or without valid data.</summary>
    public IReadOnlyList<NoiseForecast> Forecasts { get; init; } = [];

    /// <summary>Gets the errors in the sites' data.</summary>
    public IReadOnlyList<(SiteId Site, LamellaException Fault)> Faults { get; init; } = [];

    /// <summary>Gets whether the study can run.</summary>
    public bool IsPassed => Reading.Protocol is not null && Faults.Count == 0 && DataFault is null
        && Policy is not { IsBinding: true, Refusals.Count: > 0 };
}
