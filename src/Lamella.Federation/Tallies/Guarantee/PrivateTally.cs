namespace Lamella.Federation;

/// <summary>The private sums of one group of patients: its size, the model's figure, and any details.</summary>
/// <remarks>
/// The first round counts outcomes and centres the scores. The second gives a rough figure, which the third corrects by each
/// patient's influence. No figure is withheld: the noise protects the patients, and the interval says how little it tells.
/// </remarks>
/// <param name="sums">Their shares add up to 1.</param>
/// <param name="share">What they cost together, as a share of the group's guarantee.</param>
internal sealed class PrivateTally(StudyProtocol model, PatientGroup group, ImmutableArray<ReportSum> sums, double share)
{
    public const string OutcomesName = "outcomes";

    private readonly PrivateFigure ofModel = PrivateFigure.Create(model, isClinical: false);

    public ImmutableArray<ReportSum> Sums => sums;

    /// <summary>Gets what held-out patients report beside the model's figure; null for nothing.</summary>
    public HeldOutDetails? Details { get; init; }

    /// <summary>Gets the round of the study's tally in which the sums begin.</summary>
    public int FirstRound { get; init; }

    public TallyUse Use { get; init; }

    /// <summary>Reads the patients of each class, or without and with the event; one cell for a number. Each is at least 1.</summary>
    public static double[] ReadOutcomes(TallyTotals totals) => [.. totals[OutcomesName].Select(count => Math.Max(1, count))];

    /// <summary>Selects a group's totals, under the names that they have in any group.</summary>
    public static TallyTotals Select(TallyTotals totals, PatientGroup group) => totals.Below(PrefixOf(group));

    public IEnumerable<Tally> Declare()
    {
        foreach (var sum in sums)
        {
            double[] Add(TalliedPatients patients, TallyTotals earlier) =>
                BoundedSum.Add(sum.Cells, patients.Standardised.Select(sum.Open(Select(earlier, group))));
            var words = $"a vector of length at most 1, for {sum.Words}";
            var tally = new Tally(PrefixOf(group) + sum.Name, FirstRound + sum.Round, sum.Cells, GetNoise(sum.Name), words, Add);
            yield return tally with { Group = group, Use = Use };
        }
    }

    /// <summary>Gets the share of the group's guarantee that a round of the tally takes.</summary>
    public double GetShare(int round) => share * sums.Where(sum => FirstRound + sum.Round == round).Sum(sum => sum.Share);

    /// <summary>Reads the model's figure; null if the group is not tested.</summary>
    public Estimate? ReadModel(TallyTotals totals) => Read(ofModel, totals);

    /// <summary>Reads the clinical model's figure; null if the group has none.</summary>
    public Estimate? ReadClinical(TallyTotals totals) => Read(PrivateFigure.Create(model, isClinical: true), totals);

    /// <inheritdoc cref="PrivateFigure.HasOutliers"/>
    public bool HasOutliers(TallyTotals totals) =>
        totals.Contains(ofModel.InfluenceName) && ofModel.HasOutliers(totals, name => GetNoise(name, totals));

    /// <summary>Gets the standard deviation of the noise on each cell of a total.</summary>
    public double GetNoise(string name, TallyTotals totals) => totals.NoiseFactor * GetNoise(name);

    /// <summary>Counts the events, or the patients of the rarest class.</summary>
    /// <param name="outcomes">As <see cref="ReadOutcomes"/> has them.</param>
    public double CountRarest(double[] outcomes) => model.Task is SurvivalTask ? outcomes[1] : outcomes.Min();

    /// <summary>Estimates before a study how uncertain the figure will be, if the model is a usual one.</summary>
    /// <param name="outcomes">As <see cref="ReadOutcomes"/> has them.</param>
    public Estimate Forecast(double[] outcomes)
    {
        var figure = ofModel.Forecast(outcomes, GetNoiseInPatients() / CountRarest(outcomes));
        return figure with { VarianceFactor = Estimate.GetVarianceFactor(model, group) };
    }

    /// <summary>Estimates from how many patients of the rarest outcome on the figure has little noise.</summary>
    public int CountNeeded() => (int)Math.Ceiling(GetNoiseInPatients() / OverallConcordance.MaxNoise);

    /// <summary>Gets the usual noise of the figure, times the patients of the rarest outcome.</summary>
    public double GetNoiseInPatients()
    {
        var sites = model.Plan.Groups.ListSites(group).Length;
        var factor = Math.Sqrt((double)sites / NoiseShares.CountHonest(sites, sites));
        return ofModel.UsualInfluence * factor * GetNoise(ofModel.InfluenceName);
    }

    private static string PrefixOf(PatientGroup group) => $"{ScopeNames.Of(group)}:";

    private Estimate? Read(PrivateFigure figure, TallyTotals totals)
    {
        if (!totals.Contains(figure.InfluenceName))
            return null;

        var relativeCountNoise = GetNoise(OutcomesName, totals) / CountRarest(ReadOutcomes(totals));
        return figure.Read(totals, name => GetNoise(name, totals), relativeCountNoise);
    }

    private double GetNoise(string name) =>
        BoundedSum.GetNoise(share * sums.First(sum => sum.Name == name).Share, model.Plan.Groups.FindGuarantee(group)!.GetCost());
}
