namespace Lamella.Federation;

/// <summary>
/// The report of a <see cref="PrivateRegression"/>: for each group of patients its size, the model's figure, and that of the clinical
/// model. A held-out patient is in no other sum, so her group's report may cost the whole guarantee.
/// </summary>
/// <remarks>
/// The first round counts outcomes and centres the scores. The second gives a rough figure, which the third corrects by each
/// patient's influence. A figure is withheld by its number of patients, because selecting by value would bias those that are shown.
/// </remarks>
internal sealed class PrivateTally
{
    /// <summary>The clinical model's figure may have this noise. It only gives the headline a context, and gets less of the cost.</summary>
    private const double MaxClinicalNoise = 0.06;

    private const double OutcomesShare = 0.08, ClinicalPart = 0.28;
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
        var clinicalShare = ofClinical is null ? 0 : ClinicalPart * (1 - OutcomesShare);
        Sums = [outcomes, .. ofModel.Declare(1 - OutcomesShare - clinicalShare), .. ofClinical?.Declare(clinicalShare) ?? []];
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

    /// <summary>Reads the model's figure; null if it would be mostly noise.</summary>
    public Estimate? ReadModel(TallyTotals totals, PatientGroup group) => Read(ofModel, totals, group, OverallConcordance.MaxNoise);

    /// <summary>Reads the clinical model's figure; null if there is no such model, or the figure would be mostly noise.</summary>
    public Estimate? ReadClinical(TallyTotals totals, PatientGroup group) => Read(ofClinical, totals, group, MaxClinicalNoise);

    /// <inheritdoc cref="PrivateFigure.HasOutliers"/>
    public bool HasOutliers(TallyTotals totals, PatientGroup group) => ofModel.HasOutliers(totals, name => GetNoise(name, totals, group));

    /// <summary>Gets the standard deviation of the noise on each of <see cref="ReadOutcomes"/>.</summary>
    public double GetCountNoise(TallyTotals totals, PatientGroup group) => GetNoise(OutcomesName, totals, group);

    /// <summary>Estimates before a study how many patients of the rarest outcome a group needs for the model's figure.</summary>
    public int CountNeeded(PatientGroup group)
    {
        var sites = method.Plan.Groups.ListSites(group).Length;
        var factor = Math.Sqrt((double)sites / NoiseShares.CountHonest(sites, sites));
        double GetTotalNoise(string name) => factor * GetNoise(Sums.First(sum => sum.Name == name), group);

        // Noise can lower the count that decides. It does so by more than this margin in 7 % of the studies.
        var margin = 1.5 * GetTotalNoise(OutcomesName);
        return (int)Math.Ceiling(GetMinCount(ofModel, GetTotalNoise, OverallConcordance.MaxNoise) + margin);
    }

    private static string PrefixOf(PatientGroup group) => $"{ScopeNames.Of(group)}:";

    private Estimate? Read(PrivateFigure? figure, TallyTotals totals, PatientGroup group, double maxNoise)
    {
        double GetTotalNoise(string name) => GetNoise(name, totals, group);

        // The count decides. The noise that a figure states for itself depends on its error, so a limit on it would bias those shown.
        var outcomes = ReadOutcomes(totals);
        var rarest = method.Model.Task is SurvivalTask ? outcomes[1] : outcomes.Min();
        if (figure is null || rarest < GetMinCount(figure, GetTotalNoise, maxNoise))
            return null;
        return figure.Read(totals, GetTotalNoise, relativeCountNoise: GetCountNoise(totals, group) / rarest);
    }

    /// <summary>Gets the noisy count of the rarest outcome from which a figure is shown.</summary>
    private double GetMinCount(PrivateFigure figure, Func<string, double> getTotalNoise, double maxNoise)
    {
        // A count that noise alone could give says nothing about a class, and neither does a figure that divides by it.
        var forCount = Math.Max(2, method.Model.Reporting.MinimumCell) + (2 * getTotalNoise(OutcomesName));
        var forFigure = figure.UsualInfluence * getTotalNoise(figure.InfluenceName) / maxNoise;
        return Math.Max(forCount, forFigure);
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
