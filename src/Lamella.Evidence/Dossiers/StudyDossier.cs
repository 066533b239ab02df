using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>The dossier as data; both the page and the JSON document are made from it.</summary>
/// <param name="Schema">Version of the format.</param>
/// <param name="Notice">What the dossier does not cover.</param>
/// <param name="CoordinatorSees">What the coordinator sees of one hospital, as a sentence.</param>
/// <param name="Data">Categories of data.</param>
/// <param name="People">Categories of people whose data are used.</param>
/// <param name="Messages">Every kind of message that leaves a hospital.</param>
/// <param name="Statements">Every kind of signed statement; a message of the kind statement contains one.</param>
/// <param name="Volume">The most that one hospital sends and receives.</param>
/// <param name="Protections">What protects the data, and whether it is on.</param>
/// <param name="Retention">What is kept, where, and how long.</param>
/// <param name="Risks">The remaining risks.</param>
/// <param name="Articles">What GDPR Articles 30 and 35 ask for, and where the dossier answers it.</param>
/// <param name="Hospital">A hospital's own terms; null in a general dossier.</param>
internal sealed record StudyDossier(
    int Schema, string Notice, DossierStudy Study, string CoordinatorSees, IReadOnlyList<DossierData> Data,
    IReadOnlyList<DossierLine> People, IReadOnlyList<DossierMessage> Messages,
    IReadOnlyList<DossierMessage> Statements, DossierVolume Volume, IReadOnlyList<DossierSite> Sites,
    IReadOnlyList<DossierProtection> Protections,
    IReadOnlyList<DossierRetention> Retention, IReadOnlyList<DossierLine> Risks, IReadOnlyList<DossierArticle> Articles,
    DossierTerms? Hospital)
{
    /// <summary>The current version of the format.</summary>
    public const int CurrentSchema = 1;

    /// <summary>Gets the first page.</summary>
    public required DossierBrief Brief { get; init; }

    /// <summary>Gets the pages between the first one and the signatures.</summary>
    public required DossierSummary Summary { get; init; }

    public required IReadOnlyList<DossierRelease> Releases { get; init; }

    /// <summary>Gets how epsilon is spent; null (and not written) unless a guarantee covers all that leaves.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<DossierShare>? Spending { get; init; }
}

/// <summary>What some sums cost a training patient and a held-out one, as shares of the study's guarantee.</summary>
internal sealed record DossierShare(string What, double Training, double HeldOut);

/// <summary>A kind of file that a training hospital sends for a model.</summary>
/// <param name="Round">The kind of round, as the ledger names it.</param>
/// <param name="Files">The most files of all runs in one attempt.</param>
internal sealed record DossierRelease(string Model, string Round, string What, long Files, long MostBytes, bool Masked, string Protection);

/// <summary>The page from which a data steward can decide.</summary>
/// <param name="Risk">The main risk, which stands first.</param>
/// <param name="IsGrave">Whether a trial attack on the hospital's own data has succeeded.</param>
internal sealed record DossierBrief(DossierLine Risk, bool IsGrave, IReadOnlyList<DossierLine> Lines);

/// <summary>The pages that a data protection officer signs with the first one.</summary>
/// <param name="Facts">Purpose, patients, data and period.</param>
/// <param name="LegalBases">The usual candidates, among which the hospital chooses.</param>
/// <param name="Recipients">Who sees what.</param>
/// <param name="Risks">What was measured, and what remains.</param>
internal sealed record DossierSummary(IReadOnlyList<DossierLine> Facts, IReadOnlyList<DossierLine> LegalBases,
    IReadOnlyList<DossierLine> Recipients, IReadOnlyList<DossierLine> Risks);

/// <summary>The study that a dossier describes.</summary>
internal sealed record DossierStudy(string Name, string Title, string Sha256, string Purpose, string Question, string ProposedBy,
    string Standing, string Written);

/// <summary>A name and its description.</summary>
internal sealed record DossierLine(string Name, string Words);

/// <summary>A category of data: its meaning, its use, and where it stays.</summary>
internal sealed record DossierData(string Name, string Meaning, string Use, string Place);

/// <summary>A kind of message or statement. <paramref name="MostBytes"/> is its maximum size.</summary>
internal sealed record DossierMessage(string Name, string WhatFor, long MostBytes, string Recipient, string Retention,
    IReadOnlyList<DossierField> Fields);

/// <summary>A field of a message, and when this study sends it (<see cref="FieldUse"/>).</summary>
internal sealed record DossierField(string Name, string Words, string InThisStudy);

/// <summary>The most that one training hospital sends and receives in one attempt, in bytes.</summary>
internal sealed record DossierVolume(long Parameters, long LongestUpdate, long Updates, long BytesUp, long BytesDown)
{
    /// <summary>Gets the part of each model in these totals; null (and not written) in a study with one model.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<DossierLine>? Models { get; init; }

    /// <summary>Gets the attempts that one approval covers.</summary>
    public required int Attempts { get; init; }

    public required long BytesUpInAllAttempts { get; init; }

    public required long BytesDownInAllAttempts { get; init; }
}

/// <summary>A hospital of the study.</summary>
internal sealed record DossierSite(string Id, string Name, string Role);

/// <summary>A protection; its state is on, off, none (not available) or hospital (each hospital decides).</summary>
internal sealed record DossierProtection(string Name, string State, string Words);

/// <summary>What is kept, where, and how long.</summary>
internal sealed record DossierRetention(string What, string Where, string Limit);

/// <summary>What an article asks for, the sections that answer it, and what the controller must add.</summary>
internal sealed record DossierArticle(string Article, string Asks, IReadOnlyList<string> Sections, string ToAdd);

/// <summary>A hospital's own terms.</summary>
internal sealed record DossierTerms(string Site, string Coordinator, string Cohort, string Patients, string Review, string Stand,
    string Worker, IReadOnlyList<DossierLine> Policy);
