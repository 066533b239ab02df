namespace Lamella.Simulation;

/// <summary>
/// The cohorts that have tested a simulation's finished models on the same computer. Together they are the external group of its report.
/// They change neither its protocol, nor a model, nor a passport.
/// </summary>
/// <param name="results">The simulation's folder.</param>
/// <param name="study">Its protocol, with all models.</param>
internal sealed class AddedCohorts(string results, StudyProtocol study)
{
    /// <summary>Name of a cohort's file with the signatures of its bags.</summary>
    private const string SlidesName = "slides.txt";

    private const string WarningsName = "warnings.json";

    private ImmutableArray<SiteId> Names => CohortPredictions.List(results);

    /// <summary>Gets whether the report has room for them as a group. One with external hospitals only states their figures.</summary>
    private bool AreGroup => !study.IsPrivate && study.TestsEveryPatient && !study.Plan.Groups.HeldOut.Contains(PatientGroup.External);

    /// <summary>Tests every model on a cohort, and stores the results in place of those with the same name.</summary>
    /// <param name="hospitals">The data of the cohort's hospitals, with the patients to leave out.</param>
    /// <param name="warnings">What the report of its own validation says about its data.</param>
    /// <returns>Another cohort that has some of its slides; null for none. Nothing is then stored, so that nobody counts twice.</returns>
    /// <exception cref="LamellaException">The data are invalid, or a model has no passport.</exception>
    public SiteId? Test(SiteId name, IReadOnlyDictionary<SiteId, SiteSource> hospitals, List<string> warnings,
        CancellationToken cancellation)
    {
        var place = CohortPredictions.FolderOf(results, name);
        var unfinished = place + DurableFile.TemporaryExtension;
        DurableFile.Delete(unfinished);
        DurableFile.CreateFolder(unfinished);
        var shared = hospitals.ToDictionary(own => own.Key, own => own.Value.Shared());
        var cohorts = study.EachModel().SelectMany(model => Test(model, name, shared, unfinished, cancellation)).ToList();
        var slides = cohorts.SelectMany(cohort => cohort.UsedSlides).DistinctBy(slide => slide.BagFile);
        var signatures = slides.Select(slide => slide.ReadSignature().Hash).OfType<string>().ToHashSet();
        DurableFile.ReplaceText(Path.Combine(unfinished, SlidesName), string.Join('\n', signatures.Order(StringComparer.Ordinal)));
        JsonFile.Replace(Path.Combine(unfinished, WarningsName), new Doubted(warnings), JsonSerializerOptions.Web);

        DurableFile.Delete(place);
        foreach (var other in Names)
        {
            if (!signatures.Overlaps(File.ReadLines(Path.Combine(CohortPredictions.FolderOf(results, other), SlidesName))))
                continue;

            DurableFile.Delete(unfinished);
            return other;
        }

        DurableFile.PlaceFolder(unfinished, place);
        return null;
    }

    /// <summary>Gets a protocol whose report has the cohorts as its external group.</summary>
    public StudyProtocol Extend(StudyProtocol protocol) => AreGroup ? protocol with { AddedCohorts = Names } : protocol;

    /// <summary>Gives a model's report the cohorts' figures and patients.</summary>
    public ReportModel AddTo(ReportModel model)
    {
        if (Names.IsEmpty)
            return model;

        ImmutableArray<TestedCohort> tested = [.. Names.Select(name => Measure(name, model.Protocol))];
        var course = model.Course with { Cohorts = tested, Doubts = [.. model.Course.Doubts, .. Names.SelectMany(ListWarnings)] };
        if (!AreGroup || model.Tally is null)
            return model with { Course = course };

        var protocol = Extend(model.Protocol);
        var parts = Names.SelectMany(name => Divide(name, model.Name)).ToList();
        var members = parts.Select(part => new TalliedHospital(part.Name, part.Predictions.Count));
        var hasSmallHospital = parts.Exists(part => IsSmall(part.Predictions));
        return model with
        {
            Course = course,
            Figures = new OwnModelsOnCohorts(results, study, protocol).AddTo(model.Figures, showsEach: !hasSmallHospital),
            Protocol = protocol,
            DeclaredProtocol = Extend(model.DeclaredProtocol!),
            Tally = model.Tally.AddCohorts([.. members], TalliedPatients.Pool(parts.ConvertAll(part => part.Describe()))),
            HasSmallCohortHospital = hasSmallHospital,
        };
    }

