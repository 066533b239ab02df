namespace Lamella.Simulation;

/// <summary>
/// The regression on the slides alone, which a local study fits beside its models on slides and clinical data. It is no model of the
/// protocol: it never becomes primary, and hospitals release no sums for it.
/// </summary>
/// <param name="folder">The study's results.</param>
internal sealed class SlidesAlone(OutputFolder folder)
{
    public const string Name = "slides-alone";

    /// <summary>Saves its predictions for a cohort, if it reads the same inputs as a model that has been tested there.</summary>
    /// <param name="study">The protocol with all models.</param>
    /// <param name="place">The cohort's folder.</param>
    public static void Test(string results, StudyProtocol study, StudyProtocol model, CohortExamples cohort, string place,
        CancellationToken cancellation)
    {
        var seed = cohort.Model.Seed;
        if (JsonFile.Read<float[]>(WeightsOf(results, model, seed)) is not { } weights)
            return;

        // A passport's scale has noise, so the patients get that of the training.
        var totals = ResultsModels.ReadTotals(Path.Combine(results, SimulatedReports.PlaceOf(study, model)), model);
        var rows = cohort.Hospitals.SelectMany(own =>
            Predict(model, weights, own.Key, PredictionTable.Test, own.Value.Data.WithTotals(totals).Test, cancellation));
        PredictionsCsv.Write(place, new PredictionTable(Name, Strategy: null, seed, [.. rows]), model.Task);
    }

    /// <summary>Gets a regression on the mean of a network's tiles, with its other inputs.</summary>
    private static StudyProtocol ToRegression(StudyProtocol network) => network with
    {
        Inputs = network.Inputs with { Bags = network.Inputs.Bags! with { Pool = [TileStatistic.Mean] }, Fusion = Fusion.Early },
        Model = HeadPresets.Create("linear"),
        Strategies = [new LbfgsSpec { Name = Name }],
    };

    /// <summary>Fits it in the study's folds under the first seed, and saves its predictions. Does nothing if it is not wanted.</summary>
    public void Fit(List<SimulatedModel> models, CancellationToken cancellation)
    {
        var fused = models.FindAll(model => model.Protocol.Inputs.HasSlidesAndClinical);
        if (fused.Count == 0)
            return;

        var regression = fused.Find(model => model.Protocol.Plan.HasRegression) ?? fused[0].With(ToRegression(fused[0].Protocol));
        var (seed, data) = regression.First;
        if (File.Exists(PathOf(seed)))
            return;

        var model = regression.Protocol;
        var training = data.Training.Select(site => new SiteExamples(TestScores.WithoutClinicalValues(site.Train), []));

        // A column that is 0 for everybody gets the weight 0, so the fit reads nothing but the slides.
        var fit = new CentralTraining(model, UpdateLayout.ShapeOf(model), ArmNames.Pooled, seed, [.. training]);
        var weights = fit.FitRegression(cancellation)!.Value.Weights;
        var place = Directory.CreateDirectory(folder.PathOf(Name)).FullName;
        JsonFile.Replace(WeightsOf(folder.FullName, model, seed), weights);

        var tested = data.Sites.SelectMany(ListTested);
        var rows = tested.SelectMany(own => Predict(model, weights, own.Site, own.Split, own.Members, cancellation));
        PredictionsCsv.Write(place, new PredictionTable(Name, Strategy: null, seed, [.. rows]), model.Task);
    }

    /// <summary>Measures it on each group of a local study; empty if the folder does not have it.</summary>
    public ImmutableArray<ArmFigure> Measure(StudyProtocol model, ulong seed)
    {
        if (!model.Inputs.HasSlidesAndClinical || !File.Exists(PathOf(seed)))
            return [];

        var figures = new List<ArmFigure>();
        PatientGroup? FindGroup(PredictionRow row) =>
            row.Split == PredictionTable.OutOfFold ? null : model.Plan.Recipe.FindHeldOut(model.Sites.First(site => site.Id == row.Site));
        var ofStudy = PredictionsCsv.Read(PathOf(seed)).WithoutFolds().Rows.GroupBy(row => FindGroup(row) ?? PatientGroup.Development);
        var groups = ofStudy.ToDictionary(rows => rows.Key, rows => rows.ToList());
        if (ReadCohorts(seed) is [_, ..] ofCohorts)
            groups.TryAdd(PatientGroup.External, ofCohorts);

        foreach (var (group, rows) in groups)
        {
            if (PatientMetric.Measure(model.Task, PredictionTable.Score([.. rows])) is not { } measured)
                continue;

            var interval = (measured with { VarianceFactor = Estimate.GetVarianceFactor(model, group) }).GetMetricInterval();
            figures.Add(new ArmFigure(new ArmId(ArmKind.SlidesAlone), PatientScope.Of(group))
            {
                Value = measured.Value,
                Low = interval.Low,
                High = interval.High,
                Seeds = 1,
                Patients = rows.Count,
                Hospitals = rows.DistinctBy(row => row.Site).Count(),
            });
        }

        return [.. figures];
    }

    private static List<PredictionRow> Predict(StudyProtocol model, float[] weights, SiteId site, string split,
        IReadOnlyList<Example> patients, CancellationToken cancellation)
    {
        if (patients.Count == 0)
            return [];

        using var trainer = new LocalTrainer(UpdateLayout.ShapeOf(model), model.Task, model.Training);
        var scores = FoldModels.Score(model, trainer, weights, TestScores.WithoutClinicalValues(patients), cancellation);
        return [.. patients.Zip(scores.Chunk(model.Task.Outputs), (patient, own) => ArmContext.Row(model, site, split, patient, own))];
    }

    /// <summary>Gets the file of its weights. They are named after the model whose inputs they fit.</summary>
    private static string WeightsOf(string results, StudyProtocol model, ulong seed) =>
        Path.Combine(results, Name, $"weights-{model.Strategies[0].Name}-seed{seed}.json");

    private static IEnumerable<(SiteId Site, string Split, IReadOnlyList<Example> Members)> ListTested(StudySite site)
    {
        yield return (site.Site.Id, site.Site.Role == SiteRole.Train ? PredictionTable.OutOfFold : PredictionTable.Test, site.Test);
        yield return (site.Site.Id, PredictionTable.Test, site.Patients.HeldOut);
    }

    /// <returns>Empty unless every cohort has tested it.</returns>
    private List<PredictionRow> ReadCohorts(ulong seed)
    {
        var places = CohortPredictions.List(folder.FullName).Select(name => CohortPredictions.FolderOf(folder.FullName, name));
        var files = places.Select(place => Path.Combine(place, Path.GetFileName(PathOf(seed)))).ToList();
        return files.TrueForAll(File.Exists) ? [.. files.SelectMany(file => PredictionsCsv.Read(file).Rows)] : [];
    }

    private string PathOf(ulong seed) => Path.Combine(folder.FullName, Name, PredictionsCsv.FileName(Name, strategy: null, seed));
}
