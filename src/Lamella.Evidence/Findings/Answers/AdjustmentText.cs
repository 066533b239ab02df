namespace Lamella.Evidence;

/// <summary>Names what the answer about the slides accounts for, and what it leaves out.</summary>
/// <param name="dropped">The columns that the models have dropped.</param>
internal sealed class AdjustmentText(StudyProtocol model, ImmutableArray<string> dropped)
{
    /// <summary>Of a longer list, the answer only counts the rest.</summary>
    private const int MaxNamed = 12;

    private readonly SlideGain? gain = model.Plan.Methods[0].Tally?.SlideGain;

    /// <summary>Gets "the clinical data", with the names of what the model reads of them.</summary>
    public string ClinicalData => NameClinical(model.Inputs.Clinical);

    /// <summary>Gets what follows "beyond".</summary>
    public string Subject => gain is null ? ListLabels(model.Analyses!.AdjustFor!.Value) : NameClinical(gain.Mirror.Variables);

    /// <summary>Gets what follows "adjusted for".</summary>
    public string Terms => gain is null
        ? model.Setting.IfSeveral("the hospital and for ") + Subject
        : model.Setting.IfSeveral("the hospital and ") + (HasConfounders ? "the predictors and confounders" : "all clinical predictors");

    private bool HasConfounders => gain!.Mirror.Variables.Except(model.Inputs.Clinical).Any();

    public IEnumerable<string> Describe()
    {
        if (gain is null)
        {
            yield return $"It accounts for {ListLabels(model.Analyses!.AdjustFor!.Value)}.";
            var omitted = model.Inputs.Clinical.RemoveRange(model.Analyses!.AdjustFor!.Value);
            if (!omitted.IsEmpty)
                yield return $"It is not adjusted for {ListLabels(omitted)}.";
            if (model.Inputs.Clinical.IsEmpty)
                yield return "No model reads clinical data, so a gain in prediction is not tested.";
            yield return "Slides can mirror a variable that is not adjusted for.";
            yield break;
        }

        yield return $"It accounts for {ListLabels(gain.Mirror.Variables)}.";
        if (!dropped.IsEmpty)
            yield return $"That includes the rare or redundant values that the models omit: {List(dropped)}.";
        if (!gain.Mirror.LeftOut.IsEmpty)
            yield return $"Only the clinical model\u2019s score accounts for {List(gain.Mirror.LeftOut)}.";

        var used = gain.Mirror.Variables.Concat(model.Task.OutcomeVariables).Concat((model.Include ?? []).Select(rule => rule.Variable));

        // The names and kinds of slides are no clinical data.
        var clinical = model.Dictionary.Where(variable => !IsAboutSlides(variable));
        ImmutableArray<string> unused = [.. clinical.Select(variable => variable.Name).Except(used)];
        if (!unused.IsEmpty)
            yield return $"It leaves out {ListLabels(unused)}, which no model reads.";
        yield return "Slides can still mirror a value that is missing or was not recorded.";
    }

    private static string List(ImmutableArray<string> names)
    {
        if (names.Length <= MaxNamed)
            return ReportFormat.List(names);
        return $"{string.Join(", ", names[..MaxNamed])} and {names.Length - MaxNamed} more (see the supplement)";
    }

    private string NameClinical(ImmutableArray<string> variables) =>
        variables.IsEmpty ? "the clinical data" : $"the clinical data ({ListLabels(variables)})";

    private string ListLabels(ImmutableArray<string> variables) => List([.. variables.Select(new StudyWords(model).LabelOf)]);

    private static bool IsAboutSlides(Variable variable) => variable.Type == VariableType.Text
        && (variable.Name.StartsWith("slide", StringComparison.OrdinalIgnoreCase) || SlideColumns.DescribesSlides(variable.Name));
}
