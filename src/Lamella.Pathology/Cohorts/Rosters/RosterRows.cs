namespace Lamella.Pathology;

/// <summary>Lists a cohort for people, with the hospital's own names.</summary>
internal static class RosterRows
{
    /// <summary>Lists each slide, or each patient in a study without slides.</summary>
    /// <param name="seed">The seed under which the cohort was read.</param>
    public static IEnumerable<RosterRow> List(Cohort cohort, ulong seed)
    {
        // A single fold is no cross-validation: its patients all train.
        var dealt = cohort.TestShare < 1 ? cohort.DealFolds?.Invoke(seed) : null;
        var folds = dealt ?? ImmutableDictionary<string, int>.Empty;
        var sets = cohort.Patients.ToDictionary(patient => patient.Id, _ => "test");
        foreach (var patient in cohort.Train)
            sets[patient.Id] = cohort.Validation.Contains(patient.Id) ? "validation" : "training";
        foreach (var id in folds.Keys.Where(sets.ContainsKey))
            sets[id] = "cross-validation";
        if (cohort.Slides.IsEmpty)
            return sets.Keys.Order(StringComparer.Ordinal).Select(id => Describe(id, slide: "", reason: ""));
        return cohort.Slides.Select(slide => Describe(slide.Patient, slide.Name, slide.Reason));

        RosterRow Describe(string patient, string slide, string reason)
        {
            if (reason.Length > 0)
                return new(patient, slide, Set: "", Fold: null, reason);
            if (!sets.TryGetValue(patient, out var set))
                return new(patient, slide, Set: "", Fold: null, "the patient is in no set of this study");
            return new(patient, slide, set, folds.TryGetValue(patient, out var fold) ? fold + 1 : null, Reason: "");
        }
    }

    /// <summary>Says how many slides and patients some cohorts have together.</summary>
    public static string Summarise(IReadOnlyList<Cohort> cohorts)
    {
        var patients = Readable.Counted(cohorts.Sum(cohort => cohort.Patients.Count()), "patient");
        var slides = cohorts.Sum(cohort => cohort.UsedSlides.Count());
        return slides == 0 ? $"The study uses {patients}." : $"The study uses {Readable.Counted(slides, "slide")} of {patients}.";
    }
}
