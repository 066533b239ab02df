using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>What happened in a study: where it ran, who took part, and what was added. Results up to 0.6.0 have an empty one.</summary>
internal sealed record StudyCourse
{
    /// <summary>Gets where and by whom a study between hospitals was run; null if one computer had all data.</summary>
    public Deployment? Deployment { get; init; }

    /// <summary>Gets what had been seen when the protocol was fixed; null outside a pilot or a federation, where nobody knows.</summary>
    public SeenResults? Seen { get; init; }

    /// <summary>Gets the hospitals that the protocol names, but that neither trained nor tested.</summary>
    public ImmutableArray<SiteId> AbsentHospitals { get; init; } = [];

    /// <summary>Gets each hospital's contribution to each federated run.</summary>
    public ImmutableArray<SiteParticipation> Participation { get; init; } = [];

    /// <summary>Gets how each federated run ended.</summary>
    public ImmutableArray<RunConclusion> Endings { get; init; } = [];

    /// <summary>Gets the runs of all arms.</summary>
    public ImmutableArray<TrainedRun> Runs { get; init; } = [];

    /// <summary>Gets the loss by round or pass.</summary>
    public ImmutableArray<LearningCurvePoint> Curves { get; init; } = [];

    /// <summary>Gets whether the model has learned its training patients by heart.</summary>
    public bool IsOverfitted { get; init; }

    /// <summary>Gets the bytes sent over the network; in a simulation, the bytes that would have been sent.</summary>
    public ImmutableArray<ArmTraffic> Traffic { get; init; } = [];

    /// <summary>Gets the number of attempts between hospitals; 0 in a simulation.</summary>
    public int Attempts { get; init; }

    /// <summary>Gets the hospitals whose last work for the study failed.</summary>
    public ImmutableArray<SiteFailure> Failures { get; init; } = [];

    /// <summary>Gets the other hospitals whose patients the totals lack.</summary>
    public ImmutableArray<SiteId> MissingHospitals { get; init; } = [];

    /// <summary>Gets how the features of tiles were made; null in a study without slides, and if unknown.</summary>
    public FeatureContract? Features { get; init; }

    /// <summary>Gets the clinical columns that masked runs have left out, because too few patients have them.</summary>
    public ImmutableArray<string> DroppedColumns { get; init; } = [];

    /// <summary>Gets whether it is known that no patient lacks a clinical predictor.</summary>
    public bool HasAllValues { get; init; }

    /// <summary>Gets what a simulation found doubtful in ids, exclusions, bags and columns, as sentences.</summary>
    public ImmutableArray<string> Doubts { get; init; } = [];

    /// <summary>Gets the traits of slides that go together with the outcome in a simulation, apart from the number of tiles.</summary>
    public ImmutableArray<SlideArtefact> Artefacts { get; init; } = [];

    /// <summary>Gets whether a simulated validation knew the slides that trained its model, and so could leave them out.</summary>
    public bool IsOverlapChecked { get; init; }

    /// <summary>Gets whether it is the validation of a cohort that belongs to a pilot, whose report is the one to publish.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOfPilot { get; init; }

    /// <summary>Gets whether patients or tiles are generated.</summary>
    public bool SyntheticData { get; init; }

    /// <summary>Gets the cohorts that have tested the finished model on the same computer.</summary>
    public ImmutableArray<TestedCohort> Cohorts { get; init; } = [];

    /// <summary>Gets how many different studies the project of a pilot has run; 0 outside a pilot.</summary>
    public int TriedStudies { get; init; }

    /// <summary>Gets the command that repeats a simulated study, or recreates the report of a deployed one.</summary>
    public string RerunCommand { get; init; } = "";

    /// <summary>Gets the release that wrote the record.</summary>
    public string Version { get; init; } = "";

    /// <summary>Gets the versions, processor and threads, on which the results may depend.</summary>
    public ImmutableArray<EnvironmentFact> Environment { get; init; } = [];

    /// <summary>Gets the hash over tables, maps and bags; null in a deployed study.</summary>
    public string? DataSha256 { get; init; }

    /// <summary>Gets the date of the results, as text; may be empty.</summary>
    public string Written { get; init; } = "";

    /// <summary>Gets whether the record is in the folder of one of several models, and not at the top of the results.</summary>
    public bool IsInModelFolder { get; init; }
}

/// <param name="Code">The error's code.</param>
internal sealed record SiteFailure(SiteId Site, string Code);

/// <param name="Hospital">Null if the trait predicts the outcome within all hospitals.</param>
internal sealed record SlideArtefact(SlideTrait Trait, SiteId? Hospital);

/// <summary>A cohort that has tested a study's finished model on the same computer.</summary>
/// <param name="Figure">The model's figure on this cohort alone; null if it is undefined.</param>
internal sealed record TestedCohort(SiteId Name, int Patients, MeanInterval? Figure)
{
    /// <summary>Gets whether it has so few patients, in all or with an outcome, that its figure would describe them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSmall { get; init; }
}

/// <summary>A name and a value listed at the end of the report.</summary>
internal sealed record EnvironmentFact(string Name, string Value);
