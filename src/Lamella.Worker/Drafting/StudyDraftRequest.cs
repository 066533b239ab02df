namespace Lamella.Worker;

/// <summary>The options of <c>study new</c>; empty if omitted. A pilot stores the public ones.</summary>
internal sealed record StudyDraftRequest(
    IReadOnlyList<string> Tables, IReadOnlyList<string> Bags, string Output, string Outcome, string Time, string Event,
    IReadOnlyList<string> Patients, string Site, bool Force, string Head = "", string Encoder = "")
{
    public IReadOnlyList<string> FurtherTimes { get; init; } = [];

    public IReadOnlyList<string> Include { get; init; } = [];

    /// <summary>Gets the column that has 1 for a censored patient, in place of <see cref="Event"/>.</summary>
    public string Censored { get; init; } = "";

    public IReadOnlyList<string> Positive { get; init; } = [];

    /// <summary>Gets whether the ordered codes of <see cref="Outcome"/> are predicted as a number.</summary>
    public bool IsOutcomeNumber { get; init; }

    /// <summary>Gets further files or sheets with columns of the same patients.</summary>
    public IReadOnlyList<string> Join { get; init; } = [];

    /// <summary>Gets the hospitals that only test.</summary>
    public IReadOnlyList<string> External { get; init; } = [];

    public string Start { get; init; } = "";

    public string Sheet { get; init; } = "";

    public int? HeaderRow { get; init; }

    /// <inheritdoc cref="DraftOptions.Epsilon"/>
    internal double? Epsilon { get; init; }

    /// <inheritdoc cref="DraftOptions.Predictors"/>
    public IReadOnlyList<string>? Predictors { get; init; }

    /// <summary>Gets the confounders; null if no option has named any.</summary>
    public IReadOnlyList<string>? AdjustFor { get; init; }

    /// <inheritdoc cref="DraftOptions.Subgroups"/>
    public IReadOnlyList<string>? Subgroups { get; init; }

    /// <inheritdoc cref="DraftOptions.IsPilot"/>
    internal bool IsPilot { get; init; }

    /// <summary>Gets the column that names the bags; null for the one that fits most of them.</summary>
    public string? SlideColumn { get; init; }

    /// <summary>Gets the patients whom a person has given to files; null for none.</summary>
    public ImmutableSortedDictionary<string, string>? Owners { get; init; }

    /// <inheritdoc cref="DraftOptions.Confirmed"/>
    public IReadOnlyList<string> Confirmed { get; init; } = [];

    /// <summary>Gets the patients of a pilot's table whom the draft leaves out; null for none.</summary>
    public HeldOutRows? HeldOut { get; init; }

    /// <summary>Gets what the one store of <see cref="Bags"/> will contain; null if the bags exist.</summary>
    internal PlannedStore? Planned { get; init; }
}
