namespace Lamella.Worker;

/// <summary>
/// Asks whether the kind of specimen depends on the outcome. A cohort may well have biopsies of some patients and resections of others.
/// But if only those without a response were resected, a model learns that.
/// </summary>
internal sealed class SpecimenCheck(StudyProtocol protocol, IReadOnlyList<InventoriedSite> sites)
{
    /// <summary>The p-value of Fisher's exact test, below which a kind lies with one outcome for a reason.</summary>
    private const double ByChance = 0.001;

    /// <summary>Advanced tumours are resected less often, which gives smaller differences between the outcomes' shares than this.</summary>
    private const double MinDifference = 0.4;

    public IEnumerable<InventoryDoubt> ListDoubts()
    {
        if (protocol.Task is RegressionTask || protocol.Inputs.Bags is null)
            yield break;

        foreach (var kind in new[] { SpecimenKind.Treated, SpecimenKind.Resection })
        {
            var patients = sites.SelectMany(site => ListPatients(site, kind)).ToList();
            if (!patients.Select(patient => patient.Outcome).Distinct().Any(outcome => IsOfOutcome(patients, outcome)))
                continue;

            var count = patients.Count(patient => patient.HasKind);
            var finding = $"The slides of {count:N0} of {patients.Count:N0} patients are {kind.Name}, and that depends on the outcome.";
            yield return SlideMixtures.Stop(finding, kind.Name) with
            {
                ByOption = "Use one kind of specimen for all patients: move the other files out, or choose with --include specimen=VALUE.",
                ByMap = "Use one kind of specimen for all patients: remove the other slides, or choose under 'where' in the site's map.",
            };
        }
    }

    private static bool IsOfOutcome(List<(float Outcome, bool HasKind)> patients, float outcome)
    {
        var own = patients.FindAll(patient => patient.Outcome == outcome);
        var marked = patients.Count(patient => patient.HasKind);
        var ownMarked = own.Count(patient => patient.HasKind);
        var difference = ((double)ownMarked / own.Count) - ((double)(marked - ownMarked) / (patients.Count - own.Count));
        return difference >= MinDifference && Hypergeometric.UpperTail(patients.Count, own.Count, marked, ownMarked) < ByChance;
    }

    private IEnumerable<(float Outcome, bool HasKind)> ListPatients(InventoriedSite site, SpecimenKind kind)
    {
        // Whoever names several kinds in a criterion has asked for their mixture.
        var chosen = (protocol.Include ?? []).Select(criterion => criterion.Variable).Concat(site.Source.Map.Where.Keys);
        var columns = site.ListColumns().Where(SlideColumns.DescribesSlides).Except(chosen, StringComparer.OrdinalIgnoreCase).ToList();
        var slides = site.Cohort.UsedSlides.ToLookup(slide => slide.Patient, slide => new SlideName(slide));
        foreach (var patient in site.Places.Patients)
        {
            var isStated = columns.Exists(column => kind.IsStatedBy(site.ReadCell(patient.Id, column)));
            yield return (patient.OutcomeValue, isStated || slides[patient.Id].Any(name => name.States(kind)));
        }
    }
}
