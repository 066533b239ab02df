namespace Lamella.Federation;

/// <summary>
/// The report of a <see cref="PrivateTraining"/>: for each group of patients its size and the model's figure. A held-out patient is in no
/// other sum, so her group's report may cost the whole guarantee, and has the <see cref="HeldOutDetails"/> too. Other groups get the
/// figure of the clinical model instead.
/// </summary>
/// <remarks>
/// The first round counts outcomes and centres the scores. The second gives a rough figure, which the third corrects by each
/// patient's influence. No figure is withheld: the noise protects the patients, and the interval says how little it tells.
/// </remarks>
internal sealed class PrivateTally
{
    private const double OutcomesShare = 0.08, ClinicalPart = 0.28, TiesShare = 0.07;

    /// <summary>What the outcomes and the model's figure cost together, beside details.</summary>
    private const double HeadlineShare = 0.52;

    /// <summary>The cost of the cut-off, relative to the other sums of the training patients.</summary>
    private const double CutBesideFigure = 0.05, CutBesideCount = 1.5;

    private const string OutcomesName = "outcomes";

    private readonly PrivateTraining method;
    private readonly PrivateFigure ofModel;
    private readonly PrivateFigure? ofClinical;
    private readonly ImmutableArray<ReportSum> ofTraining;
    private readonly ImmutableArray<ReportSum> ofHeldOut;

    public PrivateTally(PrivateTraining method)
    {
        this.method = method;
        var model = method.Model;
        ofModel = PrivateFigure.Create(model, isClinical: false);
        ofClinical = method.Schedule.Clinical is null ? null : PrivateFigure.Create(model, isClinical: true);
        ofHeldOut = DeclareFigures(ofClinical);
        ofTraining = method.IsNetwork ? [DeclareOutcomes(share: 1)] : ofHeldOut;
        if (!HasFullReport(model))
            return;

        Details = new HeldOutDetails(model, testsSlides: method.Schedule.Mirror is not null);
        var headline = DeclareFigures(clinical: null).Select(sum => sum with { Share = HeadlineShare * sum.Share });
        ofHeldOut = Normalise([.. headline, .. Details.Declare()]);
        if (Details.Survival is not null)
            ofTraining = Normalise([.. ofTraining, PrivateSurvival.DeclareCut(method.IsNetwork ? CutBesideCount : CutBesideFigure)]);
    }

    /// <summary>Gets what held-out groups report beside the model's figure; null unless <see cref="HasFullReport"/>.</summary>
    public HeldOutDetails? Details { get; }

    /// <summary>Gets whether a study has held-out patients, and totals of a version that gives them details.</summary>
    public static bool HasFullReport(StudyProtocol model) => model.Analyses!.HasPrivateDetails && !model.Plan.Groups.HeldOut.IsEmpty;

    /// <summary>Lists the sums of a group. Their shares add up to 1.</summary>
    public ImmutableArray<ReportSum> List(PatientGroup group) => group == PatientGroup.Development ? ofTraining : ofHeldOut;

    /// <summary>Reads the patients of each class, or without and with the event; one cell for a number. Each is at least 1.</summary>
    public static double[] ReadOutcomes(TallyTotals totals) => [.. totals[OutcomesName].Select(count => Math.Max(1, count))];

    /// <summary>Selects a group's totals, under the names that they have in any group.</summary>
    public static TallyTotals Select(TallyTotals totals, PatientGroup group) => totals.Below(PrefixOf(group));

    public IEnumerable<Tally> Declare(PatientGroup group)
    {
        foreach (var sum in List(group))
        {
            double[] Add(TalliedPatients patients, TallyTotals earlier) =>
                BoundedSum.Add(sum.Cells, patients.Standardised.Select(sum.Open(Select(earlier, group))));

            var words = $"a vector of length at most 1, for {sum.Words}";
            yield return new Tally(PrefixOf(group) + sum.Name, sum.Round, sum.Cells, GetNoise(sum, group), words, Add) { Group = group };
        }
    }

    /// <summary>Reads the model's figure; null if the group is not tested.</summary>
    public Estimate? ReadModel(TallyTotals totals, PatientGroup group) => Read(ofModel, totals, group);

    /// <summary>Reads the clinical model's figure; null if the group has none.</summary>
    public Estimate? ReadClinical(TallyTotals totals, PatientGroup group) => ofClinical is null ? null : Read(ofClinical, totals, group);

