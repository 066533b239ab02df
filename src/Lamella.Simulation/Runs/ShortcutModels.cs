namespace Lamella.Simulation;

/// <summary>
/// Fits what a study should beat: regressions on the hospital, on the number of tiles, and on the clinical variables alone. Also tries how
/// well the model's inputs tell the hospital, since a model that recognises it can predict an outcome that differs between hospitals.
/// </summary>
internal sealed class ShortcutModels(StudyProtocol protocol, IReadOnlyDictionary<ulong, StudyData> data)
{
    private const double Ridge = 1;

    /// <summary>Summarises each of them over the seeds.</summary>
    public ImmutableArray<ArmFigure> Summarise()
    {
        var hospitals = data.Values.First().Training.Select(s => s.Site.Id).ToList();

        // A private regression has no folds in which other models could be tested.
        if (hospitals.Count == 0 || protocol.Split is CrossValidation { Folds: 1 })
            return [];
        var tables = new List<PredictionTable>();
        foreach (var (seed, sites) in data)
        {
            if (hospitals.Count > 1)
                tables.Add(Fit(ShortcutNames.Hospital, seed, sites, (site, _) => [.. hospitals.Select(h => h == site ? 1f : 0f)]));
            if (protocol.Inputs.Bags is { Kind: BagKind.Tiles })
                tables.Add(Fit(ShortcutNames.TileCount, seed, sites, (_, e) => [MathF.Log(((PatientBag)e.Bag!).Tiles.Count)]));
            if (protocol.Inputs.Bags is not null && !protocol.Inputs.Clinical.IsEmpty)
                tables.Add(Fit(ShortcutNames.Clinical, seed, sites, (_, e) => e.Covariates.ToArray()));
        }

        var summaries = new ArmComparer(protocol, [.. tables]).MeasureOverall();

        // Every fold needs some patients of a hospital to know it by.
        if (protocol.Split is CrossValidation)
            hospitals = [.. data.Values.First().Training.Where(s => s.Train.Count >= Math.Max(2, protocol.Reporting.MinimumCell))
                .Select(s => s.Site.Id)];
        if (hospitals.Count < 2)
            return summaries;
        var task = new MulticlassTask("hospital", [.. hospitals.Select(h => h.Value)]);
        var signatures = data.Select(d => d.Value.PredictByFold(fold => HospitalSignature.Predict(d.Key, fold, hospitals)));
        return [.. summaries, .. new ArmComparer(protocol with { Task = task }, [.. signatures]).MeasureOverall()];
    }

    /// <summary>Fits a regression on a few columns, scaled over all training patients, and scores the test patients.</summary>
    private PredictionTable Fit(string name, ulong seed, StudyData sites, Func<SiteId, Example, float[]> columnsOf) =>
        sites.PredictByFold(fold => FitOnce(name, seed, fold, columnsOf));

    private PredictionTable FitOnce(string name, ulong seed, StudyData sites, Func<SiteId, Example, float[]> columnsOf)
    {
        var rows = sites.Training.SelectMany(s => s.Train.Select(e => (Example: e, Columns: columnsOf(s.Site.Id, e)))).ToList();
        var width = rows[0].Columns.Length;
        var mean = Enumerable.Range(0, width).Select(c => rows.Average(r => (double)r.Columns[c])).ToArray();
        var deviation = Enumerable.Range(0, width).Select(c => Math.Sqrt(rows.Average(r => Math.Pow(r.Columns[c] - mean[c], 2)))).ToArray();
        Example Scaled(Example example, float[] columns) => new(example.PatientId,
            columns.Select((x, c) => deviation[c] > 0 ? (float)((x - mean[c]) / deviation[c]) : 0).ToArray(), null, example.Outcome);

        var regression = protocol with
        {
            Inputs = new InputSpec { Clinical = [name] },
            Model = HeadPresets.Create("linear"),
        };
        var shape = ModelShape.Create(regression.Model, regression.Inputs, protocol.Task, width);
        var (weights, _, _) = RegressionFit.Run(regression, new LbfgsSpec { Name = name, Ridge = Ridge }, shape,
            [[.. rows.Select(r => Scaled(r.Example, r.Columns))]], seed, default);
        using var trainer = new LocalTrainer(shape, protocol.Task, protocol.Training);
        var predicted = new List<PredictionRow>();
        foreach (var site in sites.Sites.Where(s => s.Test.Count > 0))
        {
            List<Example> patients = [.. site.Test.Select(e => Scaled(e, columnsOf(site.Site.Id, e)))];
            var scores = OutputScores.Of(protocol.Task, trainer.Predict(weights, patients)).Chunk(protocol.Task.Outputs);

            // Patients with equal inputs must tie. On some processors, a score's last bit depends on its place in the batch.
            var firstScores = new Dictionary<string, float[]>();
            foreach (var (patient, own) in patients.Zip(scores))
            {
                var inputs = string.Join(' ', patient.Covariates.ToArray());
                firstScores.TryAdd(inputs, own);
                predicted.Add(ArmContext.Row(protocol, site.Site.Id, PredictionTable.Test, patient, firstScores[inputs]));
            }
        }

        return new PredictionTable(name, null, seed, [.. predicted]);
    }
}
