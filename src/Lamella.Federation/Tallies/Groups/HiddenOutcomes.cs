namespace Lamella.Federation;

/// <summary>What a tally that ties outcomes to scores or predictors is for. That decides its noise among held-out patients.</summary>
internal enum OutcomeSum
{
    /// <summary>A model's accuracy.</summary>
    Figure,

    /// <summary>The difference between two models, or a ratio. These are small, and so bear the least noise.</summary>
    Difference,

    /// <summary>The variance of a figure within hospitals.</summary>
    Squares,

    /// <summary>A curve, or a calibration.</summary>
    Curve,

    /// <summary>A table of patients.</summary>
    Count,
}

/// <summary>
/// Keeps the outcomes of held-out patients from a member who knows their scores and predictors. Every sum that ties outcomes to these is
/// an equation for her, and a few dozen precise ones give all outcomes away. So these patients get few such sums, and all with noise.
/// The constants are measured with <c>bench totals-attack</c>; they are no guarantee.
/// </summary>
/// <param name="PatientsPerTerm">The patients for each term of a <see cref="SmoothTable"/>.</param>
internal sealed record HiddenOutcomes(double Figure, double Difference, double Squares, double Curve, double Count, int PatientsPerTerm)
{
    /// <summary>The patients whom a group needs for its curves.</summary>
    public const int MinForCurves = 30;

    /// <summary>The patients whom a hospital needs for figures of its own, each of which is a further equation.</summary>
    public const int MinForOwnFigures = 40;

    /// <summary>The patients whom a group needs for ratios and subgroups, which add several equations for each variable.</summary>
    public const int MinForRatios = 150;

    /// <summary>Gets the noise that a task needs. Several classes have sums for each, and a number tells more than a class.</summary>
    public static HiddenOutcomes Of(TaskSpec task) => task switch
    {
        BinaryTask => new(Figure: 0.5, Difference: 0.3, Squares: 0.2, Curve: 1.5, Count: 2, PatientsPerTerm: 30),
        SurvivalTask => new(Figure: 0.7, Difference: 0.6, Squares: 0.4, Curve: 3.5, Count: 2, PatientsPerTerm: 80),
        MulticlassTask => new(Figure: 1.4, Difference: 1, Squares: 1.5, Curve: 2.5, Count: 3, PatientsPerTerm: 60),
        _ => new(Figure: 2, Difference: 1.5, Squares: 5, Curve: 2.5, Count: 2, PatientsPerTerm: 30),
    };

    /// <summary>Gets the noise of a group; null if its patients train, or the study has older totals.</summary>
    public static HiddenOutcomes? Find(StudyProtocol model, PatientGroup group)
    {
        var isHeldOut = group is PatientGroup.External or PatientGroup.TestSet;
        var hides = isHeldOut && model.Analyses is { HidesHeldOut: true };
        return hides && model.Plan.Guarantee is null ? Of(model.Task) : null;
    }

    public double GetNoise(OutcomeSum kind) => kind switch
    {
        OutcomeSum.Figure => Figure,
        OutcomeSum.Difference => Difference,
        OutcomeSum.Squares => Squares,
        OutcomeSum.Curve => Curve,
        _ => Count,
    };

    /// <summary>Leaves out the exact tables of outcomes, and adds the noise to the other tallies, exact or not.</summary>
    public IEnumerable<Tally> Limit(IEnumerable<Tally> tallies) =>
        tallies.Where(tally => tally.Use != TallyUse.ExactOutcomes).Select(AddNoise);

    private Tally AddNoise(Tally tally)
    {
        if (tally.Use == TallyUse.NoisyOutcomes)
            tally = tally with { Use = TallyUse.Always };
        return tally.Kind is { } kind ? tally with { Noise = GetNoise(kind), ExactNoise = null } : tally;
    }
}
