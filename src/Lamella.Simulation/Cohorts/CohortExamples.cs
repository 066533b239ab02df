namespace Lamella.Simulation;

/// <summary>A cohort's patients, read as a validation of a model's passport reads them.</summary>
internal sealed class CohortExamples
{
    /// <param name="model">The folder of the passport, or of its results.</param>
    /// <exception cref="LamellaException">The passport or the data are invalid.</exception>
    public CohortExamples(string model, SiteId name, SiteSource source)
    {
        Model = TrainedModel.Open(model);
        var start = new StartSpec(Model: "", Scaling: Model.Totals is null ? null : "");
        Protocol = EvaluationProtocol.Create(Model.Protocol, Model.Protocol.Strategies[0].Name, name.Value, [name.Value], start);
        var data = new SiteDataLoader(Protocol, Protocol.Sites[0], source).Load(Model.Seed);
        Site = new StudySite(data.Cohort!, data, data.WithTotals(Model.Totals));
    }

    public TrainedModel Model { get; }

    /// <summary>Gets the protocol of the validation.</summary>
    public StudyProtocol Protocol { get; }

    public StudySite Site { get; }

    /// <summary>Gets the comparison of their slides with the study's.</summary>
    public SlideCautions Slides => field ??= new SlideCautions(Model, [.. Site.Test]);

    public int CountUnlike() => Site.Test.Count(patient => TrainedModel.IsUnlike(Model.Protocol, Slides.Judge(patient)) is true);

    /// <summary>Measures the task's first metric; null if it is undefined.</summary>
    public Estimate? Measure()
    {
        var patients = Site.Test.ToList();
        var scores = Model.Predict(patients, CancellationToken.None);
        var name = Protocol.Sites[0].Id;
        var rows = patients.Select((patient, i) => ArmContext.Row(Protocol, name, PredictionTable.Test, patient, [.. scores[i].Scores]));
        return PatientMetric.Measure(Protocol.Task, PredictionTable.Score([.. rows]));
    }
}
