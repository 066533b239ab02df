namespace Lamella.Federation;

/// <summary>
/// The regression with which a network is averaged (<see cref="ModelSpec.AverageWith"/>). The network's finished model contains a copy
/// of it, which reads unscaled statistics of the tiles. So the mean is one file with one scale, like any other model.
/// </summary>
internal static class AveragedRegression
{
    /// <summary>The start of the names of its parameters in the network's file.</summary>
    public const string Prefix = "regression.";

    private const string Key = "models.averageWith";

    /// <summary>Gets the statistics of the tiles that it reads.</summary>
    public static ImmutableArray<TileStatistic> Pool => NoisySums.Pool;

    /// <summary>Gets the protocol of the regression from that of its network, which is all that a passport has.</summary>
    public static StudyProtocol Describe(StudyProtocol network) => network with
    {
        Inputs = network.Inputs with
        {
            Bags = network.Inputs.Bags! with { Pool = Pool },
            Fusion = network.Inputs.Clinical.IsEmpty ? Fusion.None : Fusion.Early,
        },
        Model = HeadPresets.Create("linear") with { Members = network.Model.Members },
        Strategies = network.Split is CrossValidation
            ? [new LbfgsSpec { Name = network.Model.AverageWith!, ChooseRidge = true, BlendRidge = true }]
            : [new LbfgsSpec { Name = network.Model.AverageWith! }],
    };

    /// <summary>Finds the run of the regression that a network's run needs first; null for none.</summary>
    public static RunId? FindRun(StudyProtocol study, RunId network)
    {
        var name = study.Models?.First(model => model.Name == network.Strategy).Model.AverageWith;
        return name is null ? null : network with { Strategy = name };
    }

    /// <summary>Reads the regression's finished model, as the network's file has it.</summary>
    /// <param name="totals">The sums that scaled the regression's inputs; null if nothing scaled them.</param>
    public static float[] Read(StudyProtocol network, Stream model, ColumnSums? totals)
    {
        var regression = Describe(network);
        var shape = UpdateLayout.ShapeOf(regression);
        var weights = Safetensors.Read(model, shape.Finished, "The regression");
        return totals is null ? weights : Unscale(shape, weights, regression.Inputs.Bags!.GetScale(totals));
    }

    /// <summary>Gets the weights for unscaled statistics: w (x - m) / d + b = (w / d) x + b - (w / d) m.</summary>
    public static float[] Unscale(ModelShape regression, float[] weights, Standardiser scale)
    {
        var columns = regression.Input.Width + regression.Covariates;
        var unscaled = weights.ToArray();
        for (var member = 0; member < weights.Length; member += regression.Manifest.TotalCount)
        {
            for (var output = 0; output < regression.Outputs; output++)
            {
                var row = unscaled.AsSpan(member + (output * columns), regression.Input.Width);
                var shift = 0.0;
                for (var c = 0; c < row.Length; c++)
                {
                    row[c] = (float)(row[c] / scale.Deviation[c]);
                    shift += row[c] * scale.Mean[c];
                }

                var bias = member + (regression.Outputs * columns) + output;
                unscaled[bias] = (float)(weights[bias] - shift);
            }
        }

        return unscaled;
    }

    /// <summary>Lists the settings with which the two models of a study have no mean.</summary>
    public static IEnumerable<(bool Applies, MaskConflict Conflict)> ListRequirements(StudyProtocol study)
    {
        foreach (var network in (study.Models ?? []).Where(model => model.Model.AverageWith is not null))
        {
            var own = study.ForModel(network.Name);
            var withoutKey = $"the model alone, with 'models.{network.Name}.model.averageWith=~'";
            var readsTiles = own.Inputs.Bags is { Kind: BagKind.Tiles, Pool: null } && !own.Plan.HasRegression;
            yield return (!readsTiles, new(Key, $"The model '{network.Name}' is no network on tiles.", withoutKey));

            var regression = study.Models!.Value.FirstOrDefault(model => model.Name == network.Model.AverageWith);
            var fits = regression is { Pool: { } pool } && pool.SequenceEqual(Pool) && regression.Reads == network.Reads
                && regression.Fusion != Fusion.Late && HasUsualPenalty(study, study.Plan[regression.Name]);
            yield return (!fits, new(Key, $"The network cannot be averaged with '{network.Model.AverageWith}'.",
                $"a regression on the same inputs, with pool: [mean, spread, quartiles] and chooseRidge: true, or under a fixed split "
                    + $"the default ridge; or {withoutKey}"));

            // Hospitals measure the validation loss of the network alone.
            yield return (study.Primary == StudyModels.ByValidation, new(Key, "Validation patients cannot choose a mean of two models.",
                $"a named primary model; or {withoutKey}"));

            // The copy has one set of weights for all hospitals, and a passport changes a scale that comes from exact sums.
            var hasOneScale = own.Inputs.Bags?.Standardise != Standardisation.Site && own.Inputs.Standardise != Standardisation.Federated;
            yield return (!hasOneScale, new(Key, "The network and the regression cannot be averaged under this scale.",
                $"inputs.standardise: declared, and inputs.bags.standardise: noisy; or {withoutKey}"));
        }
    }

    /// <summary>Gets whether a regression is fitted as <see cref="Describe"/> says, which a hospital's own model follows.</summary>
    private static bool HasUsualPenalty(StudyProtocol study, TrainingMethod method) =>
        study.Split is CrossValidation ? method.ChoosesRidge : method.Regression is { Ridge: null };
}
