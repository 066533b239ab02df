namespace Lamella.Pathology;

/// <summary>Reads the variables and outcomes of a study's patients.</summary>
internal static class PatientValues
{
    /// <summary>Reads those of the patients who have an outcome.</summary>
    public static List<CohortPatient> Read(StudyProtocol protocol, SiteMap map, JoinedTables joined, IEnumerable<string> ids,
        CohortProblems problems, List<string> notes)
    {
        var outcome = new OutcomeReader(protocol, map, joined);
        var analysed = protocol.Analyses?.ListVariables() ?? [];
        var names = protocol.Inputs.Clinical.Union(analysed).ToList();
        var inputs = names.ConvertAll(name => new VariableReader(protocol, map, joined, name));
        var patients = new List<CohortPatient>();
        foreach (var id in ids)
        {
            var found = outcome.Read(id);

            // A patient whose outcome is only invalid will count once it is corrected.
            if (found is null && !outcome.HasUnlistedCode(id))
                continue;

            var values = inputs.Select(input => input.Read(id)).ToImmutableArray();
            if (found is not { } known)
                continue;
            patients.Add(new CohortPatient(id, values[..protocol.Inputs.Clinical.Length], known.Value, known.Time)
            {
                Analysed = [.. analysed.Select(name => values[names.IndexOf(name)])],
            });
        }

        outcome.Report(problems, notes);
        inputs.ForEach(input => input.Report(problems, notes));
        return patients;
    }

    /// <summary>Describes each clinical input that some patients lack.</summary>
    public static IEnumerable<string> DescribeGaps(StudyProtocol protocol, ImmutableArray<CohortPatient> patients)
    {
        foreach (var (i, name) in protocol.Inputs.Clinical.Index())
        {
            var missing = patients.Count(patient => double.IsNaN(patient.Values[i]));
            if (missing > 0)
                yield return $"Variable '{name}' is missing for {missing} of {patients.Length} patients.";
        }
    }
}
