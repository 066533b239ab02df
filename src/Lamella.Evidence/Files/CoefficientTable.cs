namespace Lamella.Evidence;

/// <summary>
/// Writes the coefficients of a regression on clinical predictors, with the scale of each number: all that is needed to calculate a
/// prediction by hand.
/// </summary>
internal static class CoefficientTable
{
    /// <summary>Name of the table in the output folder.</summary>
    public const string FileName = "coefficients.csv";

    private const string Intercept = "(intercept)";

    /// <summary>Writes the table of the main federated model, one column for each seed; nothing for other models.</summary>
    public static void Write(string folder, ReportModel model)
    {
        if (Read(folder, model) is not [_, ..] columns)
            return;

        // The intercept of a Cox regression has no effect.
        var predictors = CovariateLayout.Columns(model.Protocol);
        if (model.Protocol.Task is not SurvivalTask)
            predictors = predictors.Add(Intercept);
        StudyTables.Write(Path.Combine(folder, FileName), ["predictor", "mean", "sd", .. columns.Select(c => $"seed {c.Seed}")],
            predictors.Select((name, i) => (object?[])[
                name, ScaleOf(model, name)?.Mean, ScaleOf(model, name)?.Deviation, .. columns.Select(c => (object)c.Weights[i])]));
    }

    /// <summary>Gets the predictor whose usual range changes the score most; null for a model without such a table.</summary>
    public static string? FindStrongest(string folder, ReportModel model)
    {
        if (Read(folder, model) is not [var (_, weights), ..])
            return null;
        var (p, columns) = (model.Protocol, CovariateLayout.Columns(model.Protocol));
        float Weight(string column) => weights[columns.IndexOf(column)];
        return p.Dictionary.IntersectBy(p.Inputs.Clinical, v => v.Name).MaxBy(v => v.Type == VariableType.Code
            ? v.Codes.Max(code => Weight($"{v.Name}={code}")) - v.Codes.Min(code => Weight($"{v.Name}={code}"))
            : 2 * Math.Abs(Weight(v.Name)) * (p.Inputs.Standardise == Standardisation.None ? v.Spread ?? 1 : 1))?.Name;
    }

    private static List<(ulong Seed, float[] Weights)> Read(string folder, ReportModel model)
    {
        var p = model.Protocol;
        if (!p.Model.Blocks.IsEmpty || p.Inputs.Bags is not null || p.Task.Outputs > 1 || p.Strategies.IsEmpty
            || FoldFits.CountMembers(p) > 1)
            return [];
        var manifest = UpdateLayout.ShapeOf(p).Manifest;
        var columns = new List<(ulong Seed, float[] Weights)>();
        foreach (var seed in p.Seeds)
        {
            var name = PredictionsCsv.FileName(ArmNames.Federated, p.Strategies[0].Name, seed);
            var path = Path.Combine(folder, "models", Path.ChangeExtension(name, ".safetensors"));
            if (!File.Exists(path))
                continue;
            using var file = File.OpenRead(path);
            columns.Add((seed, Safetensors.Read(file, manifest, path)));
        }

        // Local parameters are missing from the shared model.
        return manifest.TotalCount == CovariateLayout.Columns(p).Length + 1 ? columns : [];
    }

    /// <summary>Gets what is subtracted from a number, and what divides the result; null if nothing, or if hospitals differ.</summary>
    private static (double Mean, double Deviation)? ScaleOf(ReportModel model, string name) =>
        model.Scales.TryGetValue(name, out var scale) ? scale
        : model.Protocol.Inputs.Standardise == Standardisation.Declared
            && model.Protocol.Dictionary.FirstOrDefault(v => v.Name == name) is { Typical: { } typical, Spread: { } spread }
            ? (typical, spread) : null;
}
