namespace Lamella.Evidence;

/// <summary>The noise that held-out patients had on each kind of sum that ties their outcomes to scores or predictors.</summary>
/// <param name="Figure">A model's accuracy.</param>
/// <param name="Difference">The difference between two models, or a ratio.</param>
/// <param name="Squares">The variance of a figure within hospitals.</param>
/// <param name="Curve">A curve, or a calibration.</param>
/// <param name="Count">A table of patients.</param>
/// <param name="PatientsPerTerm">The patients for each term of a <see cref="SmoothTable"/>.</param>
internal sealed record HiddenOutcomes(double Figure, double Difference, double Squares, double Curve, double Count, int PatientsPerTerm)
{
    private const string SeriesName = "rank-series", StepPrefix = "calibration-step-";

    public static HiddenOutcomes Of(TaskSpec task) => task switch
    {
        BinaryTask => new(Figure: 0.5, Difference: 0.3, Squares: 0.2, Curve: 1.5, Count: 2, PatientsPerTerm: 30),
        SurvivalTask => new(Figure: 0.7, Difference: 0.6, Squares: 0.4, Curve: 3.5, Count: 2, PatientsPerTerm: 80),
        MulticlassTask => new(Figure: 1.4, Difference: 1, Squares: 1.5, Curve: 2.5, Count: 3, PatientsPerTerm: 60),
        RegressionTask => new(Figure: 2, Difference: 1.5, Squares: 5, Curve: 2.5, Count: 2, PatientsPerTerm: 30),
    };

    /// <summary>Gives a group's totals this noise, and the form that other totals have.</summary>
    public TallyTotals Convert(GroupEstimates group)
    {
        var totals = group.Totals;
        return totals with
        {
            CountNoise = totals.NoiseFactor * Count,
            SumNoise = totals.NoiseFactor * Difference,
            MaxFigureNoise = 0.1,
            FindNoise = name => name == ScoreBins.Patients ? totals.FindNoise(name) : totals.NoiseFactor * GetNoise(name),
            Find = name => totals.Find(name) is { } cells ? Convert(name, cells, totals) : null,
        };
    }

    private double GetNoise(string name) => name switch
    {
        "surplus-squares" or "brier" => Curve,
        "errors" or "over-clinical" => Difference,
        _ when name.StartsWith(StepPrefix, StringComparison.Ordinal) => double.Hypot(Difference, Curve),
        _ when name.EndsWith("-squares", StringComparison.Ordinal) => Squares,
        _ => Figure,
    };

    private ImmutableArray<double> Convert(string name, ImmutableArray<double> cells, TallyTotals totals)
    {
        // The outcomes were summed once, apart from the steps of the calibration slope.
        if (name.StartsWith(StepPrefix, StringComparison.Ordinal))
            return [.. cells.Select((sum, cell) => sum + totals["calibration-outcomes"].ElementAtOrDefault(cell))];

        // An interval within hospitals allowed for the noise on its squares making them too low.
        if (name.EndsWith("-squares", StringComparison.Ordinal) && name is not ("surplus-squares" or "error-squares"))
            return [cells[0] + (totals.NoiseFactor * Squares / 2)];
        if (name != SeriesName)
            return cells;

        // The series had fewer terms, and its other cells have only noise. Those after the first two rows are for pairs of terms.
        const int Width = SmoothTable.MaxTerms;
        var terms = Math.Max(1, (int)ScoreBins.CountPatients(totals) / PatientsPerTerm);
        var rows = totals.Contains("time-ranks") ? 2 + terms : int.MaxValue;
        return [.. cells.Select((sum, cell) => cell % Width < terms && cell / Width < rows ? sum : 0)];
    }
}
