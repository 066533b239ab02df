namespace Lamella.Worker;

/// <summary>Finds reasons why a model's results for other patients than those of its study may be wrong.</summary>
internal sealed class InputCautions
{
    /// <summary>Standard deviations from the study's mean, above which a single number may be a mistake.</summary>
    private const double MaxDistance = 6;

    private readonly StudyProtocol protocol;
    private readonly IReadOnlyList<CohortPatient> patients;
    private readonly List<Variable> inputs;
    private readonly List<DataDoubt> doubts;

    /// <param name="numbers">The study's scale of the clinical numbers; null if it has none.</param>
    public InputCautions(StudyProtocol protocol, Standardiser? numbers, SiteMap map, IReadOnlyList<CohortPatient> patients)
    {
        (this.protocol, this.patients) = (protocol, patients);
        inputs = [.. protocol.Inputs.Clinical.Select(name => protocol.Dictionary.First(v => v.Name == name))
            .Select(v => numbers is not null && CovariateLayout.Numbers(protocol).IndexOf(v.Name) is >= 0 and var column
                ? v with { Typical = numbers.Mean[column], Spread = numbers.Deviation[column] } : v)];
        doubts = [.. CohortDoubts.OfInputs(inputs, map, patients)];
    }

    /// <summary>Lists the reasons for each patient, in their order.</summary>
    public IEnumerable<ImmutableArray<string>> ListForEach() => patients.Select(patient =>
        inputs.Zip(patient.Values, (input, value) => Warn(patient, input, value)).OfType<string>().ToImmutableArray());

    /// <summary>Lists the reasons for all patients together.</summary>
    /// <param name="hasOwnMap">Whether the reader has written the map, and so can settle a doubt in it.</param>
    public IEnumerable<string> ListForAll(bool hasOwnMap)
    {
        foreach (var doubt in doubts)
            yield return $"WARNING: {doubt.Words} Do not rely on the results.";
        foreach (var line in doubts.Count == 0 || !hasOwnMap ? [] : DataDoubt.DescribeRemedy(doubts).Split('\n'))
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
            var unlisted = patients.Count(p => p.Unlisted.Contains(name));
            if (unlisted > 0)
                yield return $"WARNING: '{name}' has a code that the model does not know for {Readable.Counted(unlisted, "patient")}, "
                    + "and is read as missing. Do not rely on their results. Their rows have a warning.";
            var missing = patients.Count(p => double.IsNaN(p.Values[i])) - unlisted;
            if (missing > 0)
                yield return $"'{name}' is missing for {Readable.Counted(missing, "patient")}. Their results are less certain.";
            if (!IsDoubted(inputs[i]) && patients.Count(p => IsFar(inputs[i], p.Values[i])) is > 0 and var far)
                yield return $"'{name}' is far from the study's typical {inputs[i].Typical:G4} for "
                    + $"{Readable.Counted(far, "patient")}. Do not rely on their results, and check the unit. Their rows have a warning.";
        }
    }

    private static bool IsFar(Variable input, double value) =>
        input is { Typical: { } typical, Spread: { } spread } && Math.Abs(value - typical) > MaxDistance * spread;

    private bool IsDoubted(Variable input) => doubts.Exists(doubt => doubt.Variable == input.Name);

    private string? Warn(CohortPatient patient, Variable input, double value)
    {
        if (patient.Unlisted.Contains(input.Name))
            return $"'{input.Name}' has a code that the model does not know: do not rely on the result.";
        if (double.IsNaN(value))
            return $"'{input.Name}' is missing, so the result is less certain.";
        if (IsDoubted(input))
            return $"'{input.Name}' may have another unit or meaning than in the study: do not rely on the result.";
        if (IsFar(input, value))
            return $"'{input.Name}' is {value:G4}, far from the study's typical {input.Typical:G4}: do not rely on the result.";
        var unmet = (protocol.Include ?? []).FirstOrDefault(rule => rule.Variable == input.Name && !rule.Includes(input, value));
        return unmet is null ? null : $"The study included only patients with {unmet.Describe()}: do not rely on the result.";
    }
}
