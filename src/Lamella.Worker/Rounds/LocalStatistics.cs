namespace Lamella.Worker;

/// <summary>
/// Computes a site's part of the sums of a masked run: counts of codes, and gradients. The same order on the same patients gives the same
/// bytes. The site masks them.
/// </summary>
internal sealed class LocalStatistics(TrainingMethod method, SiteData data)
{
    private readonly StudyProtocol protocol = method.Model;
    private (int Attempt, Blur Draws)? secret;
    private (SiteExamples Patients, ImmutableArray<string> Dropped, SiteExamples Shown)? hidden;
    private List<IReadOnlyDictionary<string, int>>? folds;

    public MaskedLayout Layout => method.Layout!;

    public TrainingMethod Method => method;

    /// <summary>Counts and describes everybody who may be trained on, so that all seeds and models get the same answer.</summary>
    public float[] Count(AttemptOrder attempt)
    {
        var cohort = data.Cohort! with { Train = [.. data.Cohort.Summed.DistinctBy(p => p.Id)], Validation = [] };
        var encoder = CovariateEncoder.Fit(protocol, cohort);
        var (unscaled, draws) = (Standardiser.Identity(encoder.Numbers), DrawsOf(attempt));
        double[] weights = [.. cohort.Train.Select(p => draws.WeightOf(p.Id))];
        var counts = Layout.Codes!.Count([.. cohort.Train.Select(p => Array.ConvertAll(encoder.Encode(p, unscaled), x => (double)x))],
            weights);
        var table = protocol.Analyses is not null ? [] : Layout.Codes.Table.Sum([.. cohort.Train.Select(RowOf)], weights);
        return draws.AddToCounts([.. counts, .. table], attempt.Sites);
    }

    /// <summary>Gets the patients with 0 in the columns that the attempt has dropped.</summary>
    public SiteExamples Hide(SiteExamples patients, ImmutableArray<string> dropped)
    {
        if (hidden is { } known && ReferenceEquals(known.Patients, patients) && known.Dropped.SequenceEqual(dropped))
            return known.Shown;
        var isDropped = CovariateLayout.Columns(protocol).Select(dropped.Contains).ToArray();
        var shown = patients with
        {
            Train = [.. patients.Train.Select(p =>
                p with { Covariates = p.Covariates.ToArray().Select((x, c) => isDropped[c] ? 0 : x).ToArray() })],
        };
        hidden = (patients, dropped, shown);
        return shown;
    }

    /// <summary>Gets the gradients that the method lets leave: the one place where a method meets its protection.</summary>
    public GradientSource OpenGradients(RoundOrder order, IReadOnlyList<Example> patients, LocalTrainer trainer,
        CancellationToken cancellation)
    {
        var (fits, draws, sites) = (Layout.Fits!, DrawsOf(order.Attempt!), order.Attempt!.Sites);
        double[] WeightsOf(int fit) => [.. patients.Select(p => IsLeftOut(p, fit) ? 0 : draws.WeightOf(p.PatientId))];
        return method switch
        {
            PrivateGradient guaranteed => (method.IsRegression
                    ? trainer.RegressionOf(patients).Clipped(fits, guaranteed)
                    : (state, round) => trainer.SumClipped(state.Weights, patients, data.Draws, order.Run.Seed, round, cancellation))
                .WithNoise(guaranteed.GetNoise(sites), _ => draws.OpenNoise(order)),
            PerturbedGradient => (method.ChoosesRidge
                    ? trainer.RegressionOf(patients).InRing(fits, FoldFits.FoldsOf(protocol), patients, p => draws.WeightOf(p.PatientId))
                    : trainer.RegressionOf(patients).Weighted(fits, WeightsOf))
                .WithNoise(PerturbedGradient.Noise / Math.Sqrt(sites), _ => draws.OpenNoise(order)),
            _ => trainer.RegressionOf(patients).Exact(fits, patients.Count),
        };
    }

    /// <summary>Gets the site's file for a round of the tally.</summary>
    /// <param name="patients">The scored patients; null if the site adds only noise.</param>
    public float[] Tally(RoundOrder order, TalliedPatients? patients) => Layout.Tally!.Sum(Layout.TallyRoundOf(order.Round),
        patients,
        order.Attempt!, DrawsOf(order.Attempt!),
            $"{order.Run.Strategy}:{order.ModelSha256}:{order.ControlSha256}:{order.AggregatesSha256}");

    /// <summary>Adds to some scored patients what the tallies read of the hospital's table.</summary>
    public TalliedPatients Describe(SeedScores tested)
    {
        var values = data.Cohort!.Test.ToDictionary(p => p.Id, p => p.Analysed);
        return new(tested.Scored)
        {
            Analysed = [.. tested.Patients.Select(id => values[id])],
            Rows = [.. data.Cohort.Patients.Select(RowOf)],
            Excluded = data.Cohort.Excluded,
        };
    }

    private static double[] RowOf(CohortPatient patient) => [.. patient.Values, patient.OutcomeValue];

    private bool IsLeftOut(Example patient, int fit)
    {
        if (fit == 0)
            return false;
        folds ??= [.. protocol.Seeds.Select(data.Cohort!.DealFolds!)];
        var seed = (fit - 1) / FoldFits.FoldsOf(protocol);
        return FoldFits.IndexOf(protocol, protocol.Seeds[seed], folds[seed][patient.PatientId]) == fit;
    }

    private Blur DrawsOf(AttemptOrder attempt) => (secret = secret?.Attempt == attempt.Number ? secret
        : (attempt.Number, new Blur(data.Draws, data.Site.Id, attempt.Number, data.Cohort!.Patients.Select(p => p.Id)))).Value.Draws;
}
