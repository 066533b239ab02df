namespace Lamella.Worker;

/// <summary>Finds reasons why a model's results for other patients than those of its study may be wrong.</summary>
internal static class InputCautions
{
    /// <summary>Standard deviations from the study's mean, above which a number may have another unit.</summary>
    private const double MaxDistance = 6;

    /// <param name="numbers">The study's scale of the clinical numbers; null if it has none.</param>
    public static IEnumerable<string> Find(StudyProtocol protocol, Standardiser? numbers, IReadOnlyList<CohortPatient> patients)
    {
        if (protocol.Inputs.Bags is { ContractSha256.Length: 0 })
            yield return "Not checked: whether encoder, resolution and tile size are those of the study. It names no feature contract.";
        if (InputScales.AreOfEachSite(protocol))
            yield return "This model scales its inputs by the patients that it is given. With other patients, each result changes.";
        foreach (var (i, name) in protocol.Inputs.Clinical.Index())
        {
            if (patients.Count(p => double.IsNaN(p.Values[i])) is > 0 and var missing)
                yield return $"'{name}' is missing for {Readable.Counted(missing, "patient")}. Their results are less certain.";
            if (numbers is not null && CovariateLayout.Numbers(protocol).IndexOf(name) is >= 0 and var column
                && patients.Count(p => Math.Abs(p.Values[i] - numbers.Mean[column]) > MaxDistance * numbers.Deviation[column])
                    is > 0 and var far)
                yield return $"'{name}' is far from the study's typical {numbers.Mean[column]:G4} for "
                    + $"{Readable.Counted(far, "patient")}. Do not rely on their results, and check the unit.";
        }
    }
}
