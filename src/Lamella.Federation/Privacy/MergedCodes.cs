namespace Lamella.Federation;

/// <summary>
/// Says how a model treats the codes that <see cref="RareCodes"/> has dropped. A step of a scale joins the nearest step that stays, and
/// shares its weight. Any other code counts as unknown: as the average of those that stay. No sum is then about its patients alone.
/// </summary>
internal sealed class MergedCodes
{
    private readonly ImmutableArray<string> names;
    private readonly bool[] isDropped;

    /// <summary>For each dropped code, the columns whose average it counts as: its neighbour's, or all that its variable keeps.</summary>
    private readonly SortedDictionary<int, int[]> substitutes = [];

    /// <summary>For each column that stays, the dropped columns that have it as their only substitute.</summary>
    private readonly ILookup<int, int> joiners;

    public MergedCodes(StudyProtocol model, ImmutableArray<string> dropped)
    {
        names = CovariateLayout.Columns(model);
        isDropped = [.. names.Select(dropped.Contains)];
        if (model.Plan.MergesRareCodes)
        {
            foreach (var variable in ListMergeable(model.Dictionary, model.Inputs.Clinical))
                FindSubstitutes(variable);
        }

        joiners = substitutes.Where(code => code.Value.Length == 1).ToLookup(code => code.Value[0], code => code.Key);
    }

    /// <summary>Lists the predictors that can keep a contrast when a code is dropped.</summary>
    public static IEnumerable<Variable> ListMergeable(ImmutableArray<Variable> dictionary, ImmutableArray<string> clinical) =>
        dictionary.Where(variable => variable is { Type: VariableType.Code, Codes.Length: > 2 } && clinical.Contains(variable.Name));

    /// <summary>Gets the warning for a protocol that does not merge them; null if it does, or if none of its codes is affected.</summary>
    public static string? FindWarning(StudyProtocol study, Func<Variable, bool> mayLoseCode)
    {
        var dropsCodes = study.IsRetired ? RetiredStudies.DropsRareCodes(study) : study.Plan.CountsCodes && !study.Plan.MergesRareCodes;
        if (!dropsCodes)
            return null;
        var affected = ListMergeable(study.Dictionary, study.Inputs.Clinical).Where(mayLoseCode).Select(v => v.Name).ToList();
        if (affected.Count == 0)
            return null;
        return $"This protocol scores a rare code of {string.Join(", ", affected)} like the variable's last code, so a rare stage I "
            + "gets the risk of stage IV. To merge it with its neighbour, add to secureAggregation: mergeRareCodes: true";
    }

    /// <summary>
    /// Gets a patient's clinical columns for training. Merged codes have equal shares in each other's columns, so these get equal
    /// gradients and weights. The finished model therefore reads ordinary rows.
    /// </summary>
    public float[] Recode(ReadOnlySpan<float> row)
    {
        var recoded = new float[row.Length];
        for (var column = 0; column < row.Length; column++)
            recoded[column] = isDropped[column] ? 0 : row[column];
        foreach (var (column, kept) in substitutes)
        {
            foreach (var substitute in kept)
                recoded[substitute] += row[column] / kept.Length;
        }

        foreach (var group in joiners)
        {
            recoded[group.Key] /= 1 + group.Count();
            foreach (var column in group)
                recoded[column] = recoded[group.Key];
        }

        return recoded;
    }

    /// <summary>Adds the gradient's shares of merged codes to that of the code which stays.</summary>
    public void CollectGradients(Span<double> gradient)
    {
        foreach (var group in joiners)
        {
            foreach (var column in group)
                gradient[group.Key] += gradient[column];
        }
    }

    /// <summary>Gives each dropped code the mean weight of its substitutes.</summary>
    public void ShareWeights(Span<float> weights)
    {
        var fitted = weights.ToArray();
        foreach (var (column, kept) in substitutes)
            weights[column] = kept.Sum(substitute => fitted[substitute] / kept.Length);
    }

    /// <summary>Says for each dropped column what the model does with it.</summary>
    public IEnumerable<string> Describe() => Enumerable.Range(0, names.Length).Where(column => isDropped[column]).Select(column =>
        substitutes.GetValueOrDefault(column) switch
        {
            null => $"{names[column]} was ignored",
            [var neighbour] => $"{names[column]} was merged with {names[neighbour]}",
            _ => $"{names[column]} counted as unknown",
        });

    private void FindSubstitutes(Variable variable)
    {
        var columns = CovariateLayout.Columns([variable], [variable.Name]).Select(name => names.IndexOf(name)).ToList();
        var places = columns.Zip(variable.Codes.Select(CodeOrder.FindPlace)).ToDictionary();
        int[] kept = [.. columns.Where(column => !isDropped[column])];
        if (kept.Length == 0)
            return;

        // Of two neighbours that are equally near, the lower one is chosen.
        var steps = kept.Where(column => places[column] is not null).OrderBy(column => places[column]).ToList();

        // "Small" and "large" among other types of tumour are no scale.
        var isScale = 2 * places.Values.Count(place => place is not null) > places.Count;
        foreach (var column in columns.Except(kept))
        {
            if (isScale && places[column] is { } place && steps.Count > 0)
                substitutes[column] = [steps.MinBy(step => Math.Abs(places[step]!.Value - place))];
            else
                substitutes[column] = kept;
        }
    }
}
