namespace Lamella.Cli;

/// <summary>Names the slides and the table to which a model is applied. What is null is absent, or detected.</summary>
/// <param name="Slides">One slide, or a folder of slides or features.</param>
internal sealed record NewPatientFiles(string? Slides, string? Table)
{
    public string? PatientColumn { get; init; }

    public string? SlideColumn { get; init; }

    /// <summary>Gets the extraction contract; null for that of the model's passport.</summary>
    public string? Contract { get; init; }

    public double? MicronsPerPixel { get; init; }

    /// <inheritdoc cref="StudyDraftRequest.Join"/>
    public IReadOnlyList<string> Join { get; init; } = [];

    /// <summary>Gets the criteria for patients or slides, as <c>--include</c> spells them.</summary>
    public IReadOnlyList<string> Include { get; init; } = [];

    /// <summary>Gets the column with the hospital, if the table contains several.</summary>
    public string? SiteColumn { get; init; }

    public string? Sheet { get; init; }

    public int? HeaderRow { get; init; }

    /// <inheritdoc cref="SlidesJob.Owners"/>
    public ImmutableSortedDictionary<string, string>? Owners { get; init; }

    /// <summary>Gets the request of a draft that reads the same tables.</summary>
    public StudyDraftRequest ToRequest() => TableOptions.None with
    {
        Tables = [Table!],
        Patients = PatientColumn is null ? [] : [PatientColumn],
        Join = Join,
        Sheet = Sheet ?? "",
        HeaderRow = HeaderRow,
    };

    /// <summary>Adds the choices of an earlier run on the same table, unless this one makes others.</summary>
    public NewPatientFiles Recall(NewPatientFiles earlier) => this with
    {
        PatientColumn = PatientColumn ?? earlier.PatientColumn,
        Join = Join.Count > 0 ? Join : earlier.Join,
        Include = Include.Count > 0 ? Include : earlier.Include,
        SiteColumn = SiteColumn ?? earlier.SiteColumn,
        Sheet = Sheet ?? earlier.Sheet,
        HeaderRow = HeaderRow ?? earlier.HeaderRow,
    };
}
