using MathNet.Numerics.LinearAlgebra;

namespace Lamella.Bench;

/// <summary>Reads a drafted model on slides from its passport alone.</summary>
internal sealed class PassportWeights
{
    private const string Head = "head.weight", Embedding = "embed.weight";

    private readonly Dictionary<string, Matrix<double>> layers = [];
    private readonly ImmutableArray<double> deviations;

    public PassportWeights(string folder)
    {
        var passport = PassportFolder.Open(folder);
        var protocol = passport.ReadProtocol();
        deviations = InputScales.FromTotals(protocol, passport.ReadTotals(protocol)).Bags!.Deviation;
        var shape = UpdateLayout.ShapeOf(protocol);
        using var file = passport.OpenWeights();
        var weights = Safetensors.Read(file, shape.Finished, "The model");

        // The regression with which a network is averaged reveals what its own passport does.
        var manifest = shape.Heads;
        foreach (var (index, layer) in manifest.Parameters.Index().Where(parameter => parameter.Item.Shape.Length == 2))
        {
            var values = weights.Skip(manifest.Offsets[index]).Take(layer.Count).Select(weight => (double)weight);
            layers[layer.Name] = Matrix<double>.Build.DenseOfRowMajor(layer.Shape[0], layer.Shape[1], values);
        }
    }

    /// <summary>Gets how the outputs rise with a slide's unscaled values, summed over the folds [outputs, values].</summary>
    public Matrix<double> ReadSlopes()
    {
        var heads = layers.Keys.Where(name => name.EndsWith(Head, StringComparison.Ordinal));
        var sum = heads.Select(ReadFold).Aggregate((first, next) => first + next);
        return Matrix<double>.Build.Dense(sum.RowCount, deviations.Length, (output, value) => sum[output, value] / deviations[value]);
    }

    /// <summary>Without its activation and attention, a network is a linear function of the mean tile.</summary>
    private Matrix<double> ReadFold(string head) =>
        layers.TryGetValue(head.Replace(Head, Embedding), out var embedding) ? layers[head] * embedding : layers[head];
}
