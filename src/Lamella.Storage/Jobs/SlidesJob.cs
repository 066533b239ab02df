using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Examines a folder of slides, and extracts feature bags if a store is named. Paths are absolute.</summary>
internal sealed record SlidesJob : JobSpec
{
    /// <summary>The most slides that a worker has open.</summary>
    public const int MaxSlidesAtOnce = 32;

    /// <summary>Gets the folder of slides, which is only read, or <c>archive:NAME</c>.</summary>
    public required string Slides { get; init; }

    /// <summary>Gets the store for bags and catalogue; null: only examine the slides.</summary>
    public string? Store { get; init; }

    /// <summary>Gets the file of the extraction contract; null: the built-in encoder with its defaults.</summary>
    public string? Contract { get; init; }

    /// <summary>Gets the folder of the registered encoders.</summary>
    public required string Encoders { get; init; }

    /// <summary>Gets the resolution in um/px of slides that do not state theirs; null: such slides are rejected.</summary>
    public double? MicronsPerPixel { get; init; }

    /// <summary>Gets the table of the hospital's corrections for single slides; null: none.</summary>
    public string? Overrides { get; init; }

    /// <summary>Gets the clinical table that assigns slides to patients; null: none.</summary>
    public string? Table { get; init; }

    /// <summary>Gets its column with the patient's id; null: detected.</summary>
    public string? PatientColumn { get; init; }

    /// <summary>Gets its column with the slide's file; null: detected, else ids are searched in file names.</summary>
    public string? SlideColumn { get; init; }

    /// <summary>Gets the folder of QuPath GeoJSON files; null: none.</summary>
    public string? Regions { get; init; }

    /// <summary>Gets whether that folder may contain files without a slide.</summary>
    public bool AllowsUnusedRegions { get; init; }

    /// <summary>Gets the class of annotations that define the tiles' truth; null: none.</summary>
    public string? TruthClass { get; init; }

    /// <summary>
    /// Gets the queue in the store from which workers share the slides. Without <see cref="Worker"/>, the job only fills it. Null: this job
    /// extracts everything itself, and collects what workers have made.
    /// </summary>
    public string? Queue { get; init; }

    /// <summary>Gets the name under which this job takes slides from the queue; null: it takes none.</summary>
    public string? Worker { get; init; }

    /// <summary>Gets its number among the workers of one machine, which decides its card; null if it is alone there.</summary>
    public int? Place { get; init; }

    /// <summary>Gets whether to wait while another program writes to the store, as two commands that share a queue do.</summary>
    public bool WaitsForStore { get; init; }

    /// <summary>Gets the number of threads that read tiles; null: one for each core.</summary>
    public int? Readers { get; init; }

    /// <summary>Gets the number of threads of an ONNX encoder; null: one for each core.</summary>
    public int? Threads { get; init; }

    /// <summary>Gets whether the job only tries a few slides, and answers with an <see cref="ExtractionTrial"/>.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool IsTrial { get; init; }

    /// <summary>Gets whether it works for jobs that encode on GPUs, so that a new store is not in 8 bits.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool IsForGpu { get; init; }

    /// <summary>Gets other stores, from which the features of the same tiles are copied; null for none.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyList<string>? ReusedStores { get; init; }

    /// <summary>Gets the ids of the patients who have withdrawn consent; null for none.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyList<string>? Withdrawn { get; init; }

    /// <summary>Gets the pseudonym of the one slide of the store that is extracted again; null for all slides of the folder.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal string? OnlySlide { get; init; }

    /// <summary>Gets the sheet of <see cref="Table"/>; null: the largest.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal string? Sheet { get; init; }

    /// <inheritdoc cref="TableMap.HeaderRow"/>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal int? HeaderRow { get; init; }

    /// <summary>Gets the patients whom a person has given to slides, by the slides' paths; null for none.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal ImmutableSortedDictionary<string, string>? Owners { get; init; }

    /// <summary>Gets whether slides without a patient are not encoded.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool SkipsUnlinked { get; init; }

    /// <summary>Gets how <see cref="Table"/> is read; null without one.</summary>
    internal TableMap? TableEntry =>
        Table is null ? null : new TableMap(Table, PatientColumn ?? "") { Sheet = Sheet ?? "", HeaderRow = HeaderRow };

    /// <summary>Gets the file of the given contract, or else that of an existing store; null for the default contract.</summary>
    internal string? ContractFile => Contract
        ?? (Store is { } store && SlideStoreFolder.IsStore(store) ? Path.Combine(store, SlideStoreFolder.ContractName) : null);

    /// <summary>Gets the name of the archive that has the slides; null for a folder.</summary>
    internal string? Archive => ArchivedSlide.ArchiveOf(Slides);

    [JsonIgnore]

    public override IEnumerable<string> Reads =>
        new[] { Archive is null ? Slides : null, Encoders, Contract, Overrides, Table, Regions }.OfType<string>()
            .Concat(ReusedStores ?? []);

    [JsonIgnore]

    public override string? Writes => Store;

    /// <summary>Gets the same job for the processor.</summary>
    internal SlidesJob WithoutCard() => this with { CudaRuntime = null, IsForGpu = UsesCuda };
}
