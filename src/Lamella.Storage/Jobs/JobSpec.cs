using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Describes a job: <c>in/job.json</c> of a job folder (docs/development/job-folder.md). A closed set.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "kind")]
[JsonDerivedType(typeof(RoundJob), "round")]
[JsonDerivedType(typeof(ScoreJob), "score")]
[JsonDerivedType(typeof(OwnModelJob), "own-model")]
[JsonDerivedType(typeof(RivalsJob), "rivals")]
[JsonDerivedType(typeof(DescribeJob), "describe")]
[JsonDerivedType(typeof(CheckJob), "check")]
[JsonDerivedType(typeof(CountJob), "count")]
[JsonDerivedType(typeof(RosterJob), "roster")]
[JsonDerivedType(typeof(SlideReportJob), "slide-report")]
[JsonDerivedType(typeof(LinksJob), "links")]
[JsonDerivedType(typeof(MasksJob), "masks")]
[JsonDerivedType(typeof(PlacementJob), "placement")]
[JsonDerivedType(typeof(CorrectionJob), "correction")]
[JsonDerivedType(typeof(SlidesJob), "slides")]
[JsonDerivedType(typeof(InspectJob), "inspect")]
[JsonDerivedType(typeof(BagsJob), "bags")]
[JsonDerivedType(typeof(EncoderJob), "encoder")]
[JsonDerivedType(typeof(WeightsJob), "weights")]
[JsonDerivedType(typeof(ExplainJob), "explain")]
[JsonDerivedType(typeof(ModelJob), "model")]
[JsonDerivedType(typeof(ArmsJob), "arms")]
[JsonDerivedType(typeof(TilesJob), "tiles")]
[JsonDerivedType(typeof(TableJob), "table")]
[JsonDerivedType(typeof(ViewerJob), "viewer")]
[JsonDerivedType(typeof(GpuTrialJob), "gpu-trial")]
[JsonDerivedType(typeof(SelfTestJob), "self-test")]
internal closed record JobSpec
{
    /// <summary>Gets the files that come with the job.</summary>
    public ImmutableArray<JobInput> Inputs { get; init; } = [];

    /// <summary>Gets the folder of the libraries for the NVIDIA card that the worker uses; null: it uses none.</summary>
    public string? CudaRuntime { get; init; }

    /// <summary>Gets the <see cref="FetchFolder"/> through which the worker gets slides from archives; null: it gets none.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal string? Scratch { get; init; }

    /// <summary>Gets the files and folders that the worker reads beside its job folder; it sees nothing else of the site.</summary>
    [JsonIgnore]
    public virtual IEnumerable<string> Reads => [];

    /// <summary>Gets the folder that the worker writes beside its job folder; null for none.</summary>
    [JsonIgnore]
    public virtual string? Writes => null;

    /// <summary>Gets what its worker keeps in memory, and may use for the next job with the same; null: the worker ends.</summary>
    [JsonIgnore]
    public virtual string? Session => null;

    /// <summary>Gets whether the worker uses NVIDIA's driver.</summary>
    [JsonIgnore]
    public bool UsesCuda => CudaRuntime is not null || this is SelfTestJob { TriesCard: true };

    /// <summary>Gets the files and folders that a cohort's map names.</summary>
    protected static IEnumerable<string> FilesOf(SiteMap map) => ListFiles(map);

    internal static IEnumerable<string> ListFiles(SiteMap map) =>
        map.Tables.Select(t => t.File).Concat(map.Slides is { } slides ? [slides.File] : []).Concat(map.Bags.Length > 0 ? [map.Bags] : [])
            .Distinct();
}

/// <summary>A job for a run of a study. Its worker lives on for the next one.</summary>
internal closed record RunJob : JobSpec
{
    /// <summary>Gets the study as its canonical JSON.</summary>
    public required JsonElement Protocol { get; init; }

    public required SiteId Site { get; init; }

    public required RunId Run { get; init; }

    /// <inheritdoc cref="ScoreOrder.Rescaling"/>
    public Rescaling? Rescaling { get; init; }

    /// <summary>Gets how the site's tables and bags become the study's; paths in full.</summary>
    public required SiteMap Map { get; init; }

    /// <summary>Gets the file the map was read from, for messages.</summary>
    public required string MapFile { get; init; }

    /// <summary>Gets the SHA-256 of the cohort's fingerprint and its excluded patients; when it changes, the data are read again.</summary>
    public required string Data { get; init; }

    [JsonIgnore]
    public override string Session => Data;

    /// <summary>Gets the cohort's fingerprint; when it changes, committed rounds are not continued.</summary>
    public required string Cohort { get; init; }

    /// <summary>
    /// Gets the site's secret for its random draws; null: public draws, because it started the study before it had a secret.
    /// </summary>
    public byte[]? Secret { get; init; }

    /// <summary>Gets the patients who trained the model from which the study starts, or whose risks are adjusted; null for none.</summary>
    public TrainedPatients? Trained { get; init; }

    [JsonIgnore]

    public override IEnumerable<string> Reads => FilesOf(Map);

    public StudyProtocol ReadProtocol() => ProtocolEncoding.Decode(JsonSerializer.SerializeToUtf8Bytes(Protocol));
}

/// <summary>Trains a round, or sums what a preparation round asks for.</summary>
internal sealed record RoundJob : RunJob
{
    public RoundJob()
    {
    }

