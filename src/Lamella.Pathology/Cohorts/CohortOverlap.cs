namespace Lamella.Pathology;

/// <summary>Finds patients who are in the tables of two hospitals: a model could train on them at one and be tested at the other.</summary>
internal static class CohortOverlap
{
    /// <summary>Describes each pair of hospitals with patients who agree in id, values and outcome.</summary>
    public static IEnumerable<string> Describe(IReadOnlyList<Cohort> cohorts)
    {
        var patients = cohorts.Select(c => c.Patients.Select(Key).ToHashSet()).ToList();
        for (var second = 1; second < cohorts.Count; second++)
        {
            for (var first = 0; first < second; first++)
            {
                if (patients[first].Count(patients[second].Contains) is var same and > 0)
                    yield return $"{same} patients of {cohorts[first].Site} and {cohorts[second].Site} have the same id, values and "
                        + "outcome. If they are the same people, remove them from one table: a model may train on them at one hospital "
                        + "and be tested on them at the other.";
            }
        }
    }

    private static string Key(CohortPatient patient) =>
        $"{patient.Id}|{patient.OutcomeValue}|{patient.OutcomeTime}|{string.Join('|', patient.Values)}";
}
