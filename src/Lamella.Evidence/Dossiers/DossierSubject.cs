namespace Lamella.Evidence;

/// <summary>What a dossier describes.</summary>
internal sealed record DossierSubject
{
    public required StudyProtocol Protocol { get; init; }

    /// <summary>Gets the purpose that sites approve; empty before the study is proposed.</summary>
    public string Purpose { get; init; } = "";

    /// <summary>Gets who proposed the study; empty before it is proposed.</summary>
    public string ProposedBy { get; init; } = "";

    /// <summary>Gets the patient metrics requested from sites in addition to weights (<see cref="SiteMetrics"/>).</summary>
    public required ImmutableArray<string> Metrics { get; init; }

    /// <summary>Gets the study's status as text.</summary>
    public required string Status { get; init; }

    /// <summary>Gets the hospital that the dossier is for; null for a general dossier.</summary>
    public DossierHospital? Hospital { get; init; }

    /// <summary>Gets when the dossier is written.</summary>
    public required DateTimeOffset WrittenAt { get; init; }

    /// <summary>Gets the words for this hospital's protection.</summary>
    public RecipeTexts Texts => Protocol.GetTexts(Hospital?.Site);
}
