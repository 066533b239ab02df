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

        var text = $"This study repeats the study {earlier} with further patients, so the two are not independent.";
        if (protocol.Plan.Guarantee is not null)
            return $"{text} Their privacy costs add up.";
        text += " The difference between their results describes the patients who joined or left.";
        if (protocol.Reporting.MinimumCell > 1)
            text += $" A hospital of both studies that has fewer than {protocol.Reporting.MinimumCell} new patients leaves them out.";
        if (protocol.NeedsSums && protocol.Inputs.HasNoisySums)
            return $"{text} A hospital that has released noisy sums to scale these features repeats them.";
        return protocol.NeedsSums ? $"{text} The earlier study's sums scale the inputs." : text;
    }
}
