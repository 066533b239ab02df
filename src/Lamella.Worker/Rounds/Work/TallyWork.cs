using System.Numerics.Tensors;

namespace Lamella.Worker;

/// <summary>Sends the site's part of a round of the tally. A site that has not approved the totals sends only its noise.</summary>
internal sealed class TallyWork(LocalStatistics statistics) : IRoundWork
{
    private readonly Dictionary<PatientGroup, TalliedPatients> groups = [];
    private readonly Dictionary<PatientGroup, SeedScores> predictions = [];
    private RoundOrder? scoredFor;
    private bool isRescaled;

    private int Hospital => statistics.Method.Model.Sites.Select(site => site.Id).ToList().IndexOf(statistics.Data.Site.Id);

    private bool IsUpdate => statistics.Layout.Tally!.Update is not null && !statistics.Method.Plan.HasGuarantee(statistics.Data.Site.Id);

    public CreatedUpdate Run(SiteRound round)
    {
        var isApproved = round.Order.Metrics.Contains(SiteMetrics.Analyses);
        var cells = new float[statistics.Layout.Tally!.Format.Count];
        foreach (var group in IsUpdate ? ListGroups().Append(PatientGroup.New) : ListGroups())
        {
            var ofGroup = statistics.Tally(round.Order, group, isApproved ? GetPatients(round, group) : null);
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
    private TalliedPatients GetPatients(SiteRound round, PatientGroup group)
    {
        if (scoredFor is null || !HaveSameFiles(scoredFor, round.Order))
            Score(round);

        var plan = statistics.Layout.Tally!;
        if (!isRescaled && plan.ReadRescaling(new TallyTotals(round.Order.Attempt.Tally!.Value)) is { } rescaling)
            Rescale(rescaling, round.Plan.Compared!);

        var isTester = statistics.Method is not PrivateTraining && plan.FindPrivate(group) is not null;
        return isTester ? TalliedPatients.OfPrivate(ReportPatient.Select(groups[group], plan.Bins, Hospital)) : groups[group];
    }

    /// <summary>Held-out patients test the model as it is released.</summary>
    private void Rescale(Rescaling rescaling, IComparedModels compared)
    {
        var task = statistics.Method.Model.Task;
        foreach (var group in ListGroups().Where(group => group != PatientGroup.Development))
        {
            predictions[group] = rescaling.Apply(task, predictions[group]);
            groups[group] = groups[group] with
            {
                Scored = predictions[group].Scored,
                OfSlides = groups[group].OfSlides is { } ofSlides ? rescaling.Apply(task, ofSlides) : null,
            };
        }

        compared.Keep([.. predictions.Values]);
        isRescaled = true;
    }

    private void Score(SiteRound round)
    {
        var model = statistics.Method.Model;
        var weights = ReadWeights(round);
        var compared = round.Plan.Compared!;
        var columns = CovariateLayout.Columns(model);
        var progress = round.Progress ?? (_ => { });
        foreach (var group in ListGroups())
        {
            var isTestSet = group == PatientGroup.TestSet && statistics.Data.Site.Role == SiteRole.Train;
            var patients = isTestSet ? round.Patients.HeldOut : round.Patients.Test;
            if (statistics.Method is PrivateTraining method)
            {
                var rows = FitPatients.Read(method, patients);
                groups[group] = TalliedPatients.OfPrivate(ReportPatient.Score(method.Schedule, weights, rows, Hospital));
                continue;
            }

            var tested = TestScores.Predict(model, round.Trainer, weights, patients, round.Cancellation);
            predictions[group] = tested;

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
            var paired = round.Plan.UpdateScoring?.Pair([.. predictions.Values], round.Order.Run.Seed, round.Cancellation);
            groups[PatientGroup.New] = paired ?? UpdateScoring.Nobody;
        }

        compared.Keep([.. predictions.Values]);
        scoredFor = round.Order;
        isRescaled = false;
    }

    /// <summary>Reads the models of all folds if the round brings them, and otherwise the one published model.</summary>
    private float[] ReadWeights(SiteRound round)
    {
        if (round.Inputs.ServerControl is { } fits)
            return FoldModels.Read(statistics.Method.Model, round.Order.Run, fits);
        return Safetensors.Read(round.Inputs.Model, statistics.Method.Shape.Finished, "The published model");
    }
}
