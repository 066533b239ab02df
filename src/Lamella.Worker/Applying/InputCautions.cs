namespace Lamella.Worker;

/// <summary>Finds reasons why a model's results for other patients than those of its study may be wrong.</summary>
internal static class InputCautions
{
    /// <summary>Standard deviations from the study's mean, above which a single number may be a mistake.</summary>
    private const double MaxDistance = 6;

    /// <param name="numbers">The study's scale of the clinical numbers; null if it has none.</param>
    public static IEnumerable<string> Find(StudyProtocol protocol, Standardiser? numbers, SiteMap map,
        IReadOnlyList<CohortPatient> patients)
    {
        var inputs = protocol.Inputs.Clinical.Select(name => protocol.Dictionary.First(v => v.Name == name))
            .Select(v => numbers is not null && CovariateLayout.Numbers(protocol).IndexOf(v.Name) is >= 0 and var column
                ? v with { Typical = numbers.Mean[column], Spread = numbers.Deviation[column] } : v).ToList();
        var doubts = CohortDoubts.OfInputs(inputs, map, patients).ToList();
        foreach (var doubt in doubts)
            yield return $"WARNING: {doubt.Words} Do not rely on the results.";
        foreach (var line in doubts.Count == 0 ? [] : DataDoubt.DescribeRemedy(doubts).Split('\n'))
            yield return line;
        if (protocol.Include is { } criteria)
            yield return $"The study included only patients with {string.Join(" and ", criteria.Select(c => c.Describe()))}. "
                + "Do not rely on the results of others.";
        if (protocol.Inputs.Bags is { ContractSha256.Length: 0 })
            yield return "Not checked: whether encoder, resolution and tile size are those of the study. It names no feature contract.";
        if (InputScales.AreOfEachSite(protocol))
            yield return "This model scales its inputs by the patients that it is given. With other patients, each result changes.";
        foreach (var (i, name) in protocol.Inputs.Clinical.Index())
        {
            if (patients.Count(p => double.IsNaN(p.Values[i])) is > 0 and var missing)
                yield return $"'{name}' is missing for {Readable.Counted(missing, "patient")}. Their results are less certain.";
            if (inputs[i] is { Typical: { } typical, Spread: { } spread } && !doubts.Exists(d => d.Variable == name)
                && patients.Count(p => Math.Abs(p.Values[i] - typical) > MaxDistance * spread) is > 0 and var far)
                yield return $"'{name}' is far from the study's typical {typical:G4} for "
                    + $"{Readable.Counted(far, "patient")}. Do not rely on their results, and check the unit.";
        }
    }
}
