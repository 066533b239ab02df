namespace Lamella.Federation;

/// <summary>
/// The report of a <see cref="PrivateRegression"/>: for each group of patients its size, the model's figure, and that of the clinical
/// model. A held-out patient is in no other sum, so her group's report may cost the whole guarantee.
/// </summary>
/// <remarks>
/// The first round counts outcomes and centres the scores. The second gives a rough figure, which the third corrects by each
/// patient's influence. No figure is withheld: the noise protects the patients, and the interval says how little it tells.
/// </remarks>
internal sealed class PrivateTally
{
    private const double OutcomesShare = 0.08, ClinicalPart = 0.28, TiesShare = 0.07;
    private const string OutcomesName = "outcomes";

    private readonly PrivateRegression method;
    private readonly PrivateFigure ofModel;
    private readonly PrivateFigure? ofClinical;

    public PrivateTally(PrivateRegression method)
    {
        this.method = method;
        var model = method.Model;
        ofModel = PrivateFigure.Create(model, isClinical: false);
        ofClinical = method.Schedule.Clinical is null ? null : PrivateFigure.Create(model, isClinical: true);

        var classes = model.Task is RegressionTask ? 1 : Math.Max(2, model.Task.Outputs);
        var outcomes = new ReportSum(OutcomesName, Round: 0, classes, OutcomesShare, "the number of tested patients and their outcomes")
        {
            Open = _ => patient => classes == 1 ? [1] : Vectors.Indicate(classes, patient.Outcome),
        };
        var ties = TiedTimes.Of(model) is { } times ? DeclareTies(times) : [];
        var rest = 1 - OutcomesShare - ties.Sum(sum => sum.Share);
        var clinicalShare = ofClinical is null ? 0 : ClinicalPart * rest;
        Sums = [outcomes, .. ties, .. ofModel.Declare(rest - clinicalShare), .. ofClinical?.Declare(clinicalShare) ?? []];
    }

    /// <summary>Gets the sums of one group. Their shares add up to 1.</summary>
    public ImmutableArray<ReportSum> Sums { get; }

    /// <summary>Reads the patients of each class, or without and with the event; one cell for a number. Each is at least 1.</summary>
    public static double[] ReadOutcomes(TallyTotals totals) => [.. totals[OutcomesName].Select(count => Math.Max(1, count))];

    /// <summary>Selects a group's totals, under the names that they have in any group.</summary>
    public static TallyTotals Select(TallyTotals totals, PatientGroup group) => totals.Below(PrefixOf(group));

    public IEnumerable<Tally> Declare(PatientGroup group)
    {
        foreach (var sum in Sums)
        {
            double[] Add(TalliedPatients patients, TallyTotals earlier) =>
                BoundedSum.Add(sum.Cells, patients.Standardised.Select(sum.Open(Select(earlier, group))));

            var words = $"a vector of length at most 1, for {sum.Words}";
            yield return new Tally(PrefixOf(group) + sum.Name, sum.Round, sum.Cells, GetNoise(sum, group), words, Add) { Group = group };
        }
    }

    public Estimate ReadModel(TallyTotals totals, PatientGroup group) => Read(ofModel, totals, group);

    /// <summary>Reads the clinical model's figure; null if there is no such model.</summary>
    public Estimate? ReadClinical(TallyTotals totals, PatientGroup group) => ofClinical is null ? null : Read(ofClinical, totals, group);

    /// <inheritdoc cref="PrivateFigure.HasOutliers"/>
    public bool HasOutliers(TallyTotals totals, PatientGroup group) => ofModel.HasOutliers(totals, name => GetNoise(name, totals, group));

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
        return ofModel.UsualInfluence * factor * GetNoise(Sums.First(sum => sum.Name == ofModel.InfluenceName), group);
    }

    private double CountRarest(double[] outcomes) => method.Model.Task is SurvivalTask ? outcomes[1] : outcomes.Min();

    private Estimate Read(PrivateFigure figure, TallyTotals totals, PatientGroup group)
    {
        var relativeCountNoise = GetCountNoise(totals, group) / CountRarest(ReadOutcomes(totals));
        return figure.Read(totals, name => GetNoise(name, totals, group), relativeCountNoise);
    }

    private double GetNoise(string name, TallyTotals totals, PatientGroup group) =>
        totals.NoiseFactor * GetNoise(Sums.First(sum => sum.Name == name), group);

    private double GetNoise(ReportSum sum, PatientGroup group) =>
        BoundedSum.GetNoise(group == PatientGroup.Development ? method.ReportShare * sum.Share : sum.Share, method.Cost);
}

/// <summary>One <see cref="BoundedSum"/> of a private report.</summary>
/// <param name="Round">Its round of the tally, from 0.</param>
/// <param name="Share">Its share of the report's cost.</param>
/// <param name="Words">What it is for, for the dossier.</param>
internal sealed record ReportSum(string Name, int Round, int Cells, double Share, string Words)
{
    /// <summary>Gets the function that reads the earlier totals, and then gives each patient's vector from her values alone.</summary>
    public required Func<TallyTotals, Func<ReportPatient, double[]>> Open { get; init; }
}

/// <summary>A tested patient with her scores from <see cref="ScoreCombination.OpenStandardised"/>.</summary>
/// <param name="Clinical">Her scores by the clinical model; empty without one.</param>
internal sealed record ReportPatient(double Outcome, double Time, double[] Model, double[] Clinical)
{
    /// <param name="published">The last state of the fit.</param>
    public static List<ReportPatient> Score(PrivateSchedule schedule, float[] published, IEnumerable<FitPatient> patients)
    {
        var state = Vectors.Widen(published);
        var model = schedule.Model.OpenStandardised(state);
        var clinical = schedule.Clinical?.OpenStandardised(state);
        return [.. patients.Select(patient =>
            new ReportPatient(patient.Outcome, patient.Time, model(patient), clinical?.Invoke(patient) ?? []))];
    }
}
