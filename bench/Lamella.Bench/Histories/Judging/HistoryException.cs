namespace Lamella.Bench;

/// <summary>What the product can do wrong in a history.</summary>
internal enum HistoryError
{
    FailedCommand,
    MissingFile,

    /// <summary>The project has more or fewer studies than were asked for.</summary>
    OtherStudies,
    NeedlessTraining,
    NeedlessEncoding,

    /// <summary>After a real change, a study has kept its models, or has not set its results aside.</summary>
    StaleResults,

    /// <summary>An edit is gone, or has reached a study that it does not belong to.</summary>
    OtherEdits,

    /// <summary>A review's answers are gone, are missing from their model's report, or stay with another model.</summary>
    LostAnswer,

    /// <summary>A cohort is missing, or is there twice.</summary>
    OtherCohorts,
    OtherAdjustment,

    /// <summary>A figure or a risk differs from that of the fresh project.</summary>
    OtherFigure,

    /// <summary>The fresh project has failed, so there is nothing to compare with.</summary>
    NoFreshProject,
}

/// <summary>Ends a history at its first fault.</summary>
internal sealed class HistoryException(HistoryError error, string message) : Exception(message)
{
    public HistoryError Error => error;
}
