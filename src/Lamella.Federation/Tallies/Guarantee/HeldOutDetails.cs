namespace Lamella.Federation;

/// <summary>
/// What a private study tallies of held-out patients beside the model's figure: observed minus expected outcomes, one small table, and
/// the test whether the slides add.
/// </summary>
internal sealed class HeldOutDetails
{
    /// <summary>With fewer events or patients, the table and the test would be mostly noise.</summary>
    public const int MinEvents = 20, MinPatients = 40;

    public const string ExcessName = "excess";

    /// <summary>The error of a number counts up to so many spreads.</summary>
    public const double MaxError = 2;

    /// <summary>A patient is followed until the model expects so many events. With one, too many would end early.</summary>
    private const double MaxExpected = 2;

    private const double ExcessShare = 0.05, TableShare = 0.2, SlidesShare = 0.23;

    private readonly StudyProtocol model;

    public HeldOutDetails(StudyProtocol model, bool testsSlides)
    {
        this.model = model;
        Survival = model.Task is SurvivalTask ? new PrivateSurvival(model) : null;
        Ranges = model.Task is SurvivalTask ? null : new PrivateRanges(model);
        SlideTest = testsSlides ? new PrivateSlideTest(model) : null;
    }

    public PrivateRanges? Ranges { get; }

    public PrivateSurvival? Survival { get; }

    public PrivateSlideTest? SlideTest { get; }

    /// <summary>Gets the unit of the excess. Residuals of several classes have a length up to √2; clipping would bias them.</summary>
    public double ExcessUnit => model.Task switch
    {
        MulticlassTask => Math.Sqrt(2),
        SurvivalTask => MaxExpected,
        _ => 1,
    };

    /// <summary>Gets whether a patient has the class that an output is about.</summary>
    public static bool HasClass(ReportPatient patient, int output) => patient.Outcome == (patient.Predicted.Length == 1 ? 1 : output);

    /// <summary>Gets the measured minus the predicted number, between -1 and 1.</summary>
    public static double GetError(ReportPatient patient, Variable outcome)
    {
        var measured = (patient.Outcome - outcome.Typical!.Value) / outcome.Spread!.Value;
        return Math.Clamp((measured - patient.Predicted[0]) / MaxError, -1, 1);
    }

    /// <summary>Gets the observed minus the expected outcome of each output. Their length is at most <see cref="ExcessUnit"/>.</summary>
    public static double[] GetResiduals(StudyProtocol model, ReportPatient patient)
    {
        if (model.Task is RegressionTask)
            return [GetError(patient, TallyPlan.ScaleOf(model))];
        if (model.Task is not SurvivalTask survival)
            return [.. patient.Predicted.Select((logOdds, output) =>
                (HasClass(patient, output) ? 1 : 0) - ScoreBins.ToProbability(logOdds))];

        // Ending her follow-up early bounds her part, and its mean under a true model stays 0.
        var expected = Math.Exp(patient.Predicted[0]) * patient.Time / survival.TypicalTime!.Value;
        return [expected > MaxExpected ? -MaxExpected : patient.Outcome - expected];
    }

    public IEnumerable<ReportSum> Declare()
    {
        var excess = new ReportSum(ExcessName, Round: 0, model.Task.Outputs, ExcessShare, "the observed minus the expected outcomes")
        {
            Open = _ => patient => Vectors.Multiply(GetResiduals(model, patient), 1 / ExcessUnit),
        };
        var table = Ranges?.Declare(TableShare) ?? [Survival!.DeclareTable(TableShare)];

        // A model that was trained by a partial likelihood expects no number of events.
        return model.Task is SurvivalTask { TypicalTime: null } ? table : [excess, .. table, .. SlideTest?.Declare(SlidesShare) ?? []];
    }
}
