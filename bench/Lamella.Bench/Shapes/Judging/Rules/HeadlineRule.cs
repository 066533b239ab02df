namespace Lamella.Bench;

/// <summary>A study that tested enough patients opens with a figure, and that is about one kind of patients.</summary>
internal sealed class HeadlineRule : IShapeRule
{
    /// <summary>Twice the largest minimum cell of any shape, so that no noise explains a withheld figure.</summary>
    private const int EnoughPatients = 20;

    public IEnumerable<string> Judge(StudyTrail trail)
    {
        foreach (var results in trail.ReadAllResults())
        {
            if (results.Report.Figures is not [var headline, ..])
            {
                foreach (var tested in results.SelectLowestSeed().GroupBy(row => results.Trains[row.Hospital] ? "internal" : "external"))
                {
                    if (results.CountInformative([.. tested]) >= EnoughPatients)
                        yield return $"The first page has no figure for {tested.Key} patients, although {tested.Count()} were tested.";
                }

                continue;
            }

            if (results.SelectPatients(headline).DistinctBy(row => results.Trains[row.Hospital]).Count() > 1)
                yield return "The headline blends patients of training hospitals and of external ones.";
        }
    }
}
