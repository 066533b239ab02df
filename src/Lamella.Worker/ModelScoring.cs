namespace Lamella.Worker;

/// <summary>Tests a run's models on the site's test patients, and compares them once every seed of the strategy was tested.</summary>
internal sealed class ModelScoring(JobFolder folder, StudyProtocol study, RunId run, SiteData data, ModelShape shape, LocalTrainer trainer,
    BagCache bags)
{
    private readonly StudyProtocol protocol = study.ForModel(run.Strategy);
    private readonly ModelComparisons comparisons = new(folder, study, run, data.TestShare);

    /// <summary>Tests the federated model, and the models that the study asks for beside it.</summary>
    /// <param name="weights">The federated model.</param>
    /// <param name="sha256">Hash of its file.</param>
    /// <param name="patients">The site's patients, scaled.</param>
    /// <exception cref="LamellaException">The test failed.</exception>
    public ImmutableArray<SiteScore> Score(float[] weights, string sha256, SiteExamples patients, Action<StepProgress> progress,
        CancellationToken cancellation)
    {
        var federated = Predict(weights, patients, cancellation);
        var score = ScoreOf(ArmNames.Federated, sha256, federated);
        var asked = ArmNames.ScoredBySites(protocol, data.Site.Role == SiteRole.Train);
        var scores = ImmutableArray.CreateBuilder<SiteScore>();
        var tested = new TestedPatients(federated.Patients, federated.Scored.Outcome, federated.Scored.Time, federated.Scored.Scores, []);
        if (asked.Contains(ArmNames.OwnModels))
        {
            var trained = new LocalModel(folder.LocalOf(study, run), progress);
            var local = trained.File(protocol, shape, data.Draws.Named(ArmNames.Local(data.Site.Id)), run.Seed, patients.AtHome(), bags,
                cancellation);
            using var alone = File.OpenRead(local);
            var hash = Convert.ToHexStringLower(SHA256.HashData(alone));
            alone.Position = 0;
            var own = Predict(Safetensors.Read(alone, shape.Manifest, local), patients.AtHome(), cancellation);
            tested = tested with { Own = own.Scored.Scores, OwnIsUnfinished = trained.IsUnfinished };
            scores.Add(ScoreOf(ArmNames.OwnModels, hash, own));
        }

        if (asked.Contains(ArmNames.FineTuned))
        {
            var tuned = new FineTuning(protocol, protocol.Strategies.First(s => s.Name == run.Strategy), shape, bags)
                .Run(weights, patients.Train, data.Site.Id, data.Draws, run.Seed, cancellation);
            using var bytes = new MemoryStream();
            Safetensors.Write(bytes, shape.Manifest, tuned);
            scores.Add(ScoreOf(ArmNames.FineTuned, Convert.ToHexStringLower(SHA256.HashData(bytes.ToArray())),
                Predict(tuned, patients, cancellation)));
        }

        return [data.Site.Role == SiteRole.Train ? comparisons.AddTo(score, tested) : score, .. scores];
    }

    /// <summary>Keeps four decimals: all digits of many figures would together tell single patients' scores.</summary>
    private static ScoredMetric Round(ScoredMetric metric)
    {
        double? Short(double? value) => value is { } known ? Math.Round(known, 4) : null;
        return new ScoredMetric(metric.Name, Short(metric.Value), Short(metric.Low), Short(metric.High));
    }

    private SeedScores Predict(float[] weights, SiteExamples patients, CancellationToken cancellation)
    {
        // Predict in reading order: the last bits of a product depend on its neighbours in the batch.
        var width = protocol.Task.Outputs;
        var all = OutputScores.Of(protocol.Task, trainer.Predict(weights, patients.Test, cancellation));
        var rows = patients.Test.Select((e, i) => (Patient: e, Scores: all[(i * width)..((i + 1) * width)]))
            .OrderBy(r => r.Patient.PatientId, StringComparer.Ordinal).ToList();
        return new SeedScores([.. rows.Select(r => r.Patient.PatientId)], new ScoredPatients(
            [.. rows.Select(r => r.Patient.Outcome.Value)], [.. rows.SelectMany(r => r.Scores)], width,
            protocol.Task is SurvivalTask ? [.. rows.Select(r => r.Patient.Outcome.Time)] : null));
    }

    private SiteScore ScoreOf(string arm, string model, SeedScores patients)
    {
        var draws = data.Draws.Open(run.Seed, Purposes.Bootstrap).NextUInt64();
        var scores = ScopeScores.Of(protocol, patients.Scored, draws, ScopeNames.Site(data.Site.Id));
        var asked = protocol.Reporting;
        var calibration = arm == ArmNames.Federated && scores.Withheld is null && patients.Scored.AllFinite
            && SiteCalibration.IsAsked(protocol, run.Seed)
            ? SiteCalibration.Of(patients.Scored, asked.ProbabilityBins!.Value, asked.MinimumCell) : null;
        return new SiteScore(arm, model, data.ReportedCounts.Test, scores.Withheld ?? "", [.. scores.Metrics.Select(Round)],
            Calibration: calibration);
    }
}
