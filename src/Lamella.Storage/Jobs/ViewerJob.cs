using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>
/// Answers a question of the pathologist's viewer about a study's model and the hospital's patients. Its worker lives on for the next
/// question, and writes nothing but its answers.
/// </summary>
internal sealed record ViewerJob : PatientsJob
{
    /// <summary>Gets the hospital's part in the study.</summary>
    public required StudyUse Study { get; init; }

    /// <summary>Gets the file of the federated model.</summary>
    public required string Model { get; init; }

    /// <summary>Gets the file of the hospital's own model; null for none.</summary>
    public string? OwnModel { get; init; }

    /// <summary>Gets the file of the sums that scale the inputs; null if the model needs none.</summary>
    public string? Totals { get; init; }

    /// <summary>Gets the seed of the training, which also drew the test patients.</summary>
    public required ulong Seed { get; init; }

    /// <summary>
    /// Gets the folder of the model's passport, which is then applied to all patients of the map; null: the patients are the study's.
    /// </summary>
    public string? Passport { get; init; }

    /// <summary>Gets a name that changes with the patients' files, so that the worker reads them again; null if they stay.</summary>
    public string? Edition { get; init; }

    public ViewerQuestion Question { get; init; } = new ListCases();

    /// <summary>Gets the file of a simulation's results, by which the page judges the model; null at a hospital.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal string? Results { get; init; }

    /// <summary>Gets whether the passport's risks are adjusted to these patients' outcomes.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool FitsAdjustment { get; init; }

    /// <summary>Gets the class that the heatmaps explain, of more than two; null for the last.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal string? Class { get; init; }

    [JsonIgnore]
    public override IEnumerable<string> Reads =>
    [
        .. base.Reads,
        Model,
        .. new[] { OwnModel, Totals, Passport }.OfType<string>(),
        .. Results is null ? [] : ResultModels.ListFigureFiles(Results),
    ];

    [JsonIgnore]
    public override string? Writes => (Question as SaveLists)?.Folder;

    [JsonIgnore]
    public override string Session =>
        Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(this with { Question = new ListCases() })));
}

/// <summary>What the viewer asks. A closed set. Pictures are JPEG in base64; the answer is false while a slide is fetched.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "kind")]
[JsonDerivedType(typeof(ListCases), "cases")]
[JsonDerivedType(typeof(ShowCase), "case")]
[JsonDerivedType(typeof(ScoreRegion), "region")]
[JsonDerivedType(typeof(RenderSlide), "slide")]
[JsonDerivedType(typeof(RenderTile), "tile")]
[JsonDerivedType(typeof(ListPredictions), "predictions")]
[JsonDerivedType(typeof(SaveLists), "save")]
internal abstract record ViewerQuestion;

/// <summary>Predicts all patients with the model of a passport.</summary>
internal sealed record ListPredictions : ViewerQuestion;

/// <summary>
/// Writes the answers to <see cref="ListPredictions"/> and <see cref="ListCases"/> into a folder, and answers with counts. So the site can
/// ask in advance, and sees no patient.
/// </summary>
internal sealed record SaveLists(string Folder) : ViewerQuestion
{
    /// <summary>Names of the files; <see cref="ModelJob.Predictions"/> is written too.</summary>
    public const string Cases = "cases.json", Predictions = "predictions.json";
}

/// <summary>Scores all patients, and tests the maps on some.</summary>
internal sealed record ListCases : ViewerQuestion;

/// <summary>Describes a patient's slides, maps and decisive tiles.</summary>
internal sealed record ShowCase(string Patient) : ViewerQuestion;

/// <summary>Scores a patient without a drawn region, and with it alone.</summary>
/// <param name="Slide">Number of the slide among the patient's.</param>
/// <param name="Model">Number of the model on the page.</param>
/// <param name="Outline">The region's corners as x, y, x, y, ... in level-0 pixels.</param>
/// <param name="HasControl">Whether random tiles are taken away too, which takes ten times as long.</param>
internal sealed record ScoreRegion(string Patient, int Slide, int Model, ImmutableArray<double> Outline, bool HasControl) : ViewerQuestion;

/// <summary>Renders an image of a slide's pyramid, whose last level has all of the scanner's pixels.</summary>
/// <param name="Slide">The slide's name in the store.</param>
internal sealed record RenderSlide(string Slide, int Level, int Column, int Row) : ViewerQuestion;

/// <summary>Renders a square of a slide, given in level-0 pixels.</summary>
/// <param name="Slide">The slide's name in the store.</param>
/// <param name="Pixels">Pixels on each side of the picture.</param>
internal sealed record RenderTile(string Slide, int X, int Y, double Side, int Pixels) : ViewerQuestion;
