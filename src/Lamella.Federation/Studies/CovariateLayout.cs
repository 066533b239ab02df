namespace Lamella.Federation;

/// <summary>
/// Lays out the columns of clinical variables: one for a number, one <c>variable=code</c> for each allowed code, in the order of the
/// dictionary. It depends only on the protocol, so that sites and coordinator agree on the model's width without data.
/// </summary>
internal static class CovariateLayout
{
    /// <summary>Start of the name of a summed tile feature.</summary>
    public const string TilePrefix = "tile feature ";

    /// <summary>Gets the column names of <paramref name="clinical"/> in order; ignores names that are not in the dictionary.</summary>
    public static ImmutableArray<string> Columns(IEnumerable<Variable> dictionary, IEnumerable<string> clinical)
    {
        var variables = dictionary.ToDictionary(v => v.Name, StringComparer.Ordinal);
        return [.. clinical.Where(variables.ContainsKey).SelectMany(name => ColumnsOf(variables[name]))];
    }

    /// <summary>Gets the column names of a study's clinical inputs.</summary>
    public static ImmutableArray<string> Columns(StudyProtocol protocol) => Columns(protocol.Dictionary, protocol.Inputs.Clinical);

    /// <summary>Gets the numeric clinical inputs of a study, in order.</summary>
    public static ImmutableArray<string> Numbers(StudyProtocol protocol)
    {
        var numbers = protocol.Dictionary.Where(v => v.Type == VariableType.Number).Select(v => v.Name).ToHashSet(StringComparer.Ordinal);
        return [.. protocol.Inputs.Clinical.Where(numbers.Contains)];
    }

    /// <summary>
    /// Gets the columns of the sums that scale a study's inputs: numbers by their name, unless only tiles are scaled so, then tile features
    /// by their place with the prefix <see cref="TilePrefix"/>; where tiles are pooled, each statistic of a feature is a column.
    /// </summary>
    public static ImmutableArray<string> Summed(StudyProtocol protocol)
    {
        if (protocol.Inputs.Bags?.AsSummed() is not { UsesSums: true } bags)
            return Numbers(protocol);
        var numbers = protocol.Inputs.Standardise == Standardisation.Federated ? Numbers(protocol) : [];
        var statistics = (bags.SummedPool ?? []).SelectMany(s => Enumerable.Range(1, BagInput.RowsOf(s)).Select(row => $", {s} {row}"));
        var features = statistics.DefaultIfEmpty("").SelectMany(
            statistic => Enumerable.Range(0, bags.Dimension).Select(i => $"{TilePrefix}{i}{statistic}"));
        return protocol.Inputs.HasNoisySums ? [.. numbers, .. features, NoisySums.SizeColumn] : [.. numbers, .. features];
    }

    /// <summary>Gets whether a model's weights of clinical columns start at 0, so that one that is not trained has no effect.</summary>
    public static bool StartsAtZero(StudyProtocol model) =>
        !model.Plan.HasNetwork || model is { Inputs.Fusion: Fusion.Late, Model.ClinicalSpeed: not null };

    private static IEnumerable<string> ColumnsOf(Variable variable) => variable.Type switch
    {
        VariableType.Number => [variable.Name],
        VariableType.Code => variable.Codes.Select(code => $"{variable.Name}={code}"),
        _ => [],
    };
}
