namespace Lamella.Worker;

/// <summary>Reads and predicts the patients to whom a hospital applies the model of a passport.</summary>
internal sealed class NewPatients
{
    private readonly ViewerJob job;
    private readonly TrainedModel model;
    private readonly string predicts;
    private readonly PreparedPatients prepared;

    /// <exception cref="LamellaException">The passport or the patients' data are invalid.</exception>
    public NewPatients(ViewerJob job)
    {
        this.job = job;
        var passport = PassportFolder.Open(job.Passport!);
        (model, predicts) = (TrainedModel.Open(passport), passport.Passport.Predicts);
        prepared = model.Read(job.Map, job.MapFile, job.Tested);
        Warnings = All.ToDictionary(patient => patient.PatientId, patient => patient.InputWarnings);
    }

    /// <summary>Gets the patients who get a result.</summary>
    public IReadOnlyList<Example> All => prepared.Examples;

    /// <summary>Gets the warnings about each patient's clinical values and slides.</summary>
    public Dictionary<string, ImmutableArray<string>> Warnings { get; }

    /// <exception cref="LamellaException">An adjustment is wanted, and too few patients have an outcome.</exception>
    public PredictionList Predict(CancellationToken cancellation)
    {
        var protocol = model.Protocol;
        var results = model.Predict(All, cancellation);
        var fit = job.FitsAdjustment ? FitAdjustment(results) : null;
        var adjustment = fit?.Accepted ?? job.Adjustment;
        var shown = new ShownScores(model, adjustment);
        var patients = results
            .Select(result => new PredictedPatient(result.Patient, shown.List(result, results), result.Warnings))
            .Concat(prepared.Refusals.Select(refused => new PredictedPatient(refused.Key, Scores: [], [refused.Value.Describe()])));
        var ofSlides = results.Exists(p => p.IsUnlike is null) ? ModelSummary.SlidesUnchecked : "";
        var ofAdjustment = fit?.Describe() ?? adjustment?.Describe() ?? "";
        var ofRanks = shown.AreRanks ? ShownScores.RanksCaution : "";
        string[] general = [protocol.Caution, .. prepared.Cautions, ofSlides, ofAdjustment, ofRanks, CasePage.MaybeTrained];
        var hasMaps = job.HasPictures && All.Count > 0 && protocol.Inputs.Bags is { Kind: BagKind.Tiles };
        return new PredictionList(protocol.Title, predicts, shown.Names, [.. patients],
            [.. general.Where(caution => caution.Length > 0)], hasMaps)
        {
            IsAdjusted = adjustment is not null,
            AreRanks = shown.AreRanks,
            Fit = fit,
        };
    }

    private AdjustmentFit FitAdjustment(List<Prediction> results)
    {
        var unseen = prepared.ListUnseen(job.Study.Trained);
        var patients = results.Zip(All, (result, patient) => (result.Patient, Risk: result.Scores[0], Outcome: patient.Outcome.Value))
            .Where(patient => unseen.Contains(patient.Patient))
            .Select(patient => (patient.Risk, patient.Outcome))
            .ToList();
        var trainedCount = All.Count - patients.Count;
        try
        {
            var adjustment = RiskAdjustment.Fit(AdjustmentFile.Identify(job.Passport!), patients);
            return new AdjustmentFit(adjustment with { Cohort = Path.GetFileName(job.Map.Tables[0].File) }, trainedCount);
        }
        catch (LamellaException tooFew) when (tooFew.Code == ErrorCodes.CohortEmpty && trainedCount > 0)
        {
            throw new LamellaException(tooFew.Code, $"{tooFew.Fault} {AdjustmentFit.DescribeLeftOut(trainedCount)}", tooFew.Remedy);
        }
    }
}
