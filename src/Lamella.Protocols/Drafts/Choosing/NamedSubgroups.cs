namespace Lamella.Protocols;

/// <summary>The subgroups that a person has named, each as COLUMN, or as COLUMN=CUTS for a number.</summary>
internal sealed class NamedSubgroups
{
    private const string Option = "--subgroup";

    private readonly List<(DraftColumn Column, string? Cuts)> named = [];

    /// <exception cref="LamellaException">A column is missing or unfit, or the task has no subgroups.</exception>
    public NamedSubgroups(IReadOnlyList<string> written, DraftPlan plan, CommonColumns common)
    {
        foreach (var (names, cuts) in written.Select(text => ColumnOption.Parse(text, common.All)))
            named.AddRange(plan.Candidates.Find([names], common, Option).Select(column => (column, cuts)));

        if (named.Count > 0 && plan.Task.Spec is not (BinaryTask or SurvivalTask))
            throw Refuse("Subgroups need an outcome with two classes, or survival.", $"Write: {Option} none");
        if (named.Count > AnalysesSpec.MaxSubgroups || Columns.Distinct().Count() < named.Count)
            throw Refuse($"{Option} takes at most {AnalysesSpec.MaxSubgroups} columns, each once.", "Leave out the others.");
    }

    public IEnumerable<DraftColumn> Columns => named.Select(one => one.Column);

    /// <returns>Null for none.</returns>
    /// <exception cref="LamellaException">A column has too many codes, or its cuts are invalid.</exception>
    public ImmutableArray<SubgroupSpec>? ToSpecs(ImmutableArray<Variable> dictionary) =>
        named.Count == 0 ? null : [.. named.Select(one => ToSpec(dictionary.First(own => own.Name == one.Column.Name), one.Cuts))];

    private static SubgroupSpec ToSpec(Variable variable, string? cuts)
    {
        var name = variable.Name;
        if (variable.Type == VariableType.Number)
            return new SubgroupSpec { Variable = name, Cuts = cuts is null ? [variable.Typical!.Value] : ReadCuts(name, cuts) };
        if (cuts is not null)
            throw Refuse($"Column '{name}' has codes, and each is a subgroup.", $"Write it without values: {ShellWord.Quote(name)}");
        if (variable.Codes.Length > AnalysesSpec.MaxLevels)
        {
            throw Refuse($"Column '{name}' has {variable.Codes.Length} codes, and subgroups can have {AnalysesSpec.MaxLevels}.",
                $"Add a column that joins similar codes, and name that with {Option}.");
        }

        return new SubgroupSpec { Variable = name };
    }

    private static ImmutableArray<double> ReadCuts(string name, string written)
    {
        var cuts = written.Split(',').Select(cut => NumberCell.Parse(cut.Trim(), '.')).Distinct().Order().ToImmutableArray();
        if (cuts.Length < AnalysesSpec.MaxLevels && cuts.All(double.IsFinite))
            return cuts;

        var example = ShellWord.Quote($"{name}=50,65");
        throw Refuse($"Invalid value: {Option} {name}={written}.",
            $"Write up to {AnalysesSpec.MaxLevels - 1} numbers at which a further group begins, like this: {example}");
    }

    private static LamellaException Refuse(string fault, string remedy) => new(ErrorCodes.UsageWrong, fault, remedy);
}
