using System.Text.Json.Serialization;

namespace Lamella.Cli;

/// <summary>All that a researcher has chosen in a pilot's project: who takes part, its studies, their cohorts and adjustments.</summary>
internal sealed record ProjectRecord
{
    public const int Format = 2;

    [JsonPropertyName(FormatVersion.Key)]
    public int Version { get; init; } = Format;

    /// <summary>Gets the folder in which it was saved, so that its paths can follow a move; null before that.</summary>
    public string? Home { get; init; }

    /// <summary>Gets the criteria that were chosen last, as <c>--include</c> spells them. A further study starts with them.</summary>
    public IReadOnlyList<string> Criteria { get; init; } = [];

    /// <summary>Gets the studies by their numbers. The first has 0, and lies in the project's own folder.</summary>
    public ImmutableSortedDictionary<int, StudyEntry> Studies { get; init; } = ImmutableSortedDictionary<int, StudyEntry>.Empty;

    public ProjectRecord WithPaths(Func<string, string> change) =>
        this with { Studies = Studies.ToImmutableSortedDictionary(study => study.Key, study => study.Value.WithPaths(change)) };
}

/// <summary>What was chosen for one study.</summary>
internal sealed record StudyEntry
{
    /// <summary>Gets the options and answers from which each run starts; null before the first that has passed its checks.</summary>
    public StudyDraftRequest? Request { get; init; }

    /// <summary>Gets whether that request is another study's, because no run of this one has passed its checks.</summary>
    public bool IsInherited { get; init; }

    /// <summary>Gets whether 0.7.0 or earlier has guessed the request's predictors. A study of another outcome does not get them.</summary>
    public bool ArePredictorsGuessed { get; init; }

    /// <summary>Gets the hash of the outcome's cells, which the answers were about; null if it is unknown.</summary>
    public string? OutcomeSha256 { get; init; }

    /// <summary>Gets how its slides are read; null if it is given features.</summary>
    public SlideReading? Slides { get; init; }

    /// <summary>Gets the folder of the slides from which another program has made the features; null if it is unknown.</summary>
    public string? SlidesOfFeatures { get; init; }

    /// <summary>Gets the number of the study whose store it shares; null if it has its own, or none.</summary>
    public int? StoreOwner { get; init; }

    /// <summary>Gets whether it reads only the tiles of a first look.</summary>
    public bool IsFirstLook { get; init; }

    /// <summary>Gets the column with which its model is compared; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RivalChoice? Rival { get; init; }

    /// <summary>Gets the cohorts that test its model, each with whether the risks are adjusted to it.</summary>
    public ImmutableArray<ValidationRequest> Cohorts { get; init; } = [];

    /// <summary>Gets the folders of its validations outside the project, which keep their own requests.</summary>
    public ImmutableArray<string> OuterCohorts { get; init; } = [];

    /// <summary>Gets the folder of the features that it is given; null if it reads slides.</summary>
    [JsonIgnore]
    public string? Features => Request?.Bags is [var folder] ? folder : null;

    public StudyEntry WithPaths(Func<string, string> change) => this with
    {
        Request = Request is null ? null : Request with
        {
            Tables = [.. Request.Tables.Select(change)],
            Bags = [.. Request.Bags.Select(change)],
            Join = [.. Request.Join.Select(change)],
        },
        Slides = Slides?.WithPaths(change),
        SlidesOfFeatures = SlidesOfFeatures is null ? null : change(SlidesOfFeatures),
        Cohorts = [.. Cohorts.Select(cohort => cohort.WithPaths(change))],
        OuterCohorts = [.. OuterCohorts.Select(change)],
    };
}
