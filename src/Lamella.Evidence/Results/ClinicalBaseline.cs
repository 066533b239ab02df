namespace Lamella.Evidence;

/// <summary>
/// Gives the models on slides the totals of the clinical model, and makes their figures within hospitals agree with their differences.
/// <para>Each model measures the clinical model's figure with noise of its own, as <c>within - difference</c>. All then use the mean of
/// these, plus their difference. So the printed figures add up, and have less noise.</para>
/// </summary>
internal static class ClinicalBaseline
{
    public static IReadOnlyList<ReportModel> Share(StudyProtocol study, IReadOnlyList<ReportModel> models)
    {
        var tallied = models.Where(model => model.HasTotals).ToList();
        var onSlides = tallied.FindAll(model => study.ClinicalBaselineOf(model.Name) is not null);
        var clinical = tallied.Find(model => onSlides.Exists(other => study.ClinicalBaselineOf(other.Name) == model.Name));
        if (clinical is null)
            return models;

        // A hospital that has left between two models makes their totals differ in patients.
        onSlides.RemoveAll(model => !ListSites(model).SequenceEqual(ListSites(clinical)));
        var within = Reconcile(clinical, onSlides);
        var baseline = clinical with { Tally = clinical.Tally! with { ClinicalWithin = within } };
        return [.. models.Select(Connect)];

        ReportModel Connect(ReportModel model)
        {
            if (model.Name == clinical.Name)
                return baseline;
            if (!onSlides.Exists(other => other.Name == model.Name))
                return model;
            var tally = model.Tally! with { ClinicalWithin = within };
            return model with { Tally = tally, Clinical = baseline };
        }
    }

    private static IEnumerable<SiteId> ListSites(ReportModel model)
    {
        var tally = model.Tally!;
        return tally.Hospitals.Concat(tally.Further.SelectMany(group => group.Hospitals)).Select(hospital => hospital.Site);
    }

    private static ImmutableDictionary<PatientGroup, double> Reconcile(ReportModel clinical, List<ReportModel> onSlides)
    {
        var within = new Dictionary<PatientGroup, double>();
        var othersByGroup = onSlides.SelectMany(model => model.Tally!.ListFigures(model.Protocol)).ToLookup(figures => figures.Group);
        foreach (var baseline in clinical.Tally!.ListFigures(clinical.Protocol).Where(figures => figures.Within is not null))
        {
            var others = othersByGroup[baseline.Group].Where(figures => figures.Within is not null).ToList();
            if (others.Exists(figures => figures.OverClinical?.Hospitals != baseline.Within!.Hospitals))
                continue;
            var implied = others.Select(figures => figures.Within!.Figure.Value - figures.OverClinical!.Figure.Value);
            var mean = implied.Append(baseline.Within!.Figure.Value).Average();

            // No model's figure can exceed 1.
            var maxGain = others.Select(figures => figures.OverClinical!.Figure.Value).Append(0).Max();
            within[baseline.Group] = Math.Min(mean, 1 - maxGain);
        }

        return within.ToImmutableDictionary();
    }
}
