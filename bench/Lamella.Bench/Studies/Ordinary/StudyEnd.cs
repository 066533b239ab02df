namespace Lamella.Bench;

/// <summary>How an ordinary study ended.</summary>
internal enum StudyEnd
{
    /// <summary>The report agrees with the predictions.</summary>
    Agrees,

    /// <summary>The study has a report, which breaks the <see cref="AgreementRule"/>.</summary>
    Disagrees,

    /// <summary>A command failed, or the results are unreadable.</summary>
    Failed,

    /// <summary>The data are missing.</summary>
    Skipped,
}
