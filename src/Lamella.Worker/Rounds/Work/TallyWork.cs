namespace Lamella.Worker;

/// <summary>Sends the site's part of a round of the tally. A site that has not approved the totals sends only its noise.</summary>
internal sealed class TallyWork(LocalStatistics statistics) : IRoundWork
{
    private (RoundOrder Order, TalliedPatients Patients)? scored;

    public CreatedUpdate Run(SiteRound round)
    {
        var isApproved = round.Order.Metrics.Contains(SiteMetrics.Analyses);
        var cells = statistics.Tally(round.Order, isApproved ? GetPatients(round) : null);
        return new(stream => statistics.Layout.Tally!.Format.Write(stream, cells), CreatedUpdate.OfSums(0));
    }

    private static bool HaveSameFiles(RoundOrder one, RoundOrder other) =>
        one.ModelSha256 == other.ModelSha256 && one.ControlSha256 == other.ControlSha256 && one.AggregatesSha256 == other.AggregatesSha256;

    /// <summary>All rounds of a tally are about the same model, so its patients are scored once.</summary>
    private TalliedPatients GetPatients(SiteRound round)
    {
        if (scored is { } known && HaveSameFiles(known.Order, round.Order))
            return known.Patients;

        var patients = Score(round);
        scored = (round.Order, patients);
        return patients;
    }

    private TalliedPatients Score(SiteRound round)
    {
        var model = statistics.Method.Model;
        var weights = ReadWeights(round);
        var tested = TestScores.Predict(model, round.Trainer, weights, round.Patients.Test, round.Cancellation);

        var compared = round.Plan.Compared!;
        compared.Keep(tested);
        var progress = round.Progress ?? (_ => { });
        return statistics.Describe(tested) with
        {
            Own = round.Plan.HasOwnModel ? compared.ScoreOwn(round.Unhidden, progress, round.Cancellation) : null,
            Clinical = compared.ReadClinical(round.Patients.Test),
            OfSlides = TestScores.PredictSlides(model, round.Trainer, weights, round.Patients.Test, round.Cancellation),
        };
    }

    /// <summary>Reads the models of all folds if the round brings them, and otherwise the one published model.</summary>
    private float[] ReadWeights(SiteRound round)
    {
        if (round.Inputs.ServerControl is { } fits)
            return FoldModels.Read(statistics.Method.Model, round.Order.Run, fits);
        return Safetensors.Read(round.Inputs.Model, statistics.Method.Shape.Finished, "The published model");
    }
}
