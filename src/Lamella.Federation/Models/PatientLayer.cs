namespace Lamella.Federation;

/// <summary>
/// A layer that multiplies patients' values directly. If a single patient acted on one of its units, the change of the unit's weights
/// divided by the change of its bias is that patient's row.
/// </summary>
/// <param name="Weight">Name of its weight, [units, columns].</param>
/// <param name="Bias">Name of its bias, [units].</param>
/// <param name="First">First column with patients' values.</param>
/// <param name="Units">Its width.</param>
/// <param name="SeesTiles">Whether a row is a tile; otherwise it is a patient's clinical values or slide embedding.</param>
internal sealed record PatientLayer(string Weight, string Bias, int First, int Units, bool SeesTiles)
{
    /// <summary>
    /// Gets whether more layers follow. Then a unit can be inactive for all patients but one; in the last layer each patient acts on every
    /// unit.
    /// </summary>
    public required bool IsHidden { get; init; }

    /// <summary>
    /// Gets the layers of a model that receive patients' values directly. Layers behind a norm or an activation are not listed, and can
    /// reveal as much.
    /// </summary>
    public static IReadOnlyList<PatientLayer> Of(ModelShape shape)
    {
        var found = ListReceivers(shape, firstBlock: 0, firstColumn: 0).ToList();
        foreach (var (index, early) in shape.Blocks.Index().Where(block => block.Item.TakesCovariates))
            found.AddRange(ListReceivers(shape, index, firstColumn: early.In.Width - shape.Covariates));
        if (FindLateFusion(shape) is { } late)
            found.Add(late);
        return found;
    }

    /// <summary>Finds the clinical weights of a late fusion; null without them, or without a final layer whose bias they share.</summary>
    internal static PatientLayer? FindLateFusion(ModelShape shape)
    {
        if (shape.Fusion != Fusion.Late || shape.Blocks[^1].Name != ModelShape.FinalLayer)
            return null;
        return new(ModelShape.LateFusionWeight, $"{ModelShape.FinalLayer}.bias", 0, shape.Outputs, SeesTiles: false) { IsHidden = false };
    }

    private static IEnumerable<PatientLayer> ListReceivers(ModelShape shape, int firstBlock, int firstColumn)
    {
        if (shape.Blocks.Skip(firstBlock).FirstOrDefault(block => !block.Exposure.PassesInput) is not { } receiver)
            yield break;
        foreach (var layer in receiver.Exposure.DirectLayers)
        {
            var bias = receiver.Parameters.First(parameter => parameter.Name == $"{layer}.bias");
            yield return new PatientLayer($"{layer}.weight", bias.Name, firstColumn, bias.Count, receiver.In.Stage == Stage.Matrix)
            {
                IsHidden = receiver != shape.Blocks[^1],
            };
        }
    }
}
