namespace Lamella.Evidence;

/// <summary>
/// Replaces the exact sums that scaled a model's inputs, from which holders of slides could recognise the study's patients. A passport gets
/// a scale with noise, and weights that make up for the difference, so that the model's outputs stay the same.
/// </summary>
internal static class PublishedScale
{
    /// <summary>
    /// The noise on a mean, in standard deviations, is this times the root of the columns over the patients, and at most 1. An attacker who
    /// knows the population then recognises about 16 % of the patients at 10 % false alarms, and more only where the limit applies.
    /// </summary>
    private const double NoiseFactor = 8;

    /// <summary>The logarithm of a deviation gets this share of the noise; more would make ordinary slides look unusual.</summary>
    public const double DeviationShare = 1.0 / 3;

    public const double MaxNoise = 1;

    /// <summary>The noise where the weights cannot make up for it.</summary>
    private const double SlightNoise = 0.01;

    /// <summary>Gets whether all scaled inputs of a model can get the full noise.</summary>
    public static bool IsHidden(StudyProtocol model) => UpdateLayout.ShapeOf(model) is var shape
        && (CountNumbers(model) == 0 || FindClinicalLayer(shape) is not null)
        && (model.Inputs.Bags is not { UsesSums: true } || HidesBags(model, shape));

    /// <summary>Adds the noise. The same sums get the same noise, so that several passports do not average it away.</summary>
    public static ColumnSums AddNoise(StudyProtocol model, ColumnSums exact)
    {
        var (shape, numbers) = (UpdateLayout.ShapeOf(model), CountNumbers(model));
        return AddNoise(exact.Slice(..numbers), FindClinicalLayer(shape) is not null)
            .Append(AddNoise(exact.Slice(numbers..), HidesBags(model, shape)));
    }

    /// <summary>Gets the noise on the means in a passport's sums of bags, in standard deviations.</summary>
    public static double GetBagNoise(StudyProtocol model, ColumnSums bags) => GetNoise(bags, HidesBags(model, UpdateLayout.ShapeOf(model)));

    /// <summary>Gets the weights that give a model's outputs from inputs with another scale.</summary>
    public static float[] Convert(StudyProtocol model, float[] weights, ColumnSums from, ColumnSums to)
    {
        var shape = UpdateLayout.ShapeOf(model);
        var headCount = shape.Heads.TotalCount;
        var heads = weights[..headCount].Chunk(shape.Manifest.TotalCount).SelectMany(member => ConvertMember(model, member, from, to));

        // An averaged regression reads no input that the sums scale.
        return [.. heads, .. weights[headCount..]];
    }

    private static float[] ConvertMember(StudyProtocol model, float[] weights, ColumnSums from, ColumnSums to)
    {
        var (shape, converted) = (UpdateLayout.ShapeOf(model), Array.ConvertAll(weights, w => (double)w));
        var (old, next) = (InputScales.FromTotals(model, from), InputScales.FromTotals(model, to));
        Absorb(FindLayer(shape.Blocks, 0), old.Bags, next.Bags);
        Absorb(FindClinicalLayer(shape), old.GetCovariateScale(model), next.GetCovariateScale(model));
        return Array.ConvertAll(converted, w => (float)w);

        void Absorb(InputLayer? layer, Standardiser? before, Standardiser? after)
        {
            if (layer is null || before is null)
                return;
            var (weight, bias) = (IndexOf(layer.Weight), shape.Manifest.Offsets[IndexOf(layer.Bias)]);
            var size = shape.Manifest.Parameters[weight].Shape;
            for (var unit = 0; unit < size[0]; unit++)
            {
                var row = converted.AsSpan(shape.Manifest.Offsets[weight] + (unit * size[1]) + layer.FirstColumn, before.Mean.Length);
                for (var c = 0; c < row.Length; c++)
                {
                    converted[bias + unit] += row[c] * (after!.Mean[c] - before.Mean[c]) / before.Deviation[c];
                    row[c] *= after.Deviation[c] / before.Deviation[c];
                }
            }
        }

        int IndexOf(string name) => shape.Manifest.Parameters.Index().First(p => p.Item.Name == name).Index;
    }

    private static int CountNumbers(StudyProtocol model) =>
        model.Inputs.Standardise == Standardisation.Federated ? CovariateLayout.Numbers(model).Length : 0;

    /// <summary>Shares count the tiles above the mean, which no weight can make up for.</summary>
    private static bool HidesBags(StudyProtocol model, ModelShape shape) =>
        model.Inputs.Bags is { HasShares: false } && FindLayer(shape.Blocks, 0) is not null;

    private static double GetNoise(ColumnSums sums, bool isAbsorbed) =>
        isAbsorbed ? Math.Min(MaxNoise, NoiseFactor * Math.Sqrt(sums.Count.Length) / sums.Count.DefaultIfEmpty().Max()) : SlightNoise;

    private static ColumnSums AddNoise(ColumnSums exact, bool isAbsorbed)
    {
        var patients = exact.Count.DefaultIfEmpty().Max();
        var noise = GetNoise(exact, isAbsorbed);

        // The ledger has the plain hash of the sums, so the key is another one.
        var key = HMACSHA256.HashData("lamella-passport-scale"u8, JsonSerializer.SerializeToUtf8Bytes(exact));
        var draws = new DrawSource($"{isAbsorbed}", key).Open(0, Purposes.PublishedScale);
        var columns = exact.Count.Select((count, c) =>
        {
            var mean = exact.Sum[c] / Math.Max(1, count);
            var deviation = Math.Sqrt(Math.Max(0, (exact.SumOfSquares[c] / Math.Max(1, count)) - (mean * mean)));
            mean += noise * deviation * draws.NextGaussian();
            deviation *= Math.Exp(noise * DeviationShare * draws.NextGaussian());
            return (Count: count == 0 ? 0 : patients, Sum: patients * mean, Squares: patients * ((deviation * deviation) + (mean * mean)));
        }).ToList();
        return new ColumnSums([.. columns.Select(c => c.Count)], [.. columns.Select(c => c.Sum)], [.. columns.Select(c => c.Squares)]);
    }

    private static InputLayer? FindClinicalLayer(ModelShape shape) => shape.Fusion switch
    {
        Fusion.Late => shape.Blocks[^1].Block is LinearBlock ? new(ModelShape.LateFusionWeight, $"{shape.Blocks[^1].Name}.bias", 0) : null,
        Fusion.Early => shape.Blocks.SkipWhile(b => !b.TakesCovariates).ToList() is var rest
            ? FindLayer(rest, rest[0].In.Width - shape.Covariates) : null,
        _ => FindLayer(shape.Blocks, 0),
    };

    /// <summary>Finds the linear layer that first reads some columns; null if another block before it depends on their scale.</summary>
    private static InputLayer? FindLayer(IEnumerable<BlockPlan> blocks, int firstColumn) =>
        blocks.FirstOrDefault(b => b.Block is not (DropoutBlock or PoolBlock { Function: PoolKind.Mean or PoolKind.Max }))
            is { Block: LinearBlock, Name: var name } ? new($"{name}.weight", $"{name}.bias", firstColumn) : null;

    private sealed record InputLayer(string Weight, string Bias, int FirstColumn);
}
