namespace Lamella.Worker;

/// <summary>
/// Handles the models of one seed as one array of weights: the model of all training patients, then that of each fold of a
/// <see cref="CrossValidation"/>. A model that is the mean of its folds lacks the first; without folds, the array is just the model.
/// A private fit has its last state there, which begins with the model.
/// </summary>
internal static class FoldModels
{
    /// <summary>Fits the models.</summary>
    /// <param name="fit">Fits the model that leaves out a fold; null: none.</param>
    public static float[] Fit(StudyProtocol protocol, Func<int?, float[]> fit) =>
        [.. FoldFits.AveragesFolds(protocol) ? []
            : fit(null), .. Enumerable.Range(0, FoldFits.FoldsOf(protocol)).SelectMany(fold => fit(fold))];

    /// <summary>Gets the patients on whom the model of a fold is trained.</summary>
    public static IReadOnlyList<Example> Without(IReadOnlyList<Example> patients, int? fold) =>
        fold is null ? patients : [.. patients.Where(p => p.Fold != fold)];

    /// <summary>Gets the patients on whom the network of a fold is trained, and those who decide when it stops.</summary>
    internal static SiteExamples Divide(IReadOnlyList<Example> patients, int? fold) => new(
        [.. patients.Where(p => p.Fold != fold && p.ValidatedFold != fold)], [.. patients.Where(p => p.ValidatedFold == fold)]);

    /// <summary>Gets the head that leaves out a fold; with null, the finished model.</summary>
    public static float[] Select(StudyProtocol protocol, float[] models, int? fold)
    {
        if (protocol.Plan.Methods[0] is PrivateTraining method)
            return models[..method.Shape.Manifest.TotalCount];
        if (FoldFits.AveragesFolds(protocol))
            return fold is null ? models : models.Chunk(protocol.Plan.Methods[0].Shape.Manifest.TotalCount).ElementAt(fold.Value);

        // A hospital that only tests may have nothing but the finished model.
        var size = protocol.Plan.Methods[0].Shape.Manifest.TotalCount;
        return FoldFits.FoldsOf(protocol) == 0 ? models : [.. models.AsSpan((fold + 1 ?? 0) * size, size)];
    }

    /// <summary>Reads the models of a seed from the fits of a finished run.</summary>
    public static float[] Read(StudyProtocol protocol, RunId run, Stream fits)
    {
        var plan = protocol.Plan[run.Strategy].Layout.Fits!;
        var all = plan.Read(fits).Weights;
        if (plan is PrivateFit)
            return all;
        return Fit(protocol, fold =>
            [.. all.AsSpan((fold is null ? 0 : FoldFits.IndexOf(protocol, run.Seed, fold.Value)) * plan.Size, plan.Size)]);
    }

    /// <summary>Scores each patient [n, outputs] with a private fit. One who trains loses her own term, unless she ties.</summary>
    internal static float[] Score(PrivateTraining method, float[] state, IEnumerable<FitPatient> patients)
    {
        var published = Vectors.Widen(state);

        // A network tests no training patient, so all get the released model's scores.
        var marked = method.IsNetwork
            ? patients.Select(patient => patient with { IsHeldOut = true })
            : TiedPatients.Mark(method, published, [.. patients]);
        var outputs = marked.SelectMany(method.Schedule.Model.OpenOutputs(published));
        return OutputScores.Of(method.Model.Task, [.. outputs.Select(output => (float)output)]);
    }

    /// <summary>Scores each patient [n, outputs] with the model that was not trained on the patient's fold.</summary>
    public static float[] Score(StudyProtocol protocol, LocalTrainer trainer, float[] models, IReadOnlyList<Example> patients,
        CancellationToken cancellation)
    {
        if (protocol.Plan.Methods[0] is PrivateTraining method)
            return Score(method, models, FitPatients.Read(method, patients));

        // In a batch, the last bits of a score depend on the other patients, and hostile weights could magnify them.
        if (protocol.ExternalPrivacy is not null && patients is [{ Fold: null }, _, ..])
            return [.. patients.SelectMany(patient => Score(protocol, trainer, models, [patient], cancellation))];
        if (FoldFits.AveragesFolds(protocol))
            return OutputScores.Of(protocol.Task, trainer.Predict(models, patients, cancellation));
        var width = protocol.Task.Outputs;
        var outputs = new float[patients.Count * width];
        foreach (var fold in patients.Index().GroupBy(p => p.Item.Fold))
        {
            var own = trainer.Predict(Select(protocol, models, fold.Key), [.. fold.Select(p => p.Item)], cancellation);
            foreach (var (place, (patient, _)) in fold.Index())
                own.AsSpan(place * width, width).CopyTo(outputs.AsSpan(patient * width));
        }

        return OutputScores.Of(protocol.Task, outputs);
    }
}
