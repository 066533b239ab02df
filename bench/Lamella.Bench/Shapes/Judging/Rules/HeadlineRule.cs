namespace Lamella.Bench;

/// <summary>A study that tested enough patients opens with a figure, and that is about one kind of patients.</summary>
internal sealed class HeadlineRule : IShapeRule
{
    /// <summary>Twice the largest minimum cell of any shape, so that no noise explains a withheld AUC or R2.</summary>
    private const int EnoughPatients = 20;

    /// <summary>The count of events has twice the noise. Below this many, a C-index may be withheld if the check has said so.</summary>
    private const int EnoughEvents = 35;

    public IEnumerable<string> Judge(StudyTrail trail)
    {
        foreach (var results in trail.ReadAllResults())
        {
            if (results.Report.Figures is not [var headline, ..])
            {
                foreach (var tested in results.SelectLowestSeed().GroupBy(row => results.Trains[row.Hospital] ? "internal" : "external"))
                {
                    if (results.CountInformative([.. tested]) >= GetNeeded(trail))
                        yield return $"The first page has no figure for {tested.Key} patients, although {tested.Count()} were tested.";
                }

                continue;
            }

            if (results.SelectPatients(headline).DistinctBy(row => results.Trains[row.Hospital]).Count() > 1)
                yield return "The headline blends patients of training hospitals and of external ones.";
        }
    }

    private static int GetNeeded(StudyTrail trail)
    {
        var wasAnnounced = trail.Commands.Any(command => command.Output.Contains("over all patients may be withheld"));
        return trail.Shape.Has(Trait.Survival) && wasAnnounced ? EnoughEvents : EnoughPatients;
    }
}
