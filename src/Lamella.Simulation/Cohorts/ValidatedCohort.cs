namespace Lamella.Simulation;

/// <summary>What the validation of a cohort has found.</summary>
/// <param name="Warnings">What its report says about its data.</param>
internal sealed record ValidatedCohort(List<string> Warnings, ImmutableArray<PredictionRow> Predictions)
{
    /// <summary>Lists the hospital of each patient; null if the cohort has only one.</summary>
    /// <param name="cohort">Stands for the hospital of a patient whom only another model has tested.</param>
    public List<string>? ListHospitals(IEnumerable<string> patients, SiteId cohort)
    {
        if (Predictions.DistinctBy(row => row.Site).Count() < 2)
            return null;

        var hospitals = Predictions.ToLookup(row => row.Id, row => row.Site);
        return [.. patients.Select(patient => hospitals[patient].FirstOrDefault(cohort).Value)];
    }
}
