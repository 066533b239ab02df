namespace Lamella.Worker;

/// <summary>Turns the scores of a site's test patients into the figures that it signs, in hospitals and simulations alike.</summary>
/// <remarks>
/// The bootstrap is drawn in secret, because with public draws each interval would be an equation about known patients. Small bins
/// are merged, because withheld ones would follow from the totals. Sums are rounded, because exact bits can confirm a member.
/// </remarks>
/// <param name="folder">Keeps the patients' scores until every seed was tested.</param>
internal sealed class SiteScoring(JobFolder folder, StudyProtocol study, RunId run, SiteData data)
{
    private readonly StudyProtocol protocol = study.ForModel(run.Strategy);

    /// <summary>Gets the run's totals, if the site is asked for its own; otherwise null.</summary>
    internal ImmutableArray<TallyTotal>? Totals { get; init; }

    /// <inheritdoc cref="TalliedPatients.OfSlides"/>
    internal float[]? OfSlides { get; init; }

    private bool Trains => data.Site.Role == SiteRole.Train;

    /// <summary>Gets what stands for the own model of a hospital that is too small to train one.</summary>
    private TestedModel NoModel => new("", new SeedScores([], new ScoredPatients([], [], protocol.Task.Outputs)));

    /// <summary>Gets the figures of the federated model, and of the models that the study asks for beside it.</summary>
    /// <param name="test">Tests the model of an arm; see <see cref="ArmNames.ScoredBySites"/>.</param>
    public ImmutableArray<SiteScore> Score(Func<string, TestedModel> test)
    {
        var models = new Dictionary<string, TestedModel>();
        var scores = new List<SiteScore>();
        foreach (var arm in ArmNames.ScoredBySites(protocol, Trains))
        {
            var isMissing = arm == ArmNames.OwnModels && !data.HasOwnModel;
            models[arm] = isMissing ? NoModel : test(arm);
            scores.Add(ScoreOf(arm, models[arm]));
        }

        // The federated model comes first. Its score also carries the comparisons, and the hospital's own totals.
        var federated = models[ArmNames.Federated];
        if (Trains)
            scores[0] = AddComparisons(scores[0], federated.Patients, models.GetValueOrDefault(ArmNames.OwnModels));
        if (Totals is { } summed)
            scores[0] = scores[0] with { Tally = SumAlone(federated, summed) };
        return [.. scores];
    }

    /// <summary>Keeps four decimals: all digits of many figures would together tell single patients' scores.</summary>
    private static ScoredMetric Round(ScoredMetric metric)
    {
        double? Short(double? value) => value is { } known ? Math.Round(known, 4) : null;
        return new ScoredMetric(metric.Name, Short(metric.Value), Short(metric.Low), Short(metric.High));
    }

    private SiteScore AddComparisons(SiteScore score, SeedScores federated, TestedModel? own)
    {
        var scored = federated.Scored;
        var ownScores = own?.Patients.Scored.Scores ?? [];
        var tested = new TestedPatients(federated.Patients, scored.Outcome, scored.Time, scored.Scores, ownScores)
        {
            OwnIsUnfinished = own?.IsUnfinished is true,
            Folds = scored.Groups,
        };
        return new ModelComparisons(folder, study, run, data.TestShare).AddTo(score, tested);
    }

    /// <summary>Takes the tally at a hospital that is in no masked sum, and so in no attempt.</summary>
    private ImmutableArray<TallyTotal>? SumAlone(TestedModel federated, ImmutableArray<TallyTotal> summed)
    {
        var method = study.Plan[run.Strategy];
        var tested = federated.Patients;
        var patients = new LocalStatistics(method, data).Describe(tested) with { OfSlides = OfSlides };
        var draws = new Blur(data.Draws, data.Site.Id, attempt: 0, tested.Patients);
        return method.Tally!.SumAlone(patients, Trains, summed, draws, subject: $"{run.Strategy}:{federated.Sha256}");
    }

    private SiteScore ScoreOf(string arm, TestedModel model)
    {
        // An exact figure would break a guarantee that covers the test patients.
        if (protocol.Plan.Recipe.WithholdsScores(Trains))
        {
            var withheld = MetricSet.For(protocol.Task).Metrics.Select(metric => new ScoredMetric(metric.Name, null, null, null));
            return new SiteScore(arm, model.Sha256, 0, StudyRecipe.WithheldScores, [.. withheld]);
        }

        var patients = model.Patients.Scored;
        if (ScopeScores.JoinsFolds(protocol))
            patients = new ScoredPatients(patients.Outcome, patients.Scores);
        var scores = ScopeScores.Of(protocol, patients, data.Draws.GetBootstrapSeed(run.Seed), ScopeNames.Site(data.Site.Id));
        var isFederated = arm == ArmNames.Federated;
        var hash = isFederated ? model.Sha256 : AddSalt(model.Sha256);
        var score = new SiteScore(arm, hash, data.ReportedCounts.Test, scores.Withheld ?? "", [.. scores.Metrics.Select(Round)]);

        var canCalibrate = isFederated && scores.Withheld is null && patients.AllFinite;
        if (!canCalibrate || !SiteCalibration.IsAsked(protocol, run.Seed))
            return score;
        var asked = protocol.Reporting;
        return score with { Calibration = SiteCalibration.Of(patients, asked.ProbabilityBins!.Value, asked.MinimumCell) };
    }

    /// <summary>A model that stays at the hospital follows from its table alone, so its plain hash would confirm a guessed table.</summary>
    private string AddSalt(string sha256)
    {
        var salt = data.Draws.Open(run.Seed, Purposes.ModelSalt);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{salt.NextUInt64()}:{salt.NextUInt64()}:{sha256}")));
    }
}
