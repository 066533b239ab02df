namespace Lamella.Worker;

/// <summary>
/// Counts the patients whose rows can be computed from a regression's gradients. Each is an exact sum over a hospital's training set: as
/// many gradients as patients determine all rows; the column of a rare code is a sum over few, as is the difference of two similar columns.
/// </summary>
internal static class GradientExposure
{
    /// <summary>With fewer patients in a group, their rows have been computed from the group's column.</summary>
    private const int SmallGroup = 5;

    /// <summary>Counts the patients of a hospital.</summary>
    /// <param name="seeds">The hospital's training patients under some seeds.</param>
    public static int Count(StudyProtocol protocol, IReadOnlyList<IReadOnlyList<Example>> seeds) => protocol.Plan.ExactGradients == 0 ? 0
        : seeds.SelectMany(patients => protocol.Plan.ExposesRows(patients.Count) ? patients.Select(p => p.PatientId)
            : InSmallGroups(patients)).Distinct().Count();

    /// <summary>Gets the patients who, among few, differ from all others in a column, or in whether two columns agree.</summary>
    private static IEnumerable<string> InSmallGroups(IReadOnlyList<Example> patients)
    {
        var halves = new List<bool[]> { patients.Select(_ => true).ToArray() };
        for (var column = 0; column < patients[0].Covariates.Length; column++)
        {
            var groups = patients.GroupBy(p => p.Covariates.Span[column]).OrderByDescending(g => g.Count()).ToList();
            if (groups.Count == 2)
                halves.Add([.. patients.Select(p => p.Covariates.Span[column] == groups[0].Key)]);
            else if (patients.Count - groups[0].Count() < SmallGroup)
            {
                foreach (var patient in groups.Skip(1).SelectMany(g => g))
                    yield return patient.PatientId;
            }
        }

        foreach (var (index, half) in halves.Index())
        {
            foreach (var other in halves.Take(index))
            {
                foreach (var group in patients.Index().GroupBy(p => half[p.Index] == other[p.Index]).Where(g => g.Count() < SmallGroup))
                {
                    foreach (var (_, patient) in group)
                        yield return patient.PatientId;
                }
            }
        }
    }
}
