using System.Text.Json.Serialization;

namespace Lamella.Worker;

/// <summary>The index of a case book, as its page reads it.</summary>
/// <param name="Output">What a positive contribution speaks for.</param>
/// <param name="Classes">Names of the two outcomes, the one that results are the probability of last; null for other tasks.</param>
/// <param name="IsMarkedFor">Whether marked areas speak for the output in the main model; null without any.</param>
/// <param name="Range">Contribution, times the number of tiles, at which the map's colours end: one scale for all slides.</param>
internal sealed record CaseIndex(string Title, string Caution, string Output, string[]? Classes, bool? IsMarkedFor,
    ImmutableArray<FaithfulnessTest> Models, double[] Range, ImmutableArray<CaseEntry> Cases)
{
    /// <summary>Gets the attention at which each model's colours end, as a multiple of the average tile's; null without any.</summary>
    public ImmutableArray<double?> AttentionRange { get; init; } = [];

    /// <summary>Gets the clinical variables that the main model also reads.</summary>
    public ImmutableArray<string> Clinical { get; init; } = [];

    /// <summary>Gets the number of patients on whom the maps were tested.</summary>
    public int Tested { get; init; } = Cases.Length;

    /// <summary>Gets the number of those whose outcome is known.</summary>
    public int Known { get; init; } = Cases.Length;

    /// <summary>Gets the number of those who have the explained class, or an event.</summary>
    public int Positives { get; init; }

    /// <summary>Gets the name of the figure with the decisive tiles, without its extension; null without one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Figure { get; init; }
}

/// <summary>How well a model's maps do when they are tested.</summary>
/// <param name="Needed">Taking away the most relevant tiles minus taking as many at random, mean over patients.</param>
/// <param name="Enough">Adding them to another patient minus adding as many at random.</param>
/// <param name="Curves">The mean curves behind both.</param>
/// <param name="Truth">
/// How well the map tells marked tiles from others, in the direction of the main model: mean of the AUC over patients; null without marks.
/// </param>
internal sealed record FaithfulnessTest(string Name, MeanInterval? Needed, MeanInterval? Enough, ProofCurves Curves, MeanInterval? Truth)
{
    /// <summary>Gets the number of patients behind <see cref="Truth"/>.</summary>
    public int Marked { get; init; }

    /// <summary>Gets AUC or C-index on the patients of the page; null where undefined.</summary>
    public double? Accuracy { get; init; }

    /// <summary>Gets the same in the model's study; null if it is not known.</summary>
    public StudyAccuracy? InStudy { get; init; }

    /// <summary>Gets how many answers change without a tenth of the tiles; null without a test.</summary>
    public ChangedAnswers? ChangedWithout { get; init; }

    /// <summary>Gets how many answers change when these tiles are added to another patient's.</summary>
    public ChangedAnswers? ChangedWith { get; init; }
}

/// <summary>How a result changes when tiles are taken away, and when they are added to another patient; null if not tested.</summary>
internal sealed record ProofCurves(ProofCurve? Needed, ProofCurve? Enough);

/// <summary>Change of the raw output by share of tiles.</summary>
internal sealed record ProofCurve(double[] Shares, double[] Relevant, double[] Random);

/// <summary>A patient in the worklist.</summary>
/// <param name="Name">The hospital's own name of the case.</param>
/// <param name="Outcome">The observed outcome; empty if it is not known.</param>
/// <param name="Scores">Each model's result: a probability, a log-risk or a number.</param>
/// <param name="IsUnlike">Whether the slides look unlike those of the main model's study.</param>
/// <param name="IsTrained">Whether the models were trained on the patient, so that their results are too good.</param>
internal sealed record CaseEntry(string Name, string Outcome, double[] Scores, bool IsUnlike = false, bool IsTrained = false)
{
    /// <summary>Gets what is unusual in a new patient's clinical values; null for a study's patient.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<string>? Warnings { get; init; }
}

/// <summary>A patient's slides and tiles.</summary>
/// <param name="Regions">Results without drawn regions; null without any.</param>
internal sealed record CaseData(ImmutableArray<CaseSlide> Slides, ImmutableArray<ImmutableArray<CaseTile>> Top, RegionScores? Regions)
{
    /// <summary>Gets why a slide of an archive has no picture; null if all have.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Notice { get; init; }

    /// <summary>Gets the test of each model's map of this patient.</summary>
    public ImmutableArray<ProofCurves> Curves { get; init; } = [];
}

/// <summary>Each model's result without the tiles of drawn regions, and with them alone.</summary>
/// <param name="Tiles">Number of tiles in the regions.</param>
/// <param name="Without">Null if all tiles are in them.</param>
/// <param name="Control">Lowest and highest result without as many random tiles; null if all tiles are in the regions.</param>
internal sealed record RegionScores(int Tiles, double[]? Without, double[] Alone, double[][]? Control);

/// <summary>A slide with the contribution of each tile.</summary>
/// <param name="Folder">Folder of its images; null if the slide is missing.</param>
/// <param name="Side">Side of a tile in pixels of the finest level.</param>
/// <param name="MicronsPerPixel">um/px of the finest level; null if unknown.</param>
/// <param name="Contributions">For each model, the contribution of each tile times the number of tiles.</param>
/// <param name="Truth">Numbers of the tiles that are labelled; null without labels.</param>
internal sealed record CaseSlide(string? Folder, int Width, int Height, int Levels, double Side, double? MicronsPerPixel, double[] X,
    double[] Y, ImmutableArray<double[]> Contributions, int[]? Truth)
{
    /// <summary>Gets the width of a tile in the same pixels. It differs from the side if the scanner's pixels are no squares.</summary>
    public double Across { get; init; } = Side;

    /// <summary>Gets the height of a tile.</summary>
    public double Down { get; init; } = Side;

    /// <summary>Gets, for each model, the attention to each tile as a multiple of the average tile's; null without any.</summary>
    public ImmutableArray<double[]?> Attention { get; init; } = [];

    /// <summary>Gets the hospital's own name of it, after which a region file is named.</summary>
    public string Name { get; init; } = "";

    /// <summary>Gets whether the bag says where tiles are; if not, their places are made up.</summary>
    public bool HasPlaces { get; init; } = true;

    /// <summary>Gets the number of tiles with tissue that the model did not read; 0 if it is unknown.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Unread { get; init; }

    /// <summary>Gets the outlines of drawn regions, each as x, y, x, y, ...</summary>
    public ImmutableArray<double[]> Drawn { get; init; } = [];

    /// <summary>Gets the name of the figure with its heatmap, without its extension; null without one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Figure { get; init; }
}

/// <summary>One of the tiles that speak most for or against the result.</summary>
/// <param name="Similar">Tiles of other patients that look like it.</param>
internal sealed record CaseTile(int Slide, int Tile, double Contribution, string? Picture, ImmutableArray<SimilarTile> Similar);

/// <summary>A tile of another patient of the hospital, who need not be in the worklist.</summary>
/// <param name="Name">The hospital's own name of the case.</param>
/// <param name="Outcome">The observed outcome; empty if it is not known.</param>
/// <param name="Slide">Number of the slide.</param>
/// <param name="Tile">Number of the tile on the slide.</param>
internal sealed record SimilarTile(string Name, string Outcome, int Slide, int Tile, string? Picture);
