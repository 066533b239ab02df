namespace Lamella.Pathology;

/// <summary>Compares a cohort with the study's dictionary. Checks, approvals, simulations and predictions all ask here.</summary>
internal static class CohortDoubts
{
    /// <summary>Finds the doubts about the predictors that the map does not settle.</summary>
    /// <param name="inputs">The clinical inputs in the protocol's order, with the scale to compare with.</param>
    public static IEnumerable<DataDoubt> OfInputs(IEnumerable<Variable> inputs, SiteMap map, Cohort cohort)
    {
        foreach (var (i, variable) in inputs.Index())
        {
            var values = cohort.Test.Select(patient => patient.Values[i]).ToList();
            var doubt = OfUnit(variable, map, values) ?? OfOneHospital(variable, map, cohort.Tables, cohort.Test, values, isTime: false);
            if (doubt is not null)
                yield return doubt;
        }
    }

    /// <summary>Finds the predictors on which the joined tables disagree.</summary>
    public static IEnumerable<DataDoubt> OfJoin(StudyProtocol protocol, SiteMap map, JoinedTables joined, List<CohortPatient> patients)
    {
        var inputs = protocol.Dictionary.IntersectBy(protocol.Inputs.Clinical.Except(map.Confirmed), variable => variable.Name);
        return inputs.Select(variable => new CellDoubts(map, joined, patients, variable).FindDisagreement()).OfType<DataDoubt>();
    }

    /// <summary>Finds the doubts about predictors and outcome that the map does not settle, at most one for a variable.</summary>
    /// <remarks>The unit of a criterion is left to <see cref="EligiblePatients"/>, since the criterion cuts its values.</remarks>
    internal static IEnumerable<DataDoubt> Of(StudyProtocol protocol, SiteMap map, JoinedTables joined, List<CohortPatient> patients)
    {
        var doubts = new List<DataDoubt?>();
        var time = (protocol.Task as SurvivalTask)?.Time;
        var criteria = (protocol.Include ?? []).Select(criterion => criterion.Variable).ToList();
        var ofOutcome = new OutcomeDoubts(protocol, map, joined, patients).List().ToList();
        foreach (var variable in protocol.Dictionary)
        {
            var values = ListValues(protocol, variable.Name, patients);
            if (values is null || map.Confirmed.Contains(variable.Name))
                continue;

            var cells = new CellDoubts(map, joined, patients, variable);
            doubts.Add(cells.FindDisagreement());
            doubts.AddRange(ofOutcome.Where(doubt => doubt?.Variable == variable.Name));
            if (protocol.Task is RegressionTask || !protocol.Task.OutcomeVariables.Contains(variable.Name))
                doubts.Add(cells.FindMisread(values));
            if (!criteria.Contains(variable.Name) && variable.Name != (protocol.Task as SurvivalTask)?.Event)
            {
                doubts.Add(variable.Name == time ? OfTime(variable, map, patients) : OfUnit(variable, map, values));
                if (protocol.IsEvaluation)
                    doubts.Add(OfOneHospital(variable, map, joined, patients, values, isTime: variable.Name == time));
            }

            if (CovariateEncoder.FillsGaps(protocol, joined.IsolatesPatients) && protocol.Inputs.Clinical.Contains(variable.Name))
                doubts.Add(cells.FindGaps(values));
        }

        return doubts.OfType<DataDoubt>().DistinctBy(doubt => doubt.Variable);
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

    /// <summary>Short times without any event are those of a hospital that has hardly followed its patients.</summary>
    private static DataDoubt? OfTime(Variable variable, SiteMap map, IEnumerable<CohortPatient> patients)
    {
        var doubt = OfUnit(variable, map, patients.Select(patient => (double)patient.OutcomeTime), isTime: true);
        return doubt?.Conversion?.MultiplyBy > 1 && !patients.Any(patient => patient.OutcomeValue == 1) ? null : doubt;
    }

    /// <summary>Finds another unit in the rows of one hospital, which the others' rows would hide.</summary>
    private static DataDoubt? OfOneHospital(Variable variable, SiteMap map, JoinedTables? joined, IReadOnlyList<CohortPatient> patients,
        List<double> values, bool isTime)
    {
        if (joined is null)
            return null;

        var table = joined.Tables[0];
        if (table.Columns.FirstOrDefault(name => table.Has(name) && ColumnName.IsOfHospital(name)) is not { } column)
            return null;

        string NameHospital(int patient) => joined.ListCells(table, column, patients[patient].Id).FirstOrDefault("");
        foreach (var hospital in Enumerable.Range(0, patients.Count).GroupBy(NameHospital, StringComparer.OrdinalIgnoreCase))
        {
            var doubt = isTime
                ? OfTime(variable, map, hospital.Select(i => patients[i]))
                : OfUnit(variable, map, hospital.Select(i => values[i]));
            if (doubt is not null)
                return new DataDoubt(variable.Name, $"Where '{column}' is {hospital.Key}: {doubt.Words}", Key: "", Change: "");
        }

        return null;
    }

    /// <returns>Null for a variable that is no predictor, no outcome, and in no analysis.</returns>
    private static List<double>? ListValues(StudyProtocol protocol, string name, IReadOnlyList<CohortPatient> patients)
    {
        if (name == (protocol.Task as SurvivalTask)?.Time)
            return [.. patients.Select(patient => (double)patient.OutcomeTime)];
        if (protocol.Task.OutcomeVariables.Contains(name))
            return [.. patients.Select(patient => (double)patient.OutcomeValue)];

        var input = protocol.Inputs.Clinical.IndexOf(name);
        if (input >= 0)
            return [.. patients.Select(patient => patient.Values[input])];

        var analysed = (protocol.Analyses?.ListVariables() ?? []).ToList().IndexOf(name);
        return analysed < 0 ? null : [.. patients.Select(patient => patient.Analysed[analysed])];
    }
}
