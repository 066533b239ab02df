namespace Lamella.Evidence;

/// <summary>
/// Where a study takes place and what it is for. A setting is chosen once, and supplies the report's answers, sections and words. This
/// class is the consortium; the classes that derive from it override what differs. Its parts are in a file each: words, findings,
/// sections, methods and sharing.
/// </summary>
internal partial class StudySetting
{
    protected StudySetting()
    {
    }

    public static StudySetting Consortium { get; } = new();

    /// <summary>Gets the setting of the same study if it is simulated with one hospital, and nobody has asked to protect it.</summary>
    public virtual StudySetting OnOneComputer => OneComputer;

    protected static StudySetting OwnValidation { get; } = new OwnValidationSetting();

    private static StudySetting OneComputer { get; } = new OneComputerSetting();

    private static StudySetting OneHospital { get; } = new OneHospitalSetting();

    private static StudySetting Validation { get; } = new ValidationSetting();

    /// <summary>Chooses the setting in which hospitals would run a protocol.</summary>
    public static StudySetting Of(StudyProtocol protocol)
    {
        if (protocol.IsEvaluation)
            return protocol.IsOwnValidation ? OwnValidation : Validation;
        return protocol.Sites.Length == 1 ? OneHospital : Consortium;
    }

    /// <summary>Gets the texts about what was done.</summary>
    public virtual RecipeTexts GetTexts(StudyProtocol protocol) => protocol.Texts;

    /// <summary>Gets what stands behind a report that has no ledger.</summary>
    public virtual ReportBasis GetUnsignedBasis(ReportModel report) => new SimulatedBasis();

    /// <summary>Gets whether every patient of the main hospitals is tested, so that their number is known exactly.</summary>
    public virtual bool TestsEveryPatient(StudyProtocol protocol) => protocol.Split is CrossValidation;

    /// <summary>Gets the study that a protocol trains again with further patients; null for none.</summary>
    public virtual string? FindRetrainedStudy(StudyProtocol protocol) => protocol.Updates;
}

/// <summary>What a study compares its model with.</summary>
internal enum Comparison
{
    OwnModels,
    ClinicalData,
}
