using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>
/// Draws the tiles that decide a model's results, for pathologists to name. When they have, measures how results change without each
/// tissue. The output folder is that of the reading.
/// </summary>
internal sealed record TilesJob : PatientsJob
{
    /// <summary>Values that fill a review at a hospital of any size.</summary>
    internal const int DefaultPatients = 60, DefaultTiles = TissueQuestion.Tiles / 4;

    /// <summary>Gets the hospital's part in the model's study, whose test patients are used.</summary>
    public required StudyUse Study { get; init; }

    /// <summary>Gets the file of the federated model.</summary>
    public required string Model { get; init; }

    /// <summary>Gets the seed of its training, which also drew the test patients.</summary>
    public required ulong Seed { get; init; }

    /// <summary>Gets the sums that scale the model's inputs; null if it needs none.</summary>
    public ColumnSums? Totals { get; init; }

    /// <summary>Gets the hospitals from whose data the worker computes those sums; empty if they are given or not needed.</summary>
    public ImmutableArray<SimulatedHospital> ScaledBy { get; init; } = [];

    /// <summary>Gets the key for the pseudonyms by which the hospital's site recognises excluded patients.</summary>
    public required byte[] NameKey { get; init; }

    /// <summary>Gets whether readers have named the tiles; if not, they are drawn.</summary>
    public bool HasAnswers { get; init; }

    /// <summary>Gets the maximum number of patients: those with the highest and the lowest predictions.</summary>
    public int Patients { get; init; }

    /// <summary>Gets the maximum number of a patient's decisive tiles.</summary>
    public int TilesPerPatient { get; init; }

    /// <summary>Gets what the study asks; null in a simulation, which takes the protocol's kinds of tissue or the ready ones.</summary>
    [JsonInclude]
    internal TissueQuestion? Question { get; init; }

    /// <summary>Gets the pseudonyms of the patients whom other studies count; null if this review's counts will not be sent.</summary>
    [JsonInclude]
    internal ImmutableHashSet<string>? Counted { get; init; }

    /// <summary>Gets whether a program names the tiles by their places, and so needs no pictures.</summary>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool SkipsPictures { get; init; }

    /// <summary>Gets the model's output that is explained.</summary>
    internal int GetOutput() => Study.ReadProtocol().Task is MulticlassTask task ? task.Classes.IndexOf(Question!.Class!) : 0;

    [JsonIgnore]
    public override IEnumerable<string> Reads => [.. base.Reads, Model, .. ScaledBy.SelectMany(h => h.Reads)];

    /// <summary>Gets the job, if readers can review its tiles.</summary>
    /// <exception cref="LamellaException">The model has several results, or the tiles come without slides.</exception>
    public TilesJob RequireReviewable()
    {
        if (Study.ReadProtocol().Task is MulticlassTask && Question?.Class is null)
            throw new LamellaException(ErrorCodes.UsageWrong, "Tiles are reviewed for one result, and this model has one for each class.",
                "Choose a study that predicts one class against the others.");
        return HasPictures ? this : throw new LamellaException(ErrorCodes.UsageWrong,
            "There is nothing to show: the tiles come without slides.",
            new NextStep("Extract them from slides", "slides extract", "SLIDES --out STORE"));
    }
}

/// <summary>The result of a <see cref="TilesJob"/>.</summary>
/// <param name="Patients">Patients whose tiles were used.</param>
internal sealed record TilesRead(int Patients)
{
    /// <summary>Gets what has changed in the data of the study's patients since the study.</summary>
    public ImmutableArray<string> Cautions { get; init; } = [];
}
