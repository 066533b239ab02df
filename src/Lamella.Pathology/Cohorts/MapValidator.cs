namespace Lamella.Pathology;

/// <summary>Checks that a map matches the study's variables and codes.</summary>
internal static class MapValidator
{
    private const string Remedy = "Correct the site's map. Use the variables and codes of the protocol's dictionary.";

    /// <summary>Adds an error for each variable or code that is not in the dictionary.</summary>
    public static void Check(StudyProtocol protocol, SiteMap map, CohortProblems problems)
    {
        var variables = protocol.Dictionary.ToDictionary(v => v.Name);
        foreach (var name in map.Columns.Keys.Except([Stains.Column]).Union(map.Codes.Keys).Union(map.MissingIn.Keys).Union(map.Times.Keys)
            .Union(map.Convert.Keys).Union(map.Confirmed.Except([.. DataChecks.All, DataChecks.UnlikeSlides]))
            .Union(map.Absent).Where(n => !variables.ContainsKey(n)).Order(StringComparer.Ordinal))
            problems.Add(ErrorCodes.MapInvalid, $"The map contains the variable '{name}', which is not in the "
                + $"study.{Spelling.Suggest(name, variables.Keys)}", Remedy);
        foreach (var (name, code) in (map.Always ?? []).Where(own => own.Key != SpecimenKind.Column || variables.ContainsKey(own.Key)))
        {
            if (protocol.Task.OutcomeVariables.Contains(name) || variables.GetValueOrDefault(name)?.Codes.Contains(code) is not true)
                problems.Add(ErrorCodes.MapInvalid, $"'{name}' cannot always be '{code}': it is the outcome, or has no such code.", Remedy);
        }

        foreach (var name in map.Convert.Keys.Where(name => variables.GetValueOrDefault(name)?.Type is not (null or VariableType.Number)))
            problems.Add(ErrorCodes.MapInvalid, $"The map converts the variable '{name}', which is no number.", Remedy);

        foreach (var (name, codes) in map.Codes.Where(c => variables.ContainsKey(c.Key)).OrderBy(c => c.Key, StringComparer.Ordinal))
        {
            var isNumber = variables[name].Type == VariableType.Number;
            foreach (var (own, code) in codes
                .Where(c => isNumber ? double.IsNaN(NumberCell.Parse(c.Value, '.')) : !variables[name].Codes.Contains(c.Value))
                .OrderBy(c => c.Key, StringComparer.Ordinal))
                problems.Add(ErrorCodes.MapInvalid, $"The map translates '{own}' of variable '{name}' to '{code}'. Allowed: "
                    + $"{(isNumber ? "a number" : string.Join(", ", variables[name].Codes))}.", Remedy);
        }

        foreach (var name in protocol.Task.OutcomeVariables.Where(variables.ContainsKey))
        {
            foreach (var cell in CellsOf(variables[name], protocol.Task, map)
                .Where(c => map.Missing.Any(m => CodeNormaliser.Of(m) == CodeNormaliser.Of(c))))
                problems.Add(ErrorCodes.MapInvalid, $"The map lists '{cell}' as missing, but it is a code of the outcome '{name}'. All "
                    + "patients with this outcome would be excluded.", $"Remove it from 'missing' in the map. If '{cell}' means 'unknown' "
                    + $"for another variable, list it in the map's missingIn: {{VARIABLE: [{cell}]}}");
        }
    }

    /// <summary>
    /// Gets the values of an outcome in a site's table: the site's own codes, and the study's codes without a translation.
    /// </summary>
    private static IEnumerable<string> CellsOf(Variable outcome, TaskSpec task, SiteMap map)
    {
        var own = map.Codes.GetValueOrDefault(outcome.Name) ?? ImmutableDictionary<string, string>.Empty;
        var codes = outcome.Type == VariableType.Code ? outcome.Codes : task is SurvivalTask survival && survival.Event == outcome.Name
            ? ["0", "1"] : [];
        return own.Keys.Concat(codes.Except(own.Values)).Order(StringComparer.Ordinal);
    }
}
