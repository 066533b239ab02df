namespace Lamella.Worker;

/// <summary>Sends the site's part of a round of the tally. A site that has not approved the totals sends only its noise.</summary>
internal sealed class TallyWork(LocalStatistics statistics) : IRoundWork
{
    private (RoundOrder Order, TalliedPatients Patients)? scored;

    public CreatedUpdate Run(SiteRound round)
    {
        var cells = statistics.Tally(round.Order, round.Order.Metrics.Contains(SiteMetrics.Analyses) ? GetPatients(round) : null);
        return new(stream => statistics.Layout.Tally!.Format.Write(stream, cells), CreatedUpdate.OfSums(0));
    }

    private TalliedPatients GetPatients(SiteRound round)
    {
        var (order, method, others) = (round.Order, statistics.Method, round.Plan.Compared!);
        if (scored is var (last, known) && (last.ModelSha256, last.ControlSha256, last.AggregatesSha256)
            == (order.ModelSha256, order.ControlSha256, order.AggregatesSha256))
            return known;
        var weights = round.Inputs.ServerControl is { } fits ? FoldModels.Read(method.Model, order.Run, fits)
            : Safetensors.Read(round.Inputs.Model, method.Shape.Finished, "The published model");
        var tested = TestScores.Predict(method.Model, round.Trainer, weights, round.Patients.Test, round.Cancellation);
        others.Keep(tested);
        scored = (order, statistics.Describe(tested) with
        {
            Own = round.Plan.HasOwnModel ? others.ScoreOwn(round.Unhidden, round.Progress ?? (_ => { }), round.Cancellation) : null,
            Clinical = others.ReadClinical(round.Patients.Test),
            OfSlides = TestScores.PredictSlides(method.Model, round.Trainer, weights, round.Patients.Test, round.Cancellation),
        });
        return scored.Value.Patients;
    }
}
