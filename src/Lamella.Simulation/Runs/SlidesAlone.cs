namespace Lamella.Simulation;

/// <summary>
/// The regression on the slides alone, which a local study fits beside its models on slides and clinical data. It is no model of the
/// protocol: it never becomes primary, and hospitals release no sums for it.
/// </summary>
/// <param name="folder">The study's results.</param>
internal sealed class SlidesAlone(OutputFolder folder)
{
    public const string Name = "slides-alone";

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

        var table = new PredictionTable(Name, Strategy: null, seed, [.. Predict(regression.Protocol, seed, data, cancellation)]);
        PredictionsCsv.Write(Directory.CreateDirectory(folder.PathOf(Name)).FullName, table, regression.Protocol.Task);
    }

    /// <summary>Measures it on each group of a local study; empty if the folder does not have it.</summary>
    public ImmutableArray<ArmFigure> Measure(StudyProtocol model, ulong seed)
    {
        if (!model.Inputs.HasSlidesAndClinical || !File.Exists(PathOf(seed)))
            return [];

        var figures = new List<ArmFigure>();
        PatientGroup? FindGroup(PredictionRow row) =>
            row.Split == PredictionTable.OutOfFold ? null : model.Plan.Recipe.FindHeldOut(model.Sites.First(site => site.Id == row.Site));
        foreach (var rows in PredictionsCsv.Read(PathOf(seed)).WithoutFolds().Rows.GroupBy(FindGroup))
        {
            var group = rows.Key ?? PatientGroup.Development;
            if (PatientMetric.Measure(model.Task, PredictionTable.Score([.. rows])) is not { } measured)
                continue;

            var interval = (measured with { VarianceFactor = TalliedFigures.GetVarianceFactor(model, group) }).GetMetricInterval();
            figures.Add(new ArmFigure(new ArmId(ArmKind.SlidesAlone), PatientScope.Of(group))
            {
                Value = measured.Value,
                Low = interval.Low,
                High = interval.High,
                Seeds = 1,
                Patients = rows.Count(),
                Hospitals = rows.DistinctBy(row => row.Site).Count(),
            });
        }

        return [.. figures];
    }

    /// <summary>A column that is 0 for everybody gets the weight 0, so the fit reads nothing but the slides.</summary>
    private static IEnumerable<PredictionRow> Predict(StudyProtocol model, ulong seed, StudyData data, CancellationToken cancellation)
    {
        var shape = UpdateLayout.ShapeOf(model);
        var training = data.Training.Select(site => new SiteExamples(TestScores.WithoutClinicalValues(site.Train), []));
        var fit = new CentralTraining(model, shape, ArmNames.Pooled, seed, [.. training]);
        var weights = fit.FitRegression(cancellation)!.Value.Weights;

        using var trainer = new LocalTrainer(shape, model.Task, model.Training);
        foreach (var (site, split, members) in data.Sites.SelectMany(ListTested).Where(tested => tested.Members.Count > 0))
        {
            var scores = FoldModels.Score(model, trainer, weights, TestScores.WithoutClinicalValues(members), cancellation);
            foreach (var (patient, own) in members.Zip(scores.Chunk(model.Task.Outputs)))
                yield return ArmContext.Row(model, site, split, patient, own);
        }
    }

    private static IEnumerable<(SiteId Site, string Split, IReadOnlyList<Example> Members)> ListTested(StudySite site)
    {
        yield return (site.Site.Id, site.Site.Role == SiteRole.Train ? PredictionTable.OutOfFold : PredictionTable.Test, site.Test);
        yield return (site.Site.Id, PredictionTable.Test, site.Patients.HeldOut);
    }

    private string PathOf(ulong seed) => Path.Combine(folder.FullName, Name, PredictionsCsv.FileName(Name, strategy: null, seed));
}
