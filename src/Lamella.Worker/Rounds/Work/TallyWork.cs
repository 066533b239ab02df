using System.Numerics.Tensors;

namespace Lamella.Worker;

/// <summary>Sends the site's part of a round of the tally. A site that has not approved the totals sends only its noise.</summary>
internal sealed class TallyWork(LocalStatistics statistics) : IRoundWork
{
    private (RoundOrder Order, Dictionary<PatientGroup, TalliedPatients> Patients)? scored;

    private bool IsUpdate => statistics.Layout.Tally!.Update is not null;

    public CreatedUpdate Run(SiteRound round)
    {
        var isApproved = round.Order.Metrics.Contains(SiteMetrics.Analyses);
        var cells = new float[statistics.Layout.Tally!.Format.Count];
        foreach (var group in IsUpdate ? ListGroups().Append(PatientGroup.New) : ListGroups())
        {
            var ofGroup = statistics.Tally(round.Order, group, isApproved ? GetPatients(round)[group] : null);
            TensorPrimitives.Add(cells, ofGroup, cells);
        }

        return new(stream => statistics.Layout.Tally!.Format.Write(stream, cells), CreatedUpdate.OfSums(0));
    }

    private static bool HaveSameFiles(RoundOrder one, RoundOrder other) =>
        one.ModelSha256 == other.ModelSha256 && one.ControlSha256 == other.ControlSha256 && one.AggregatesSha256 == other.AggregatesSha256;

    private IEnumerable<PatientGroup> ListGroups()
    {
        var site = statistics.Data.Site;
        if (site.Role == SiteRole.Train)
            yield return PatientGroup.Development;
        if (statistics.Method.Plan.Recipe.FindHeldOut(site) is { } heldOut)
            yield return heldOut;
    }

    /// <summary>All rounds of a tally are about the same model, so its patients are scored once.</summary>
    private Dictionary<PatientGroup, TalliedPatients> GetPatients(SiteRound round)
    {
        if (scored is { } known && HaveSameFiles(known.Order, round.Order))
            return known.Patients;

        var patients = Score(round);
        scored = (round.Order, patients);
        return patients;
    }

    private Dictionary<PatientGroup, TalliedPatients> Score(SiteRound round)
    {
        var model = statistics.Method.Model;
        var weights = ReadWeights(round);
        var compared = round.Plan.Compared!;
        var columns = CovariateLayout.Columns(model);
        var progress = round.Progress ?? (_ => { });
        var groups = new Dictionary<PatientGroup, TalliedPatients>();
        var predictions = new List<SeedScores>();
        foreach (var group in ListGroups())
        {
            var isTestSet = group == PatientGroup.TestSet && statistics.Data.Site.Role == SiteRole.Train;
            var patients = isTestSet ? round.Patients.HeldOut : round.Patients.Test;
            if (statistics.Method is PrivateTraining method)
            {
                // Nothing else about these patients is in reach of the sums.
                var hospital = model.Sites.Select(site => site.Id).ToList().IndexOf(statistics.Data.Site.Id);
                var standardised = ReportPatient.Score(method.Schedule, weights, FitPatients.Read(method, patients), hospital);
                groups[group] = new TalliedPatients(new ScoredPatients([], [])) { Standardised = standardised };
                continue;
            }

            var tested = TestScores.Predict(model, round.Trainer, weights, patients, round.Cancellation);
            predictions.Add(tested);

            var byId = patients.OrderBy(patient => patient.PatientId, StringComparer.Ordinal).ToList();
            var hasOwnModel = group == PatientGroup.Development && round.Plan.HasOwnModel;
            groups[group] = statistics.Describe(tested, isTestSet) with
            {
                Own = hasOwnModel ? compared.ScoreOwn(round.Unhidden, progress, round.Cancellation) : null,
                Clinical = compared.ReadClinical(byId),
                OfSlides = TestScores.PredictSlides(model, round.Trainer, weights, patients, round.Cancellation),
                Covariates = byId.ConvertAll(patient => patient.Covariates.ToArray()),
                RareColumns = [.. round.Order.Attempt.Dropped.Select(name => columns.IndexOf(name))],
                Tiles = model.Inputs.Bags is null ? null : [.. byId.Select(patient => (float)((PatientBag)patient.Bag!).Tiles.Count)],
            };
        }

        if (IsUpdate)
        {
            var paired = round.Plan.UpdateScoring?.Pair(predictions, round.Order.Run.Seed, round.Cancellation);
            groups[PatientGroup.New] = paired ?? UpdateScoring.Nobody;
        }

        compared.Keep(predictions);
        return groups;
    }

    /// <summary>Reads the models of all folds if the round brings them, and otherwise the one published model.</summary>
    private float[] ReadWeights(SiteRound round)
    {
        if (round.Inputs.ServerControl is { } fits)
            return FoldModels.Read(statistics.Method.Model, round.Order.Run, fits);
        return Safetensors.Read(round.Inputs.Model, statistics.Method.Shape.Finished, "The published model");
    }
}
