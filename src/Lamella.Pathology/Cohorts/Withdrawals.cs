namespace Lamella.Pathology;

/// <summary>Removes the patients who have withdrawn consent from a cohort. This comes last, so that nobody else changes sets.</summary>
internal static class Withdrawals
{
    /// <summary>Lists their ids. A withdrawal under one id of a patient also holds for the other.</summary>
    public static HashSet<string> List(SiteMap map, IReadOnlyDictionary<string, string> firstIds) =>
        map.Without.Concat(map.Without.Select(id => firstIds.GetValueOrDefault(id, id))).ToHashSet(ComposedText.Comparer);

    public static Cohort Apply(Cohort cohort, SiteMap map, DrawSource draws)
    {
        if (map.Without.IsEmpty)
            return cohort;
        var withdrawn = List(map, cohort.FirstIds);
        bool HasWithdrawn(CohortPatient patient) => withdrawn.Contains(patient.Id);
        return cohort with
        {
            Train = cohort.Train.RemoveAll(HasWithdrawn),
            Test = cohort.Test.RemoveAll(HasWithdrawn),
            HeldOut = cohort.HeldOut.RemoveAll(HasWithdrawn),
            Summed = WithStandIns(cohort.Summed.RemoveAll(HasWithdrawn), cohort.Summed.Length, draws),
            Slides = cohort.Slides.RemoveAll(slide => withdrawn.Contains(slide.Patient)),
        };
    }

    private static ImmutableArray<CohortPatient> WithStandIns(ImmutableArray<CohortPatient> patients, int count, DrawSource draws)
    {
        var stream = draws.Open(0, Purposes.StandIns);
        var all = patients.ToBuilder();
        while (all.Count < count && patients.Length > 0)
            all.Add(patients[stream.NextInt(patients.Length)]);
        return all.ToImmutable();
    }
}
