namespace Lamella.Evidence;

/// <summary>Says what it means that a study updates another, for data stewards and for the readers of its report.</summary>
internal static class UpdateWords
{
    /// <summary>Gets some sentences; null if the study updates none.</summary>
    public static string? Describe(StudyProtocol protocol)
    {
        if (protocol.Updates is not { } earlier)
            return null;
        if (protocol.IsEvaluation)
            return $"Only patients who were not in the study {earlier} are tested. A hospital can take part without any.";

        return $"This study repeats the study {earlier} with further patients, so the two are not independent. "
            + protocol.Texts.DescribeRepetition();
    }
}
