namespace Lamella.Evidence;

/// <summary>Says what took the place of a missing value.</summary>
internal static class MissingValueText
{
    public static string DescribeOwnReplacement(StudyProtocol protocol)
    {
        var absent = protocol.Inputs.Standardise == Standardisation.None ? "0" : "0 after scaling";
        return "A missing number was replaced by the median, and a missing code by the most frequent code, of "
            + $"{PredictorText.OwnPatients(protocol)}. If a hospital had no value of a variable at all, its number was set to {absent} "
            + "and its codes to none.";
    }

    public static string DescribeFixedReplacement(StudyProtocol protocol)
    {
        var number = protocol.Inputs.Standardise == Standardisation.None ? "0" : "the average";
        return $"A missing number counted as {number}, and a missing code as none of the codes.";
    }
}
