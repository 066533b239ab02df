namespace Lamella.Bench;

/// <summary>A cohort on which a study is tested.</summary>
internal sealed record ExpectedCohort(HistoryHospital Hospital, bool IsAdjusted);

/// <summary>What a study should be after the commands so far, and what its folder has shown.</summary>
internal sealed class ExpectedStudy(HistoryVersion wanted)
{
    /// <summary>Gets or sets what its last command has asked for.</summary>
    public HistoryVersion Wanted { get; set; } = wanted;

    /// <summary>Gets or sets whether the table and the features are where its last command named them.</summary>
    public bool KnowsPlaces { get; set; }

    /// <summary>Gets the cohorts that it must have tested with its present model.</summary>
    public HashSet<HistoryHospital> Tested { get; } = [];

    /// <summary>Gets or sets the cohorts whose data its last command could find.</summary>
    public IReadOnlyList<HistoryHospital> Reachable { get; set; } = [];

    public HashSet<HistoryHospital> Adjusted { get; } = [];

    /// <summary>Gets the readers of its reviews, each with the models whose tiles she saw.</summary>
    public Dictionary<string, ModelFiles> Answers { get; } = [];

    /// <summary>Gets or sets its folder within the pilot's; null until its first command has ended.</summary>
    public string? Place { get; set; }

    /// <summary>Gets the versions that it has had since its choices last changed, with the present one last.</summary>
    public List<HistoryVersion> Versions { get; } = [];

    /// <summary>Gets the models that it has had, with the present ones last.</summary>
    public List<ModelFiles> Trainings { get; } = [];

    /// <summary>Gets or sets how many results it has set aside.</summary>
    public int EarlierCount { get; set; }

    public ModelFiles? Models => Trainings.LastOrDefault();

    public HistoryChoices Choices => Wanted.Choices;

    /// <summary>Gets whether it reads the features that the cohorts have.</summary>
    public bool MeetsCohorts => Choices.Features == TreePart.Features;

    public override string ToString() => $"The study of {Choices.Outcome} on {Choices.Features}";
}
