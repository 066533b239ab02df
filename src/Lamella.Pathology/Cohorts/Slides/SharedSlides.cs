namespace Lamella.Pathology;

/// <summary>
/// Finds slides that still count twice after each hospital has selected its own: those at two hospitals, which only a simulation can
/// compare, and all copies in a protocol without <see cref="StudyProtocol.Stain"/>.
/// </summary>
internal sealed class SharedSlides
{
    private const int MaxNamed = 10;

    private readonly StudyProtocol protocol;
    private readonly List<List<(SiteId Site, StudySlide Slide)>> copies;

    public SharedSlides(StudyProtocol protocol, IEnumerable<Cohort> cohorts)
    {
        this.protocol = protocol;
        var slides = cohorts.SelectMany(cohort => cohort.UsedSlides, (cohort, slide) => (cohort.Site, Slide: slide)).ToList();
        copies = SlideCopies.Find(slides, item => item.Slide);
    }

    /// <summary>Lists an error for each hospital that has copies of another's slides.</summary>
    public IEnumerable<(SiteId Site, LamellaException Fault)> ListFaults()
    {
        if (protocol.Stain is null)
            yield break;
        var pairs = copies.SelectMany(same => same.Skip(1), (same, copy) => (Original: same[0], Copy: copy));
        foreach (var hospital in pairs.GroupBy(pair => pair.Copy.Site))
        {
            var named = hospital.Take(MaxNamed)
                .Select(pair => $"{pair.Copy.Slide.Patient} ({pair.Original.Slide.Patient} at {pair.Original.Site})");
            var fault = $"{hospital.Key} has {Readable.Counted(hospital.Count(), "slide")} identical to slides of another hospital, so a "
                + $"model would be tested on what it was trained on. {(hospital.Count() > MaxNamed ? "First patients" : "Patients")}: "
                + $"{string.Join(", ", named)}.";
            yield return (hospital.Key, new(ErrorCodes.PatientInTwoSplits, fault, "Remove these patients from one hospital's rows."));
        }
    }

    /// <summary>Lists the warnings. They name no patient.</summary>
    public IEnumerable<string> ListWarnings()
    {
        if (protocol.Stain is null && copies.Count > 0)
        {
            yield return $"Warning: the study has identical copies of {Readable.Counted(copies.Count, "slide")}, so its results may be "
                + $"too good. To count each slide once, add to the protocol: stain: {Stains.Any}";
        }
    }
}
