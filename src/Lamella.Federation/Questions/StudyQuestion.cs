using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>
/// Asks hospitals how many patients they would have for a study. It has the keys of a protocol that describe patients, and no model.
/// </summary>
/// <remarks>
/// Answers are not masked, because a draft needs each hospital's size, and stewards answer on different days. Whether an answer is
/// repeated never depends on its counts, or a new draw would reveal that a withdrawn patient was eligible.
/// </remarks>
internal sealed record StudyQuestion
{
    /// <summary>The limits that keep an answer short enough for one statement.</summary>
    public const int MaxVariables = 100, MaxCodes = 100;

    public required string Study { get; init; }

    public required string Title { get; init; }

    public required string Question { get; init; }

    public required ImmutableArray<SiteSpec> Sites { get; init; }

    public required ImmutableArray<Variable> Dictionary { get; init; }

    public ImmutableArray<Criterion>? Include { get; init; }

    /// <inheritdoc cref="StudyProtocol.Stain"/>
    public string? Stain { get; init; }

    public required TaskSpec Task { get; init; }

    /// <summary>Gets the encoder with which hospitals are to extract their slides, in words; null for a study without slides.</summary>
    public string? Encoder { get; init; }

    /// <summary>Gets how hospitals are to extract their slides; null without slides, or if the encoder is only named in words.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public StudyExtraction? Extraction { get; init; }

    /// <summary>Gets how another program must have made the hospitals' features; null if the question does not say.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DeclaredFeatures? DeclaredContract { get; init; }

    /// <summary>Gets the analyses of a draft under the agreement; null leaves all to the draft. They change no count.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public AnalysesSpec? Analyses { get; init; }

    /// <summary>Gets the study whose patients were not counted. Only stored questions have one, and they get no new counts.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Updates { get; init; }

    /// <summary>Gets the predictors if they are chosen already, so that their values need no counts; else null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<string>? Clinical { get; init; }

    /// <summary>Gets the variables to choose predictors from: those known at diagnosis, unless a criterion leaves only one code.</summary>
    internal ImmutableArray<Variable> Predictors => Clinical is not null ? [] : Dictionary.RemoveAll(v => v.KnownAt != KnownAt.Diagnosis
        || v.Type == VariableType.Text || Task.OutcomeVariables.Contains(v.Name) || ListIncludedCodes(v).Count == 1);

    /// <summary>Gets the contract that all bags must have; null without slides, or if the encoder is only named in words.</summary>
    internal FeatureContract? Contract => Extraction?.ToFeatureContract() ?? DeclaredContract?.ToFeatureContract();

    /// <summary>Gets the clinical variables that a table must have.</summary>
    internal ImmutableArray<string> Inputs => Clinical ?? [.. Predictors.Select(variable => variable.Name)];

    /// <summary>Gets the reasons for which a patient is not eligible, in the order in which they apply.</summary>
    internal ImmutableArray<string> Reasons => [.. ExclusionReasons.ListCriteria(Include, Encoder is not null), ExclusionReasons.NoOutcome];

    /// <summary>Gets the groups into which the outcome divides the eligible patients.</summary>
    internal ImmutableArray<string> Outcomes => Task switch
    {
        BinaryTask binary => [string.Join('/', ListIncludedCodes(Find(binary.Outcome)).Where(code => !binary.IsPositive(code))),
            binary.PositiveName],
        MulticlassTask several => several.Classes,
        SurvivalTask => ["censored", "event"],
        _ => ["known"],
    };

    /// <summary>Copies the part of a study that describes its patients.</summary>
    public static StudyQuestion Of(StudyProtocol study) => new()
    {
        Study = study.Study,
        Title = study.Title,
        Question = study.Question,
        Sites = study.Sites,
        Dictionary = [.. study.Dictionary.IntersectBy(
            [.. study.Inputs.Clinical, .. study.Task.OutcomeVariables, .. (study.Include ?? []).Select(c => c.Variable)], v => v.Name)],
        Include = study.Include,
        Stain = study.Inputs.Bags is null ? null : study.Stain,
        Task = study.Task is SurvivalTask task ? new SurvivalTask(task.Time, task.Event) : study.Task,
        Encoder = study.Inputs.Bags is { } bags ? NameEncoder(bags) ?? $"as in the study {study.Study}" : null,
        Extraction = study.Inputs.Bags?.Extraction,
        DeclaredContract = study.Inputs.Bags?.DeclaredContract,
    };

    /// <summary>Reads a question from its canonical text; null if this version cannot answer it.</summary>
    public static StudyQuestion? Decode(string text) => ProtocolEncoding.DecodeExactly<StudyQuestion>(text) is { } question
        && question.IsComplete() ? question : null;

    public string Encode() => ProtocolEncoding.EncodeText(this);

    public Variable Find(string name) => Dictionary.First(variable => variable.Name == name);

    public bool Names(SiteId site) => Sites.Any(named => named.Id == site);

    public List<string> ListIncludedCodes(Variable variable) => [.. variable.Codes.Where(code =>
        (Include ?? []).All(criterion => criterion.Variable != variable.Name || criterion.Codes?.Contains(code) is not false))];

    /// <summary>Gets whether another question has the same counts, whatever its name, title and hospitals.</summary>
    public bool CountsSameAs(StudyQuestion other) => DescribeCounted() == other.DescribeCounted();

    /// <summary>Gets a protocol by which tables are matched and read. It cannot be trained.</summary>
    public StudyProtocol ToProtocol() => new()
    {
        Study = Study,
        Title = Title,
        Sites = Sites,
        Dictionary = Dictionary,
        Include = Include,
        Stain = Stain,
        Task = Task,
        Inputs = new InputSpec { Clinical = Inputs },
        Split = new CrossValidation(),
        Seeds = [],
        Strategies = [],
        Model = HeadPresets.Create("linear"),
        Training = new TrainingSpec { Rounds = 0, Batch = 1, Optimiser = new() { LearningRate = 0 } },
        Baselines = new BaselineSpec(),
    };

    private static string? NameEncoder(BagInput bags) => bags.Extraction?.Encoder ?? bags.DeclaredContract?.EncoderSha256;

    private string DescribeCounted() => ProtocolEncoding.EncodeText(
        new { Task, Include, Stain, Encoder, Extraction?.ContractSha256, DeclaredContract, Dictionary, Updates, Clinical });

    /// <summary>A site does not rely on the checks of the coordinator.</summary>
    private bool IsComplete() =>
        this is { Title: not null, Question: not null, Task: not (null or MulticlassTask { Classes.IsEmpty: true }) }
        && (Extraction is null || Encoder is not null) && SiteId.IsValid(Study) && Sites.All(site => site is not null)
        && (DeclaredContract is null || (DeclaredContract.IsValid && Encoder is not null))
        && (Analyses?.Subgroups ?? []).All(group => group is not null)
        && Dictionary.All(v => v is { Name: not null }) && HasShortAnswer()
        && Dictionary.DistinctBy(v => v.Name).Count() == Dictionary.Length
        && !Task.OutcomeVariables.Concat((Include ?? []).Select(c => c?.Variable)).Concat(Clinical ?? [])
            .Except(Dictionary.Select(v => v.Name)).Any();

    private bool HasShortAnswer()
    {
        var counted = Clinical is null ? Dictionary : Dictionary.RemoveAll(v => !Task.OutcomeVariables.Contains(v.Name));
        return counted.Length <= MaxVariables && counted.All(v => v.Codes.Length <= MaxCodes);
    }
}