    /// <summary>Creates a round's job for the study and data of another job.</summary>
    [SetsRequiredMembers]
    public RoundJob(RunJob job, RoundOrder order)
        : base(job) => Order = order;

    /// <summary>Gets what the ledger asks of the site.</summary>
    public required RoundOrder Order { get; init; }
}

/// <summary>Scores the final model of a run on the site's own test patients.</summary>
internal sealed record ScoreJob : RunJob
{
}

/// <summary>Describes a cohort: fingerprint, names of patients, contract of its bags, and how a study would use it.</summary>
internal sealed record DescribeJob : JobSpec
{
    /// <summary>Gets the cohort's map; paths in full.</summary>
    public required SiteMap Map { get; init; }

    /// <summary>Gets the map's text, which the fingerprint covers.</summary>
    public required string MapText { get; init; }

    /// <summary>Gets the file the map was read from, for messages.</summary>
    public required string MapFile { get; init; }

    /// <summary>Gets the cohort's salt, lower-case hex, which the fingerprint covers.</summary>
    public required string Salt { get; init; }

    /// <summary>Gets whether the fingerprint covers a sample of the bags' bytes; false for cohorts of earlier versions.</summary>
    public bool CoversBags { get; init; }

    /// <summary>Gets whether the fingerprint covers how a store describes its slides; false for cohorts of earlier versions.</summary>
    public bool CoversSlideKinds { get; init; }

    /// <summary>Gets the key under which patients are named; null: they are not named.</summary>
    public byte[]? NameKey { get; init; }

    /// <summary>Gets whether the study's roster is made too, under <see cref="NameKey"/>.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool MakesRoster { get; init; }

    /// <summary>Gets the study that would use it; null: none.</summary>
    public StudyUse? Study { get; init; }

    /// <summary>Gets what the study's rounds will need to know, so that they need no job for it; null for nothing.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal FurtherQuestions? Further { get; init; }

    [JsonIgnore]
    public override IEnumerable<string> Reads => FilesOf(Map);

    /// <summary>Creates another question about the same cohort. A study's roster is made under the cohort's own key.</summary>
    internal DescribeJob For(byte[]? nameKey, StudyUse? study) => this with
    {
        NameKey = nameKey,
        Study = study,
        MakesRoster = study is not null && Convert.FromHexString(Salt).SequenceEqual(nameKey),
        Further = null,
    };

    /// <summary>Lists the further questions, each as the job that would ask it alone.</summary>
    internal IEnumerable<DescribeJob> ListFurther() => Further?.NameKeys.Select(key => For(key, Further.Study)) ?? [];
}

/// <summary>Asks how a study uses a cohort, with the patients named under each of several keys.</summary>
internal sealed record FurtherQuestions(StudyUse Study, ImmutableArray<byte[]> NameKeys);

/// <summary>A study that would use a cohort.</summary>
/// <param name="Protocol">The study as its canonical JSON.</param>
/// <param name="Secret">The site's secret for the study; null: public draws.</param>
/// <param name="TriesLeak">Whether updates are attacked, as an approval wants to know.</param>
internal sealed record StudyUse(JsonElement Protocol, SiteId Site, byte[]? Secret, bool TriesLeak)
{
    /// <summary>Gets the model that the job is about, in a study with several; null otherwise.</summary>
    public string? Model { get; init; }

    /// <summary>Gets the roster of a study that has begun; null: patients, slides and folds are worked out from the tables.</summary>
    [JsonInclude]
    internal Roster? Roster { get; init; }

    /// <summary>Gets all patients of a finished study that has no roster; null if they are unknown.</summary>
    [JsonInclude]
    internal TrainedPatients? Members { get; init; }

    /// <summary>Reads the protocol of that model.</summary>
    public StudyProtocol ReadModelProtocol() => Model is null ? ReadProtocol() : ReadProtocol().ForModel(Model);

    /// <summary>Gets the patients on whom the model was trained from which the study starts; null for none.</summary>
    public TrainedPatients? Trained { get; init; }

    public StudyProtocol ReadProtocol() => ProtocolEncoding.Decode(JsonSerializer.SerializeToUtf8Bytes(Protocol));
}

/// <summary>Tries a study out on a cohort: reads what it would read and takes a few training steps.</summary>
internal sealed record CheckJob : JobSpec
{
    /// <inheritdoc cref="StudyUse.Trained"/>
    public TrainedPatients? Trained { get; init; }

    /// <summary>Gets the study as its canonical JSON.</summary>
    public required JsonElement Protocol { get; init; }

    public required SiteId Site { get; init; }

    /// <summary>Gets the cohort's map; paths in full.</summary>
    public required SiteMap Map { get; init; }

    /// <summary>Gets the file the map was read from, for messages.</summary>
    public required string MapFile { get; init; }

    [JsonIgnore]
    public override IEnumerable<string> Reads => FilesOf(Map).Append(SlideStoreFolder.FindStoreOf(Map.Bags)).OfType<string>();

    public StudyProtocol ReadProtocol() => ProtocolEncoding.Decode(JsonSerializer.SerializeToUtf8Bytes(Protocol));
}

/// <summary>Loads the tensor engine and the slide library, to see whether they work here.</summary>
internal sealed record SelfTestJob : JobSpec
{
    /// <summary>Gets whether NVIDIA's driver is started too.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool TriesCard { get; init; }
}
