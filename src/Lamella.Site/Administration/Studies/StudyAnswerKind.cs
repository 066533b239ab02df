namespace Lamella.Site;

/// <summary>Lists the answers that a hospital can give to a study.</summary>
internal enum StudyAnswerKind
{
    Approve,

    /// <summary>Rejects the study.</summary>
    Refuse,

    /// <summary>Revokes an approval; work stops at once.</summary>
    Revoke,

    /// <summary>Asks the researcher for a change; the hospital can still approve or reject the study.</summary>
    RequestChange,

    /// <summary>Lets a further hospital receive the study's models, to test them.</summary>
    ApproveRecipient,
}
