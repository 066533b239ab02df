namespace Lamella.Evidence;

/// <summary>Says what it means that a study updates another, for data stewards and for the readers of its report.</summary>
internal static class UpdateWords
{
    public const string NoComparison = "The comparison with the earlier model is left out. It needs a current draft without "
        + "differential privacy, whose whole epsilon goes to the new model and its report.";

    /// <summary>Gets some sentences; null if the study updates none.</summary>
    public static string? Describe(StudyProtocol protocol)
    {
        if (protocol.Updates is not { } earlier)
            return null;
        if (protocol.RetrainedStudy is null)
            return $"Only patients who were not in the study {earlier} are tested. A hospital can take part without any.";

        return $"This study repeats the study {earlier} with further patients, so the two are not independent. "
            + protocol.Texts.DescribeRepetition() + DescribeComparison(protocol);
    }

    /// <summary>Gets the short form with which a steward's page begins. The details follow before she signs.</summary>
    public static string? Summarise(StudyProtocol protocol)
    {
        if (protocol.RetrainedStudy is null)
            return Describe(protocol);
        return "It repeats an earlier study with further patients.";
    }

    public static string DescribeLeftOut(StudyProtocol protocol) =>
        $"A hospital compares nobody if it has fewer than {ExactBins.GetSmallestCell(protocol)} new patients, or so few earlier ones "
        + "that a subtraction would describe them.";

    /// <summary>Says what the comparison with the earlier model releases, after a space; empty without one.</summary>
    private static string DescribeComparison(StudyProtocol protocol)
    {
        if (protocol.Plan.EarlierModel is null)
            return "";

        return " Each hospital receives the earlier model, and tests both models on its new patients. The totals give their exact number "
            + $"and, from {Tally.MinGroup} in all, noisy sums of both models' accuracy. If only one hospital has new patients, these "
            + $"describe that hospital. {DescribeLeftOut(protocol)}";
    }
}
