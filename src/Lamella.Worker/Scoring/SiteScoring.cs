namespace Lamella.Worker;

/// <summary>Turns the scores of a site's test patients into the figures that it signs, in hospitals and simulations alike.</summary>
/// <remarks>
/// The bootstrap is drawn in secret, because with public draws each interval would be an equation about known patients.
/// </remarks>
internal sealed class SiteScoring(StudyProtocol study, RunId run, SiteData data)
{
    private readonly StudyProtocol protocol = study.ForModel(run.Strategy);

    private bool Trains => data.Site.Role == SiteRole.Train;

    /// <summary>Gets what stands for the own model of a hospital that is too small to train one.</summary>
    private TestedModel NoModel => new("", new SeedScores([], new ScoredPatients([], [], protocol.Task.Outputs)));

    /// <summary>Gets the figures of the federated model, and of the models that the study asks for beside it.</summary>
    /// <param name="test">Tests the model of an arm; see <see cref="ArmNames.ScoredBySites"/>.</param>
    public ImmutableArray<SiteScore> Score(Func<string, TestedModel> test)
    {
        var scores = new List<SiteScore>();
        foreach (var arm in ArmNames.ScoredBySites(protocol, Trains))
        {
            var isMissing = arm == ArmNames.OwnModels && !data.HasOwnModel;
            scores.Add(ScoreOf(arm, isMissing ? NoModel : test(arm)));
        }

        return [.. scores];
    }

    private SiteScore ScoreOf(string arm, TestedModel model)
    {
        // An exact figure would break a guarantee that covers the test patients.
        if (protocol.Plan.HasGuarantee(data.Site.Id))
        {
            var withheld = MetricSet.For(protocol.Task).Metrics.Select(metric => new ScoredMetric(metric.Name, null, null, null));
            return new SiteScore(arm, model.Sha256, 0, StudyRecipe.WithheldScores, [.. withheld]);
        }

        var patients = model.Patients.Scored;
        if (ScopeScores.JoinsFolds(protocol))
            patients = new ScoredPatients(patients.Outcome, patients.Scores, patients.Outputs, patients.Time);
        var scores = ScopeScores.Of(protocol, patients, data.Draws.GetBootstrapSeed(run.Seed), ScopeNames.Site(data.Site.Id));
        var hash = arm == ArmNames.Federated ? model.Sha256 : AddSalt(model.Sha256);
        var rounded = scores.Metrics.Select(metric => metric.Round());
        return new SiteScore(arm, hash, data.ReportedCounts.Test, scores.Withheld ?? "", [.. rounded]);
    }

    /// <summary>A model that stays at the hospital follows from its table alone, so its plain hash would confirm a guessed table.</summary>
    private string AddSalt(string sha256)
    {
        var salt = data.Draws.Open(run.Seed, Purposes.ModelSalt);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{salt.NextUInt64()}:{salt.NextUInt64()}:{sha256}")));
    }
}
