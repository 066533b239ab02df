namespace Lamella.Protocols;

/// <summary>All that a draft needs to know about its patients, whether from their tables or from the hospitals' answers.</summary>
internal sealed record DraftBasis
{
    /// <summary>Gets the remark with which the protocol opens.</summary>
    public required string Heading { get; init; }

    /// <summary>Gets whether the data are at other hospitals, so that a study which can only be simulated is of no use.</summary>
    public bool IsForRealHospitals { get; init; }

    /// <summary>Gets whether the data stay on this computer, so that no hospital's policy applies.</summary>
    public bool IsForOneComputer { get; init; }

    public string Title { get; init; } = DraftBuilder.Title;

    public string Question { get; init; } = DraftBuilder.Question;

    public required ImmutableArray<Variable> Dictionary { get; init; }

    /// <summary>Gets the dictionary as it is printed, with remarks.</summary>
    public required IEnumerable<string> DictionaryLines { get; init; }

    /// <summary>Gets the names of the predictors.</summary>
    public required ImmutableArray<string> Clinical { get; init; }

    public required ImmutableArray<Criterion>? Include { get; init; }

    public bool RequiresSlides { get; init; }

    /// <inheritdoc cref="SelectedSlides.Stain"/>
    public required string? Stain { get; init; }

    /// <summary>Gets what the author must know or check about the slides.</summary>
    public IEnumerable<string> SlideRemarks { get; init; } = [];

    public required TaskSpec Task { get; init; }

    /// <summary>Gets what the author must check about the task; empty for nothing.</summary>
    public string TaskRemark { get; init; } = "";

    public bool HasSplitColumn { get; init; }

    public required IReadOnlyList<DraftHospital> Hospitals { get; init; }

    public required TermChooser ChooseTerms { get; init; }

    /// <summary>Gets what puts the author's own analyses in place of the drafted ones, given the hospitals that train.</summary>
    public Func<AnalysesSpec, IReadOnlySet<SiteId>, AnalysesSpec> AmendAnalyses { get; init; } = (drafted, _) => drafted;

    public Variable GetVariable(string name) => Dictionary.First(variable => variable.Name == name);
}

/// <param name="All">Its included patients with an outcome.</param>

/// <param name="MayBeEmpty">Whether noise leaves open that it has any patient, so that the study must not depend on it.</param>
internal sealed record DraftHospital(SiteId Id, string Name, int All, bool MayBeEmpty = false)
{
    /// <summary>Gets the number of patients who may train: all, unless a column of the table marks them.</summary>
    public int ForTraining { get; init; } = All;

    /// <summary>Gets the number of patients who are tested if the hospital cannot train: all, unless a column marks them.</summary>
    public int ForTesting { get; init; } = All;

    /// <summary>Gets a table's patients who may train, in the order of <see cref="StudyQuestion.Outcomes"/>.</summary>
    public ImmutableArray<long> Outcomes { get; init; } = [];
}

/// <summary>Chooses the variables to adjust for.</summary>
/// <param name="training">The hospitals that train.</param>
/// <param name="hasScore">Whether the score of the slides is a further term.</param>
internal delegate List<CodeLevels> TermChooser(IReadOnlySet<SiteId> training, bool hasScore);
