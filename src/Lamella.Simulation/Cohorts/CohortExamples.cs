namespace Lamella.Simulation;

/// <summary>A cohort's patients, read as a validation of a model's passport reads them.</summary>
internal sealed class CohortExamples
{
    private readonly bool hasRepeatedIds;

    /// <param name="model">The folder of the passport, or of its results.</param>
    /// <param name="hospitals">The data of each hospital in the cohort.</param>
    /// <exception cref="LamellaException">The passport or the data are invalid.</exception>
    public CohortExamples(string model, SiteId name, IReadOnlyDictionary<SiteId, SiteSource> hospitals)
    {
        Model = TrainedModel.Open(model);
        var start = new StartSpec(Model: "", Scaling: Model.Totals is null ? null : "");
        Protocol = EvaluationProtocol.Create(Model.Protocol, name.Value, [name.Value], start);
        Hospitals = hospitals.ToImmutableSortedDictionary(own => own.Key, own => Load(own.Value));

        var ids = Hospitals.Values.SelectMany(own => own.Test).CountBy(patient => patient.PatientId);
        hasRepeatedIds = ids.Any(id => id.Value > 1);
        Patients = [.. Hospitals.SelectMany(own => own.Value.Test, (own, one) => one with { PatientId = NameOf(own.Key, one.PatientId) })];
    }

    public TrainedModel Model { get; }

    /// <summary>Gets the protocol of the validation.</summary>
    public StudyProtocol Protocol { get; }

    public ImmutableSortedDictionary<SiteId, StudySite> Hospitals { get; }

    /// <summary>Gets the patients of all hospitals, each under her name in the cohort.</summary>
    public List<Example> Patients { get; }

    /// <summary>Gets the comparison of their slides with the study's.</summary>
    public SlideCautions Slides => field ??= new SlideCautions(Model, Patients);

    /// <summary>Reverses <see cref="NameOf"/>.</summary>
    public static string IdOf(SiteId hospital, string name) =>
        name.StartsWith($"{hospital}/", StringComparison.Ordinal) ? name[(hospital.Value.Length + 1)..] : name;

    /// <summary>Names a patient in the cohort. Where hospitals number their own patients, her id does not suffice.</summary>
    public string NameOf(SiteId hospital, string id) => hasRepeatedIds ? $"{hospital}/{id}" : id;

    public int CountUnlike() => Patients.Count(patient => TrainedModel.IsUnlike(Model.Protocol, Slides.Judge(patient)) is true);

    /// <summary>Measures the task's first metric; null if it is undefined.</summary>
    public Estimate? Measure()
    {
        var scores = Model.Predict(Patients, CancellationToken.None);
        var name = Protocol.Sites[0].Id;
        var rows = Patients.Select((patient, i) => ArmContext.Row(Protocol, name, PredictionTable.Test, patient, [.. scores[i].Scores]));
        return PatientMetric.Measure(Protocol.Task, PredictionTable.Score([.. rows]));
    }

    private StudySite Load(SiteSource source)
    {
        var data = new SiteDataLoader(Protocol, Protocol.Sites[0], source).Load(Model.Seed);
        return new StudySite(data.Cohort!, data, data.WithTotals(Model.Totals));
    }
}
