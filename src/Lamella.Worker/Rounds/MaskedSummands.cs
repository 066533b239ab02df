namespace Lamella.Worker;

/// <summary>
/// Computes a site's part of the sums of a masked run: counts of codes, and gradients with blur or with the noise of differential privacy.
/// The same order on the same patients gives the same bytes. The site masks them.
/// </summary>
/// <param name="protocol">The protocol of the run's model.</param>
internal sealed class MaskedSummands(StudyProtocol protocol, RunId run, SiteData data, MaskedLayout layout)
{
    private (int Attempt, Blur Blur)? blur;
    private (SiteExamples Patients, ImmutableArray<string> Dropped, SiteExamples Shown)? hidden;
    private List<IReadOnlyDictionary<string, int>>? deals;

    public MaskedLayout Layout => layout;

    /// <summary>Counts and describes everybody who may be trained on, so that all seeds and models get the same answer.</summary>
    public float[] Count(AttemptOrder attempt)
    {
        var cohort = data.Cohort! with { Train = [.. data.Cohort.Summed.DistinctBy(p => p.Id)], Validation = [] };
        var encoder = CovariateEncoder.Fit(protocol, cohort);
        var (unscaled, secret) = (Standardiser.Identity(encoder.Numbers), BlurOf(attempt));
        double[] weights = [.. cohort.Train.Select(p => secret.WeightOf(p.Id))];
        var counts = layout.Codes!.Count([.. cohort.Train.Select(p => Array.ConvertAll(encoder.Encode(p, unscaled), x => (double)x))],
            weights);
        var table = layout.Codes.Table.Sum([.. cohort.Train.Select(p => (double[])[.. p.Values, p.OutcomeValue])], weights);
        return secret.AddToCounts([.. counts, .. table], attempt.Sites);
    }

    /// <summary>Gets the patients with 0 in the columns that the attempt has dropped.</summary>
    public SiteExamples Hide(SiteExamples patients, AttemptOrder attempt)
    {
        if (attempt.Dropped.IsEmpty)
            return patients;
        if (hidden is { } known && ReferenceEquals(known.Patients, patients) && known.Dropped.SequenceEqual(attempt.Dropped))
            return known.Shown;
        var isDropped = CovariateLayout.Columns(protocol).Select(attempt.Dropped.Contains).ToArray();
        var shown = patients with
        {
            Train = [.. patients.Train.Select(p =>
                p with { Covariates = p.Covariates.ToArray().Select((x, c) => isDropped[c] ? 0 : x).ToArray() })],
        };
        hidden = (patients, attempt.Dropped, shown);
        return shown;
    }

    /// <summary>Sums the gradients of all fits that have not ended.</summary>
    public float[] SumGradients(RoundOrder order, FitState state, IReadOnlyList<Example> patients, LocalTrainer trainer,
        CancellationToken cancellation)
    {
        var (attempt, fits) = (order.Attempt!, layout.Fits!);
        var secret = BlurOf(attempt);
        if (protocol.Privacy is { } privacy)
        {
            var clipped = protocol.Strategies.First(s => s.Name == run.Strategy) is LbfgsSpec
                ? trainer.RegressionOf(patients).SumClipped(state.Weights, fits.Unit, privacy.Cuts)
                : trainer.SumClipped(state.Weights, patients, data.Draws, run.Seed, order.Round, cancellation);
            return secret.AddToGradients(clipped, privacy.GetDeviation(attempt.Sites), run, order.Round);
        }

        if (!protocol.SecureAggregation!.Blur)
            return Array.ConvertAll(trainer.Gradient(state.Weights, patients, 0).Gradient, g => (float)(g * patients.Count / fits.Unit));
        var sums = Enumerable.Range(0, fits.Count).SelectMany(fit => state.Stopped[fit] != 0 ? new double[fits.Size]
            : trainer.RegressionOf(patients).SumWeighted(state.Weights.AsSpan(fit * fits.Size, fits.Size),
                [.. patients.Select(p => IsLeftOut(p, fit) ? 0 : secret.WeightOf(p.PatientId))]));
        return secret.AddToGradients([.. sums.Select(g => g / fits.Unit)], Blur.Jitter / Math.Sqrt(attempt.Sites), run, order.Round);
    }

    private bool IsLeftOut(Example patient, int fit)
    {
        if (fit == 0)
            return false;
        deals ??= [.. protocol.Seeds.Select(data.Cohort!.DealFolds!)];
        var seed = (fit - 1) / FoldFits.FoldsOf(protocol);
        return FoldFits.IndexOf(protocol, protocol.Seeds[seed], deals[seed][patient.PatientId]) == fit;
    }

    private Blur BlurOf(AttemptOrder attempt) => (blur = blur?.Attempt == attempt.Number ? blur
        : (attempt.Number, new Blur(data.Draws, data.Site.Id, attempt.Number, data.Cohort!.Patients.Select(p => p.Id)))).Value.Blur;
}