    /// <inheritdoc cref="PrivateFigure.HasOutliers"/>
    public bool HasOutliers(TallyTotals totals, PatientGroup group) =>
        totals.Contains(ofModel.InfluenceName) && ofModel.HasOutliers(totals, name => GetNoise(name, totals, group));

    /// <summary>Gets the standard deviation of the noise on each cell of a total.</summary>
    public double GetNoise(string name, TallyTotals totals, PatientGroup group) =>
        totals.NoiseFactor * GetNoise(List(group).First(sum => sum.Name == name), group);

    /// <summary>Counts the events, or the patients of the rarest class.</summary>
    /// <param name="outcomes">As <see cref="ReadOutcomes"/> has them.</param>
    public double CountRarest(double[] outcomes) => method.Model.Task is SurvivalTask ? outcomes[1] : outcomes.Min();

    /// <summary>Gets the standard deviation of the noise on each of <see cref="ReadOutcomes"/>.</summary>
    public double GetCountNoise(TallyTotals totals, PatientGroup group) => GetNoise(OutcomesName, totals, group);

    /// <summary>Estimates before a study how uncertain a group's figure will be, if the model is a usual one.</summary>
    /// <param name="outcomes">As <see cref="ReadOutcomes"/> has them.</param>
    public Estimate Forecast(PatientGroup group, double[] outcomes)
    {
        var figure = ofModel.Forecast(outcomes, GetNoiseInPatients(group) / CountRarest(outcomes));
        return figure with { VarianceFactor = TalliedFigures.GetVarianceFactor(method.Model, group) };
    }

    /// <summary>Estimates from how many patients of the rarest outcome on a group's figure has little noise.</summary>
    public int CountNeeded(PatientGroup group) => (int)Math.Ceiling(GetNoiseInPatients(group) / OverallConcordance.MaxNoise);

    private static string PrefixOf(PatientGroup group) => $"{ScopeNames.Of(group)}:";

    private static ImmutableArray<ReportSum> Normalise(List<ReportSum> sums)
    {
        var shares = sums.Sum(sum => sum.Share);
        return [.. sums.Select(sum => sum with { Share = sum.Share / shares })];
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

    /// <summary>Gets the usual noise of a group's figure, times its patients of the rarest outcome.</summary>
    private double GetNoiseInPatients(PatientGroup group)
    {
        var sites = method.Plan.Groups.ListSites(group).Length;
        var factor = Math.Sqrt((double)sites / NoiseShares.CountHonest(sites, sites));
        return ofModel.UsualInfluence * factor * GetNoise(List(group).First(sum => sum.Name == ofModel.InfluenceName), group);
    }

    private ImmutableArray<ReportSum> DeclareFigures(PrivateFigure? clinical)
    {
        var ties = TiedTimes.Of(method.Model) is { } times ? DeclareTies(times) : [];
        var rest = 1 - OutcomesShare - ties.Sum(sum => sum.Share);
        var clinicalShare = clinical is null ? 0 : ClinicalPart * rest;
        var clinicalSums = clinical?.Declare(clinicalShare) ?? [];
        return [DeclareOutcomes(OutcomesShare), .. ties, .. ofModel.Declare(rest - clinicalShare), .. clinicalSums];
    }

    private ReportSum DeclareOutcomes(double share)
    {
        var classes = method.Model.Task is RegressionTask ? 1 : Math.Max(2, method.Model.Task.Outputs);
        return new ReportSum(OutcomesName, Round: 0, classes, share, "the number of patients and their outcomes")
        {
            Open = _ => patient => classes == 1 ? [1] : Vectors.Indicate(classes, patient.Outcome),
        };
    }

    private Estimate? Read(PrivateFigure figure, TallyTotals totals, PatientGroup group)
    {
        if (!totals.Contains(figure.InfluenceName))
            return null;

        var relativeCountNoise = GetCountNoise(totals, group) / CountRarest(ReadOutcomes(totals));
        return figure.Read(totals, name => GetNoise(name, totals, group), relativeCountNoise);
    }

    private double GetNoise(ReportSum sum, PatientGroup group) =>
        BoundedSum.GetNoise(group == PatientGroup.Development ? method.ReportShare * sum.Share : sum.Share, method.Cost);
}
