namespace Lamella.Federation;

/// <summary>
/// Divides a group's guarantee among its private sums. A held-out patient is in no other sum, so her group's report may cost the whole
/// guarantee, and has the <see cref="HeldOutDetails"/> too. Training patients get the figure of the clinical model instead.
/// </summary>
internal static class PrivateReports
{
    private const double OutcomesShare = 0.08, ClinicalPart = 0.28, TiesShare = 0.07;

    /// <summary>What the outcomes and the model's figure cost together, beside details.</summary>
    private const double HeadlineShare = 0.52;

    /// <summary>The cost of the cut-off, relative to the other sums of the training patients.</summary>
    private const double CutBesideFigure = 0.05, CutBesideCount = 1.5;

    /// <summary>Gets whether a private training has held-out patients, and totals of a version that gives them details.</summary>
    public static bool HasDetails(StudyProtocol model) => !model.Analyses!.IsOfSecondVersion && !model.Plan.Groups.HeldOut.IsEmpty;

    /// <summary>Creates the sums of a group in a study that trains with the guarantee.</summary>
    public static PrivateTally OfTraining(PrivateTraining method, PatientGroup group)
    {
        var model = method.Model;
        var figures = DeclareFigures(model, hasClinical: method.Schedule.Clinical is not null);
        if (group == PatientGroup.Development)
            return new PrivateTally(model, group, DeclareDevelopment(method, figures), method.ReportShare);
        if (!HasDetails(model))
            return new PrivateTally(model, group, figures, share: 1);

        var details = new HeldOutDetails(model, testsSlides: method.Schedule.Mirror is not null);
        var headline = DeclareFigures(model, hasClinical: false).Select(sum => sum with { Share = HeadlineShare * sum.Share });
        return new PrivateTally(model, group, Normalise([.. headline, .. details.Declare()]), share: 1) { Details = details };
    }

    public static ImmutableArray<ReportSum> Normalise(List<ReportSum> sums)
    {
        var shares = sums.Sum(sum => sum.Share);
        return [.. sums.Select(sum => sum with { Share = sum.Share / shares })];
    }

    public static ImmutableArray<ReportSum> DeclareFigures(StudyProtocol model, bool hasClinical)
    {
        var ties = TiedTimes.Of(model) is { } times ? DeclareTies(times) : [];
        var rest = 1 - OutcomesShare - ties.Sum(sum => sum.Share);
        var clinicalShare = hasClinical ? ClinicalPart * rest : 0;
        var ofModel = PrivateFigure.Create(model, isClinical: false).Declare(rest - clinicalShare);
        var ofClinical = hasClinical ? PrivateFigure.Create(model, isClinical: true).Declare(clinicalShare) : [];
        return [DeclareOutcomes(model.Task, OutcomesShare), .. ties, .. ofModel, .. ofClinical];
    }

    private static ImmutableArray<ReportSum> DeclareDevelopment(PrivateTraining method, ImmutableArray<ReportSum> figures)
    {
        var sums = method.IsNetwork ? [DeclareOutcomes(method.Model.Task, share: 1)] : figures;
        if (method.Model.Task is not SurvivalTask || !HasDetails(method.Model))
            return sums;
        return Normalise([.. sums, PrivateSurvival.DeclareCut(method.IsNetwork ? CutBesideCount : CutBesideFigure)]);
    }

    private static ReportSum DeclareOutcomes(TaskSpec task, double share)
    {
        var classes = task is RegressionTask ? 1 : Math.Max(2, task.Outputs);
        return new ReportSum(PrivateTally.OutcomesName, Round: 0, classes, share, "the number of patients and their outcomes")
        {
            Open = _ => patient => classes == 1 ? [1] : Vectors.Indicate(classes, patient.Outcome),
        };
    }

    private static ReportSum[] DeclareTies(TiedTimes times)
    {
        const string Words = "the times that many patients share";
        static double[] Indicate(int cells, int cell) => cell < 0 ? new double[cells] : Vectors.Indicate(cells, cell);
        var histogram = new ReportSum(TiedTimes.HistogramName, Round: 0, TiedTimes.HistogramCells, TiesShare / 2, Words)
        {
            Open = _ => patient => Indicate(TiedTimes.HistogramCells, times.CellOf(patient.Time)),
        };
        var outcomes = new ReportSum(TiedTimes.OutcomesName, Round: 1, TiedTimes.OutcomeCells, TiesShare / 2, Words)
        {
            Open = totals =>
            {
                var frequent = TiedTimes.FindFrequent(totals);
                return patient => Indicate(TiedTimes.OutcomeCells, times.OutcomeCellOf(frequent, patient.Time, patient.Outcome));
            },
        };
        return [histogram, outcomes];
    }
}
