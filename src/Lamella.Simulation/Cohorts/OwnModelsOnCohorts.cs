namespace Lamella.Simulation;

/// <summary>Tests the hospitals' own models on the <see cref="AddedCohorts"/>, and compares the primary model with them.</summary>
/// <param name="study">The protocol with all models.</param>
internal sealed class OwnModelsOnCohorts(string results, StudyProtocol study, StudyProtocol model)
{
    private readonly string place = Path.Combine(results, SimulatedReports.PlaceOf(study, model));
    private readonly string name = model.Strategies[0].Name;

    private IEnumerable<string> Arms =>
        OwnModelRules.HasOwnModels(model) && study.HasExactTable(name) ? model.MainSites.Select(ArmNames.Local) : [];

    /// <summary>Saves their predictions in a cohort's folder.</summary>
    public void Test(CohortExamples cohort, string folder, CancellationToken cancellation)
    {
        var seed = cohort.Model.Seed;
        foreach (var arm in Arms.Where(arm => File.Exists(ResultsModels.FileOf(place, arm, strategy: null, seed))))
        {
            // A passport's scale has noise, so the patients get that of the training.
            var totals = ResultsModels.ReadTotals(place, model);
            var patients = cohort.Hospitals.SelectMany(own => own.Value.Data.WithTotals(totals).Test,
                (own, patient) => patient with { PatientId = cohort.NameOf(own.Key, patient.PatientId) }).ToList();
            var weights = ModelFile.Read(UpdateLayout.ShapeOf(model), ResultsModels.FileOf(place, arm, strategy: null, seed));
            var rows = patients.Zip((cohort.Model with { Weights = weights }).Predict(patients, cancellation), (patient, result) =>
                ArmContext.Row(cohort.Protocol, cohort.Protocol.Sites[0].Id, PredictionTable.Test, patient, [.. result.Scores]));
            PredictionsCsv.Write(folder, new PredictionTable(arm, Strategy: null, seed, [.. rows]), model.Task);
        }
    }

    /// <summary>Adds nothing unless every cohort has tested them.</summary>
    /// <param name="showsEach">Whether each cohort is large enough for figures of its own.</param>
    public ModelFigures AddTo(ModelFigures figures, bool showsEach)
    {
        var own = Arms.Select(arm => Read(arm, strategy: null)).OfType<PredictionTable>().ToList();
        if (own.Count == 0)
            return figures;

        List<PredictionTable> tables = [Read(ArmNames.Federated, name)!, .. own];
        var comparer = new OwnModelComparer(model, tables);
        var shown = tables.Where(table => table.ArmId.Site is not { } home || comparer.Hospitals.Contains(home));
        var cohorts = showsEach ? model.AddedCohorts.Except(model.MainSites) : [];
        return figures with
        {
            Elsewhere = comparer.CompareElsewhere(),
            Arms = [.. figures.Arms, .. shown.SelectMany(_ => cohorts, Measure)],
        };
    }

    private ArmFigure Measure(PredictionTable table, SiteId cohort)
    {
        var patients = PredictionTable.Score(table.TestRows(ScopeNames.Site(cohort)));
        var figure = PatientMetric.Measure(model.Task, patients) is { } measured ? MeanInterval.OfMetric(measured) : null;
        return new ArmFigure(table.ArmId, PatientScope.At(cohort))
        {
            Value = figure?.Mean,
            Low = figure?.Low,
            High = figure?.High,
            Seeds = 1,
            Patients = patients.Count,
        };
    }

    /// <summary>Reads an arm's predictions for the study's patients and for all cohorts; null if any are missing.</summary>
    private PredictionTable? Read(string arm, string? strategy)
    {
        var seed = model.Seeds.Min();
        var folders = model.AddedCohorts.Select(cohort => CohortPredictions.FolderOf(results, cohort));
        var files = folders.Append(Path.Combine(place, PredictionsCsv.FolderName))
            .Select(folder => Path.Combine(folder, PredictionsCsv.FileName(arm, strategy, seed))).ToList();
        if (!files.TrueForAll(File.Exists))
            return null;
        return new PredictionTable(arm, strategy, seed, [.. files.SelectMany(file => PredictionsCsv.Read(file).Rows)]).WithoutFolds();
    }
}
