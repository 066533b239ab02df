namespace Lamella.Pathology;

/// <summary>Compares a cohort with the study's dictionary. Checks, approvals, simulations and predictions all ask here.</summary>
internal static class CohortDoubts
{
    /// <summary>Finds the doubts about the predictors that the map does not settle.</summary>
    /// <param name="inputs">The clinical inputs in the protocol's order, with the scale to compare with.</param>
    public static IEnumerable<DataDoubt> OfInputs(IEnumerable<Variable> inputs, SiteMap map, IReadOnlyList<CohortPatient> patients) =>
        inputs.Select((variable, i) => OfUnit(variable, map, patients.Select(p => p.Values[i]))).OfType<DataDoubt>();

    /// <summary>Finds the doubts about predictors and outcome that the map does not settle.</summary>
    /// <remarks>The variable of a criterion is left to <see cref="EligiblePatients"/>, since the criterion cuts its values.</remarks>
    internal static IEnumerable<DataDoubt> Of(StudyProtocol protocol, SiteMap map, IReadOnlyList<CohortPatient> patients)
    {
        Variable Named(string name) => protocol.Dictionary.First(v => v.Name == name);
        DataDoubt?[] ofOutcome = protocol.Task switch
        {
            SurvivalTask task =>
                [OfUnit(Named(task.Time), map, patients.Select(p => (double)p.OutcomeTime), isTime: true),
                    OfEvent(task.Event, map, patients)],
            RegressionTask task => [OfUnit(Named(task.Outcome), map, patients.Select(p => (double)p.OutcomeValue))],
            _ => [],
        };
        var ofAnalyses = (protocol.Analyses?.ListVariables() ?? []).Select((name, i) =>
            protocol.Inputs.Clinical.Contains(name) ? null : OfUnit(Named(name), map, patients.Select(p => p.Analysed[i])));
        return OfInputs(protocol.Inputs.Clinical.Select(Named), map, patients).Concat(ofOutcome.Concat(ofAnalyses).OfType<DataDoubt>())
            .ExceptBy((protocol.Include ?? []).Select(c => c.Variable), doubt => doubt.Variable);
    }

    /// <summary>Finds the doubt about the unit of a number; null for none, and for a code.</summary>
    internal static DataDoubt? OfUnit(Variable variable, SiteMap map, IEnumerable<double> values, bool isTime = false)
    {
        if (map.Confirmed.Contains(variable.Name))
            return null;
        if (!map.Convert.TryGetValue(variable.Name, out var own))
            return UnitComparison.Find(variable, values, isTime);
        if (UnitComparison.Find(variable, values, isTime) is not { } converted)
            return null;

        // The remedy replaces the map's conversion, so it starts from the cells themselves.
        return UnitComparison.Find(variable, values.Select(v => (v - own.Add) * own.DivideBy / own.MultiplyBy), isTime) is { } written
            ? written with { Words = $"{written.Words} The map's conversion {own.ToYaml()} does not correct this; replace it." }
            : new DataDoubt(variable.Name, $"{converted.Words} Without the map's conversion {own.ToYaml()}, they fit; replace it.",
                "convert", "{multiplyBy: 1}")
            {
                Conversion = new(),
            };
    }

    private static DataDoubt? OfEvent(string name, SiteMap map, IReadOnlyList<CohortPatient> patients) =>
        map.Confirmed.Contains(name) || map.Codes.ContainsKey(name) ? null : EventMeaning.FindDoubt(
            name, VariableReader.SourceOf(map, name).To[0], [.. patients.Select(p => ((double)p.OutcomeValue, (double)p.OutcomeTime))]);
}
