namespace Lamella.Worker;

/// <summary>Turns the scores of a site's test patients into the figures that it signs, in hospitals and simulations alike.</summary>
/// <param name="folder">Keeps the patients' scores until every seed was tested.</param>
public sealed class SiteScoring(JobFolder folder, StudyProtocol study, RunId run, SiteData data)
{
    private readonly StudyProtocol protocol = study.ForModel(run.Strategy);

    /// <summary>Gets the run's totals, if the site is asked for its own; otherwise null.</summary>
    internal ImmutableArray<TallyTotal>? Totals { get; init; }

    /// <inheritdoc cref="TalliedPatients.OfSlides"/>
    internal float[]? OfSlides { get; init; }

    /// <summary>Gets what stands for the own model of a hospital that is too small to train one.</summary>
    private TestedModel NoModel => new("", new SeedScores([], new ScoredPatients([], [], protocol.Task.Outputs)));

    /// <summary>Gets the figures of the federated model, and of the models that the study asks for beside it.</summary>
    /// <param name="test">Tests the model of an arm; see <see cref="ArmNames.ScoredBySites"/>.</param>
    public ImmutableArray<SiteScore> Score(Func<string, TestedModel> test)
    {
        var trains = data.Site.Role == SiteRole.Train;
        var models = ArmNames.ScoredBySites(protocol, trains)
            .Select(arm => (Arm: arm, Model: arm == ArmNames.OwnModels && !data.HasOwnModel ? NoModel : test(arm))).ToList();
        var scores = models.ConvertAll(m => ScoreOf(m.Arm, m.Model));
        if (trains)
        {
            var (federated, own) = (models[0].Model.Patients, models.Find(m => m.Arm == ArmNames.OwnModels).Model);
            scores[0] = new ModelComparisons(folder, study, run, data.TestShare).AddTo(scores[0], new TestedPatients(federated.Patients,
                federated.Scored.Outcome, federated.Scored.Time, federated.Scored.Scores, own?.Patients.Scored.Scores ?? [],
                own?.IsUnfinished is true)
            {
                Folds = federated.Scored.Groups,
            });
        }

        if (Totals is { } known && models[0].Model is var (sha256, tested, _))
            scores[0] = scores[0] with
            {
                Tally = study.Plan[run.Strategy].Tally!.SumAlone(new LocalStatistics(study.Plan[run.Strategy], data).Describe(tested)
                    with
                { OfSlides = OfSlides }, trains, known,
                    new Blur(data.Draws, data.Site.Id, 0, tested.Patients), $"{run.Strategy}:{sha256}"),
            };
        return [.. scores];
    }

    /// <summary>Keeps four decimals: all digits of many figures would together tell single patients' scores.</summary>
    private static ScoredMetric Round(ScoredMetric metric)
    {
        double? Short(double? value) => value is { } known ? Math.Round(known, 4) : null;
        return new ScoredMetric(metric.Name, Short(metric.Value), Short(metric.Low), Short(metric.High));
    }

    private SiteScore ScoreOf(string arm, TestedModel model)
    {
        var (patients, asked) = (model.Patients.Scored, protocol.Reporting);
        if (protocol.Plan.CoversTests && data.Site.Role == SiteRole.Train)
            return new SiteScore(arm, model.Sha256, 0, PrivateCounts.Withheld,
                [.. MetricSet.For(protocol.Task).Metrics.Select(m => new ScoredMetric(m.Name, null, null, null))]);
        var scores = ScopeScores.Of(protocol, patients, data.Draws.GetBootstrapSeed(run.Seed), ScopeNames.Site(data.Site.Id));
        var calibration = arm == ArmNames.Federated && scores.Withheld is null && patients.AllFinite
            && SiteCalibration.IsAsked(protocol, run.Seed)
            ? SiteCalibration.Of(patients, asked.ProbabilityBins!.Value, asked.MinimumCell) : null;
        return new SiteScore(arm, arm == ArmNames.Federated ? model.Sha256 : AddSalt(model.Sha256), data.ReportedCounts.Test,
            scores.Withheld ?? "", [.. scores.Metrics.Select(Round)], Calibration: calibration);
    }

    /// <summary>A model that stays at the hospital follows from its table alone, so its plain hash would confirm a guessed table.</summary>
    private string AddSalt(string sha256)
    {
        var salt = data.Draws.Open(run.Seed, Purposes.ModelSalt);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{salt.NextUInt64()}:{salt.NextUInt64()}:{sha256}")));
    }
}
