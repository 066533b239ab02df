using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Saves a pathologist's correction in a store.</summary>
/// <param name="Store">The store's absolute path.</param>
/// <param name="Sources">The folders and archives from which slides can be extracted again.</param>
/// <param name="Without">The patients who have withdrawn consent.</param>
internal sealed record CorrectionJob(
    string Store, SlideCorrection Correction, ImmutableArray<string> Sources, ImmutableArray<string> Without) : JobSpec
{
    public static JobAnswer<SavedCorrection> Answer { get; } = new();

    [JsonIgnore]
    public override string Writes => Store;
}

/// <param name="Slide">The slide's pseudonym.</param>
internal sealed record SlideCorrection(string Slide, CorrectionKind Kind)
{
    /// <summary>The size of the largest file of outlines.</summary>
    public const int MaxBytes = 20_000_000;

    /// <summary>Gets the uploaded file; empty for the other kinds.</summary>
    public byte[] Outlines { get; init; } = [];
}

internal enum CorrectionKind
{
    Exclude,
    Include,
    UploadOutlines,
    RemoveOutlines,

    /// <summary>Repeats an extraction with saved outlines that failed or was interrupted.</summary>
    Extract,
}

/// <param name="NeedsExtraction">Whether the slide must be extracted again.</param>
/// <param name="Source">The place of its folder or archive among the job's sources; -1 if it is not among them.</param>
internal sealed record SavedCorrection(bool NeedsExtraction, int Source);
