namespace Lamella.Simulation;

/// <summary>Warns of codes in a dictionary that may quote a single patient's record to all who get the study or its model.</summary>
internal static class QuotedCodes
{
    /// <param name="hospitals">The hospitals whose patients were read. Codes are counted only if these are all.</param>
    public static IEnumerable<string> ListWarnings(StudyProtocol protocol, IReadOnlyList<(SiteSource Source, Cohort Cohort)> hospitals)
    {
        // The dictionary of a finished model is from other patients, and cannot change.
        if (protocol.IsEvaluation)
            yield break;

        var tables = new Lazy<List<JoinedTables>>(() => [.. hospitals.Select(hospital => Open(hospital.Source))]);
        var criteria = (protocol.Include ?? []).Select(criterion => criterion.Variable).ToList();
        var used = UsedVariables.List(protocol);
        foreach (var variable in protocol.Dictionary.Where(variable => variable.Type == VariableType.Code))
        {
            var codes = GeneralKnowledge.ListUnusual(variable.Codes);
            if (codes.Count == 0)
                continue;

            if (!used.Contains(variable.Name))
            {
                yield return $"Warning: the study does not use '{variable.Name}', but protocol and passport quote its codes "
                    + $"{YamlText.ListOf(codes)}. Remove it from the dictionary, or draft again with --force.";
            }
            else if (hospitals.Count == protocol.Sites.Length && ListRare(variable.Name, codes) is [_, ..] rare)
            {
                yield return $"Warning: fewer than {Variable.MinPatientsOfCode} patients of the study have {YamlText.ListOf(rare)} in "
                    + $"'{variable.Name}'. Protocol, report and passport quote each code, so merge those that could identify a patient "
                    + "(docs/reference/columns.md#codes).";
            }
        }

        List<string> ListRare(string name, List<string> codes)
        {
            var found = new List<string>();
            var ofEligible = new List<string>();
            foreach (var ((source, cohort), joined) in hospitals.Zip(tables.Value))
            {
                // A criterion also reads the patients whom it excludes.
                var patients = criteria.Contains(name) ? joined.Patients : cohort.Patients.Select(patient => patient.Id);
                var reader = new VariableReader(protocol, source.Map, joined, name);
                found.AddRange(patients.SelectMany(reader.ListCodes));

                var unmet = EligiblePatients.ListUnmet(protocol, source.Map, joined);
                ofEligible.AddRange(joined.Patients.Where(id => !unmet.Contains(id)).SelectMany(reader.ListCodes));
            }

            // A code that nobody in the study has may be frequent among the patients who only lack the outcome.
            var outside = ofEligible.Except(found).ToHashSet();
            found.AddRange(ofEligible.Where(outside.Contains));
            return codes.FindAll(code => found.Count(code.Equals) < Variable.MinPatientsOfCode);
        }
    }

    /// <summary>Opens tables whose errors and notes were reported when their cohort was read.</summary>
    private static JoinedTables Open(SiteSource source) => new(source.Folder, source.Map, new CohortProblems(null), notes: []);
}
