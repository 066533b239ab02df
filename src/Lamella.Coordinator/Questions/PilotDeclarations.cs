namespace Lamella.Coordinator;

/// <summary>Completes a <see cref="PilotQuestion"/> with the scales and codes that its author states in a command.</summary>
internal static class PilotDeclarations
{
    /// <param name="declarations">Each is <c>NAME=TYPICAL,SPREAD</c> or <c>NAME=CODE,CODE</c>.</param>
    /// <param name="onUndeclared">Gets the names of the variables that stay undeclared and are left out, and how to keep them.</param>
    /// <exception cref="LamellaException">A declaration is invalid, or that of the outcome or of a criterion is missing.</exception>
    public static StudyQuestion Apply(StudyQuestion question, IEnumerable<string> declarations, Action<string, string> onUndeclared)
    {
        question = declarations.Aggregate(question, Declare);
        var undeclared = PilotQuestion.ListUndeclared(question);
        var needed = question.Task.OutcomeVariables.Concat((question.Include ?? []).Select(criterion => criterion.Variable));
        var lacking = undeclared.IntersectBy(needed, variable => variable.Name).ToList();
        if (lacking.Count > 0)
        {
            throw new LamellaException(ErrorCodes.UsageWrong,
                $"The pilot's values of {ListNames(lacking)} come from your table, and must stay here. Nothing was sent.",
                Advise(lacking));
        }

        if (undeclared.Count > 0)
            onUndeclared(ListNames(undeclared), Advise(undeclared));

        var declared = question with { Dictionary = question.Dictionary.RemoveRange(undeclared) };
        return QuestionAnalyses.Adapt(PilotQuestion.WithDeclaredClasses(declared));
    }

    private static StudyQuestion Declare(StudyQuestion question, string declaration)
    {
        var variable = question.Dictionary.FirstOrDefault(v => declaration.StartsWith($"{v.Name}=", StringComparison.Ordinal))
            ?? throw Refuse(declaration, $"Write NAME=VALUES with one of: {ListNames(question.Dictionary)}.");
        var list = declaration[(variable.Name.Length + 1)..];
        var values = list.Split(list.Contains(';') ? ';' : ',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        var numbers = Array.ConvertAll(values, value => NumberCell.Parse(value, '.'));
        var declared = variable.Type switch
        {
            VariableType.Code when values.Distinct().Count() >= 2 => variable with { Codes = [.. values.Distinct()] },
            VariableType.Number when numbers is [not double.NaN, > 0] => variable with { Typical = numbers[0], Spread = numbers[1] },
            _ => throw Refuse(declaration, Advise([variable])),
        };
        return question with { Dictionary = question.Dictionary.Replace(variable, declared) };
    }

    private static string ListNames(IEnumerable<Variable> variables) => string.Join(", ", variables.Select(variable => variable.Name));

    private static string Advise(List<Variable> variables)
    {
        var options = from variable in variables
                      let values = variable.Type == VariableType.Code ? "CODE,CODE" : "TYPICAL,SPREAD"
                      select $"--declare {ShellWord.Quote($"{variable.Name}={values}")}";
        return $"State values from general knowledge: {string.Join(' ', options)}";
    }

    private static LamellaException Refuse(string declaration, string remedy) =>
        new(ErrorCodes.UsageWrong, $"Invalid value: --declare {declaration}.", remedy);
}
