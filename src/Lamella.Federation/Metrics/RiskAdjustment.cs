namespace Lamella.Federation;

/// <summary>
/// Adjusts the risks of a model for two classes to one hospital, by adding a number to every log odds (recalibration in the large;
/// Steyerberg et al. 2004, Stat Med 23:2567). No rank changes. It stays at the hospital, and enters no study.
/// </summary>
/// <param name="Model">The SHA-256 of the weights that it is for.</param>
/// <param name="Shift">What is added to the log odds.</param>
/// <param name="Patients">The patients to whom it was fitted.</param>
/// <param name="Brier">Their Brier score without it.</param>
/// <param name="AdjustedBrier">Their Brier score with shifts that were fitted without them.</param>
internal sealed record RiskAdjustment(string Model, double Shift, int Patients, double Brier, double AdjustedBrier)
{
    /// <summary>Name of its file, which lies beside the folder of the model's passport.</summary>
    public const string FileName = "adjustment.json";

    public const int MinPatients = 20;

    /// <summary>With fewer patients of a class, the share of positives is hardly known.</summary>
    public const int MinOfClass = 5;

    /// <summary>The variance of a normal prior around 0. It expects a factor below four on the odds.</summary>
    private const double PriorVariance = 0.5;

    /// <summary>Up to so many patients, each is a fold of her own.</summary>
    private const int MaxFolds = 50;

    /// <summary>Gets the version of the file's format.</summary>
    public int Version { get; init; } = 1;

    /// <summary>Gets the name of the cohort to which it was fitted; null in a file of 0.6.0.</summary>
    public string? Cohort { get; init; }

    /// <exception cref="LamellaException">The model does not predict one of two classes.</exception>
    public static void RequireTwoClasses(TaskSpec task)
    {
        if (task is not BinaryTask)
        {
            const string Fault = "Only the risks of a model for two classes can be adjusted.";
            throw new LamellaException(ErrorCodes.UsageWrong, Fault, "Leave out --adjust.");
        }
    }

    /// <param name="patients">The predicted risks with the outcomes, which are 0, 1 or NaN for an unknown one.</param>
    /// <exception cref="LamellaException">Too few patients have an outcome.</exception>
    public static RiskAdjustment Fit(string model, IEnumerable<(float Risk, float Outcome)> patients)
    {
        var known = patients.Where(patient => float.IsFinite(patient.Risk + patient.Outcome)).ToList();
        if (FindShortage(known) is { } shortage)
            throw new LamellaException(ErrorCodes.CohortEmpty, shortage, "Add such patients, or do without an adjustment.");

        var folds = Math.Min(MaxFolds, known.Count);
        var shifts = Enumerable.Range(0, folds).Select(fold => FindShift([.. known.Where((_, i) => i % folds != fold)])).ToList();
        var brier = known.Average(patient => Math.Pow(patient.Outcome - patient.Risk, 2));
        var adjusted = known.Select((patient, i) => Math.Pow(patient.Outcome - Move(patient.Risk, shifts[i % folds]), 2)).Average();
        return new RiskAdjustment(model, FindShift(known), known.Count, brier, adjusted);
    }

    /// <summary>Says why patients with an outcome are too few for an adjustment; null if they are enough.</summary>
    public static string? FindShortage(List<(float Risk, float Outcome)> patients)
    {
        if (patients.Count < MinPatients)
            return $"An adjustment needs {MinPatients} patients with an outcome, and there are {patients.Count}.";

        var positives = patients.Count(patient => patient.Outcome == 1);
        var rarer = Math.Min(positives, patients.Count - positives);
        return rarer < MinOfClass ? $"An adjustment needs {MinOfClass} patients with each outcome, and the rarer one has {rarer}." : null;
    }

    public float Apply(float risk) => (float)Move(risk, Shift);

    /// <summary>Says what it does, and what it has gained out of fold.</summary>
    public string Describe()
    {
        var change = AdjustedBrier < Brier ? "Lower is better." : "Lower is better, so these patients show no gain.";
        var fitted = Cohort is null ? $"{Patients:N0} patients" : $"{Patients:N0} patients of '{Cohort}'";
        return $"The adjusted risks have {Math.Exp(Shift):0.00} times the model's odds, as fitted to {fitted}. Out of fold, "
            + $"their Brier score is {AdjustedBrier:0.000}, and that of the model's own risks is {Brier:0.000}. {change}";
    }

    /// <summary>Multiplies the odds by e to the shift. This form also holds for risks of 0 and 1.</summary>
    private static double Move(double risk, double shift) => risk / (risk + ((1 - risk) * Math.Exp(-shift)));

    /// <summary>Finds the posterior's mode, at which observed minus expected events equal the shift over the prior's variance.</summary>
    private static double FindShift(List<(float Risk, float Outcome)> patients)
    {
        const double MaxShift = 16, Tolerance = 1e-9;

        // The slope of the log posterior falls with the shift, so bisection finds its zero.
        var low = -MaxShift;
        var high = MaxShift;
        while (high - low > Tolerance)
        {
            var middle = (low + high) / 2;
            var slope = patients.Sum(patient => patient.Outcome - Move(patient.Risk, middle)) - (middle / PriorVariance);
            if (slope > 0)
                low = middle;
            else
                high = middle;
        }

        return (low + high) / 2;
    }
}
