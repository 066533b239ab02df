namespace Lamella.Bench;

/// <summary>Each group with enough patients has its own figure on the first page, and held-out groups come first.</summary>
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
            var figures = results.Report.Figures;

            // Without totals, the figure of the training hospitals may be their mean.
            var shown = figures.ConvertAll(figure => figure.Scope == StatedFigure.MeanOfHospitals ? StatedFigure.Overall : figure.Scope);

            // Without exact totals, the C-index within hospitals stands for a held-out group.
            if (trail.Shape.Has(Trait.Survival))
                shown = [.. figures.Zip(shown, (figure, scope) => scope == StatedFigure.Within ? figure.Group : scope)];
            foreach (var group in StatedFigure.Groups.Except(shown))
            {
                if (group == StatedFigure.TestSet && WasTestSetWithheld(trail, results))
                    continue;
                if (group == StatedFigure.External && ShowsEachExternalHospital(trail, results))
                    continue;
                var tested = results.SelectGroup(group);
                if (results.CountInformative(tested) >= GetNeeded(trail, results, group))
                    yield return $"The first page has no figure for {group} patients, although {tested.Count} were tested.";
            }

            if (!shown.Intersect(StatedFigure.Groups).SequenceEqual(StatedFigure.Groups.Intersect(shown)))
                yield return $"Held-out patients do not lead the first page: {string.Join(", ", shown)}.";
            if (figures.Exists(figure => results.SelectPatients(figure).DistinctBy(results.GetGroup).Count() > 1))
                yield return "The first page blends patients of training hospitals and of external ones.";
        }
    }

    /// <summary>Stewards may withhold the totals, if they are told what that costs and the report says so.</summary>
    private static bool WasTestSetWithheld(StudyTrail trail, ResultFolder results)
    {
        var withholding = trail.Commands.Where(command => command.Output.Contains("This approval withholds 'analyses'"));
        var wereWarned = withholding.Any(command => command.Output.Contains("no figure of the test set"));
        return wereWarned && results.Report.Text.Contains("So the test set has no figure");
    }

    /// <summary>Where stewards withhold the totals, no figure can span hospitals. Each external one must then show its own.</summary>
    private static bool ShowsEachExternalHospital(StudyTrail trail, ResultFolder results)
    {
        var wereWarned = trail.Commands.Any(command => command.Output.Contains("This approval withholds 'analyses'"));
        if (!wereWarned || !results.Report.Text.Contains("This report has no totals over all hospitals"))
            return false;

        var hospitals = results.SelectGroup(StatedFigure.External).GroupBy(patient => patient.Hospital);
        var large = hospitals.Where(hospital => results.CountInformative([.. hospital]) >= EnoughPatients);
        return large.All(hospital => results.Report.Text.Contains($"At {hospital.Key}, which did not train, the federated model reached"));
    }

    private static int GetNeeded(StudyTrail trail, ResultFolder results, string group)
    {
        // Under the guarantee, no figure is withheld.
        if (trail.Shape.Has(Trait.Privacy) && results.Report.Text.Contains("without her own contribution"))
            return 1;

        var subject = group switch
        {
            StatedFigure.External => "for the external validation",
            StatedFigure.TestSet => "for the test set",
            _ => "over all patients",
        };
        var wasAnnounced = trail.Commands.Any(command => command.Output.Contains($"{subject} may be withheld"));
        return trail.Shape.Has(Trait.Survival) && wasAnnounced ? EnoughEvents : EnoughPatients;
    }
}