    /// <summary>Lists a model's predictions for the cohorts that have the rival column, each with its hospital and her value.</summary>
    public List<(PredictionRow Row, double? Value)> ListRivalValues(string model)
    {
        var tested = new List<(PredictionRow, double?)>();
        foreach (var name in AreGroup ? Names : [])
        {
            if (JsonFile.Read<RivalColumn>(RivalColumn.FileOf(results, name)) is not { } column)
                continue;

            foreach (var part in Divide(name, model))
                tested.AddRange(part.Predictions.Select(row => (row with { Site = part.Name }, FindValue(column, part.Name, row.Id))));
        }

        return tested;

        static double? FindValue(RivalColumn column, SiteId hospital, string name) =>
            column.Find(hospital, name) ?? column.Find(hospital, CohortExamples.IdOf(hospital, name));
    }

    private static string ValuesName(string model) => $"values-{model}.json";

    private static List<PredictionRow> Predict(CohortExamples tested, StudySite hospital, CancellationToken cancellation)
    {
        var test = tested.Protocol;
        var patients = hospital.Test.OrderBy(patient => patient.PatientId, StringComparer.Ordinal).ToList();
        var scores = tested.Model.Predict(patients, cancellation);
        var ofSlides = test.Inputs.Bags is null ? null : tested.Model.Predict(TestScores.WithoutClinicalValues(patients), cancellation);
        var name = test.Sites[0].Id;
        var rows = patients.Select((patient, i) => ArmContext.Row(test, name, PredictionTable.Test, patient, [.. scores[i].Scores]));
        return [.. rows.Select((row, i) => row with { SlideScores = ofSlides?[i].Scores ?? [] })];
    }

    private IEnumerable<Cohort> Test(StudyProtocol model, SiteId name, Dictionary<SiteId, SiteSource> sources, string folder,
        CancellationToken cancellation)
    {
        var strategy = model.Strategies[0].Name;
        var tested = new CohortExamples(Path.Combine(results, SimulatedReports.PlaceOf(study, model)), name, sources);
        var table = new PredictionTable(ArmNames.Federated, strategy, tested.Model.Seed, []);
        var rows = new List<PredictionRow>();
        var hospitals = new List<string>();
        var described = new List<TalliedPatients>();
        foreach (var (id, hospital) in tested.Hospitals)
        {
            var own = Predict(tested, hospital, cancellation);
            rows.AddRange(own.Select(row => row with { Id = tested.NameOf(id, row.Id) }));
            hospitals.AddRange(own.Select(_ => id.Value));
            described.Add(LocalStudy.Describe(tested.Protocol, hospital, table with { Rows = [.. own] }, clinical: null, isTestSet: false));
        }

        PredictionsCsv.Write(folder, table with { Rows = [.. rows] }, model.Task);
        if (AreGroup)
            new OwnModelsOnCohorts(results, study, model).Test(tested, folder, cancellation);
        SlidesAlone.Test(results, study, model, tested, folder, cancellation);
        var values = CohortValues.Of(TalliedPatients.Pool(described)) with { Hospitals = sources.Count > 1 ? hospitals : null };
        JsonFile.Replace(Path.Combine(folder, ValuesName(strategy)), values, CohortValues.Format);
        return tested.Hospitals.Values.Select(hospital => hospital.Cohort);
    }

    private TestedCohort Measure(SiteId name, StudyProtocol model)
    {
        var rows = CohortPredictions.Read(results, name, model.Strategies[0].Name);
        var figure = PatientMetric.Measure(model.Task, PredictionTable.Score(rows));
        return new TestedCohort(name, rows.Length, figure is null ? null : MeanInterval.OfMetric(figure)) { IsSmall = IsSmall(rows) };
    }

    /// <summary>The interval of a figure gives its numbers of patients away.</summary>
    private bool IsSmall(IReadOnlyList<PredictionRow> rows)
    {
        var cell = study.Reporting.MinimumCell;
        if (rows.Count < 2 * cell)
            return true;
        if (study.Task is RegressionTask)
            return false;

        var outcomes = Enumerable.Range(0, Math.Max(2, study.Task.Outputs));
        return outcomes.Any(outcome => rows.Count(row => row.Outcome == outcome) < cell);
    }

    private IEnumerable<string> ListWarnings(SiteId name)
    {
        var file = Path.Combine(CohortPredictions.FolderOf(results, name), WarningsName);
        var warnings = JsonFile.Read<Doubted>(file, JsonSerializerOptions.Web)?.Warnings ?? [];
        return warnings.Select(warning => CohortText.Introduce(name) + warning);
    }

    private IEnumerable<CohortPart> Divide(SiteId name, string model)
    {
        var file = Path.Combine(CohortPredictions.FolderOf(results, name), ValuesName(model));
        var values = JsonFile.Read<CohortValues>(file, CohortValues.Format)!;
        var rows = CohortPredictions.Read(results, name, model);
        var clinical = study.ClinicalBaselineOf(model) is { } baseline ? CohortPredictions.Read(results, name, baseline) : [];
        return values.Divide(name, rows, clinical);
    }

    private sealed record Doubted(List<string> Warnings);
}
