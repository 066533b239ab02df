namespace Lamella.Worker;

/// <summary>Finds the clinical values from which a model must give no result, and those that only make it less certain.</summary>
internal sealed class InputCautions
{
    /// <summary>Standard deviations from the study's mean, above which a single number may be a mistake.</summary>
    private const double MaxDistance = 6;

    /// <summary>The factor by which an age or a size may lie below the study's mean.</summary>
    private const double MaxRatio = 30;

    private readonly StudyProtocol protocol;
    private readonly SiteMap map;
    private readonly ImmutableArray<CohortPatient> patients;
    private readonly List<Variable> inputs;
    private readonly List<DataDoubt> doubts;

    /// <param name="numbers">The study's scale of the clinical numbers; null if it has none.</param>
    public InputCautions(StudyProtocol protocol, Standardiser? numbers, SiteMap map, Cohort cohort)
    {
        this.protocol = protocol;
        this.map = map;
        patients = cohort.Test;
        inputs = [.. protocol.Inputs.Clinical.Select(name => WithScale(protocol.Dictionary.First(v => v.Name == name)))];
        doubts = [.. CohortDoubts.OfInputs(inputs, map, cohort).UnionBy(cohort.Doubts, doubt => doubt.Variable)];

        Variable WithScale(Variable input)
        {
            var column = CovariateLayout.Numbers(protocol).IndexOf(input.Name);
            if (numbers is null || column < 0)
                return input;
            return input with { Typical = numbers.Mean[column], Spread = numbers.Deviation[column] };
        }
    }

    /// <summary>Finds why a patient's values give no result; null if they do.</summary>
    public Refusal? FindRefusal(CohortPatient patient)
    {
        if (patient.Unlisted is [var unlisted, ..])
            return new Refusal($"'{unlisted}' has a code that the model does not know");

        // A criterion that is in doubt may have let anybody in. A missing predictor has no unit.
        var values = inputs.Zip(patient.Values).ToList();
        var missing = values.Where(own => double.IsNaN(own.Second)).Select(own => own.First.Name);
        if (doubts.Select(doubt => doubt.Variable).Except(missing).FirstOrDefault() is { } doubted)
            return new Refusal($"'{doubted}' seems to have another unit or meaning than in the study");

        foreach (var (input, value) in values.Where(own => IsFar(own.First, own.Second)))
            return new Refusal($"'{input.Name}' is far from the study's typical {input.Typical:G4}") { Detail = $"It is {value:G4}." };
        return null;
    }

    /// <summary>Lists what makes a patient's result less certain.</summary>
    public IEnumerable<string> ListWarnings(CohortPatient patient) => inputs.Zip(patient.Values).Where(own => double.IsNaN(own.Second))
        .Select(own => $"'{own.First.Name}' is missing, so the result is less certain.");

    /// <summary>Lists what holds for all patients together.</summary>
    public IEnumerable<string> ListForAll()
    {
        foreach (var doubt in doubts)
            yield return doubt.Words;
        if (protocol.Inputs.Bags is { ContractSha256.Length: 0 })
            yield return "Not checked: whether encoder, resolution and tile size are those of the study. It names no feature contract.";
        if (InputScales.AreOfEachSite(protocol))
            yield return "This model scales its inputs by the patients that it is given. With other patients, each result changes.";
        foreach (var (i, name) in protocol.Inputs.Clinical.Index())
        {
            var missing = patients.Count(patient => double.IsNaN(patient.Values[i]) && !patient.Unlisted.Contains(name));
            if (missing > 0)
                yield return $"'{name}' is missing for {Readable.Counted(missing, "patient")}. Their results are less certain.";
        }
    }

    /// <summary>Says how the user of a command gets the results that doubtful numbers have cost.</summary>
    /// <param name="hasOwnMap">Whether she has written the map, and so can settle a doubt in it.</param>
    public IEnumerable<string> ListRemedies(bool hasOwnMap)
    {
        if (hasOwnMap && doubts.Count > 0)
            return DataDoubt.DescribeRemedy(doubts).Split('\n');

        var far = inputs.Where((input, i) => patients.Any(patient => IsFar(input, patient.Values[i]))).Select(input => input.Name);
        var options = doubts.Select(doubt => doubt.Variable).Union(far).Select(name => $"--confirm {ShellWord.Quote(name)}").ToList();
        return options.Count == 0 ? [] : [$"Correct these values in the table. If they are right, add: {string.Join(' ', options)}"];
    }

    private bool IsFar(Variable input, double value)
    {
        if (map.Confirmed.Contains(input.Name) || input is not { Typical: { } typical, Spread: { } spread })
            return false;

        // A measurement that cannot be 0 has little room below its mean, so there the ratio tells.
        var isNearZero = Placeholders.IsZeroImpossible(input) && value < typical / MaxRatio;
        return isNearZero || Math.Abs(value - typical) > MaxDistance * spread;
    }
}
