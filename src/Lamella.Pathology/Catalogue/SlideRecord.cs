namespace Lamella.Pathology;

/// <summary>
/// A slide in the catalogue. <see cref="File"/> and <see cref="Patient"/> are the hospital's own names and never leave it.
/// </summary>
internal sealed record SlideRecord
{
    /// <summary>Gets the full path of the file; <c>archive:NAME/ID/FILE</c> for a slide in an archive.</summary>
    public required string File { get; init; }

    /// <summary>Gets the size of all its files in bytes.</summary>
    public long Bytes { get; init; }

    /// <summary>Gets when the last of its files was changed.</summary>
    public DateTimeOffset Changed { get; init; }

    /// <summary>Gets the hash of its content; empty if the file is unreadable.</summary>
    public string Digest { get; init; } = "";

    /// <summary>Gets the slide's pseudonym, derived from the path if the file is unreadable.</summary>
    public required string Slide { get; init; }

    /// <summary>Gets the hospital's own patient id; empty if unknown.</summary>
    public string Patient { get; init; } = "";

    /// <summary>Gets the patient's pseudonym; empty if unknown.</summary>
    public string PatientPseudonym { get; init; } = "";

    /// <summary>Gets the format, as reported by the slide library.</summary>
    public string Format { get; init; } = "";

    /// <summary>Gets the width in level-0 pixels; 0 if unknown.</summary>
    public long Width { get; init; }

    /// <summary>Gets the height in level-0 pixels; 0 if unknown.</summary>
    public long Height { get; init; }

    /// <summary>Gets the measurements behind the verdict.</summary>
    public SlideMeasures Measures { get; init; } = new();

    /// <summary>Gets the findings, worst first.</summary>
    public IReadOnlyList<Finding> Findings { get; init; } = [];

    public SlideVerdict Verdict { get; init; }

    /// <summary>Gets the hash of everything except the slide that affects the bag: contract, overrides, regions.</summary>
    public string Inputs { get; init; } = "";

    /// <summary>Gets the number of tiles in the bag; 0 without a bag.</summary>
    public int TilesInBag { get; init; }

    /// <summary>Gets the number of tiles omitted because of the contract's maximum.</summary>
    public int TilesLeftOut => BagSha256.Length > 0 && Measures.TilesFound is { } found
        ? Math.Max(0, found - TilesInBag - (Measures.BadTiles?.LeftOut ?? 0)) : 0;

    /// <summary>Gets the SHA-256 of the bag file; empty without a bag.</summary>
    public string BagSha256 { get; init; } = "";

    /// <summary>Gets when the slide was examined.</summary>
    public DateTimeOffset Examined { get; init; }

    /// <summary>Gets the seconds from opening the slide to writing its bag; 0 without a bag.</summary>
    public double Seconds { get; init; }

    /// <summary>Gets whether the slide is in an archive, and not on disk.</summary>
    internal bool IsArchived => ArchivedSlide.IsArchived(File);

    /// <summary>Gets what table and file say of the slide; null until an extraction has read that.</summary>
    internal SlideDescription? Description { get; init; }

    /// <summary>Gets whether the store offers the slide to studies.</summary>
    internal bool IsForStudies => BagSha256.Length > 0 && Patient.Length > 0 && !SlideComparison.LeavesOut(this);

    internal bool Has(string findingCode) => Findings.Any(finding => finding.Code == findingCode);
}
