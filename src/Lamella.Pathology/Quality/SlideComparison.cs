namespace Lamella.Pathology;

/// <summary>Gives slides the findings that only a comparison with all others shows. Each run decides them again, and bags stay.</summary>
internal static class SlideComparison
{
    private static readonly Finding Exclusion = new(FindingCodes.ExcludedByHand, SlideVerdict.Warning,
        "A pathologist has excluded this slide, so studies leave it out.");

    private static readonly Finding OfTwoPatients = new(FindingCodes.TwoPatients, SlideVerdict.Warning, "The same slide exists under "
        + "another name for another patient, so studies use it for neither. Correct the clinical table, or remove the wrong file.");

    /// <summary>Gets the slides in the same order, with their current findings.</summary>
    /// <param name="corrections">Those of the slides' store; null without a store.</param>
    public static List<SlideRecord> Judge(IEnumerable<SlideRecord> all, StoredCorrections? corrections = null)
    {
        var slides = all.Select(slide => WithFindings(slide, slide.Findings.Where(finding => !IsOwn(finding)))).ToList();

        var copies = slides.Where(slide => slide.Has(FindingCodes.Duplicate) && slide.Patient.Length > 0).ToLookup(slide => slide.Slide);
        var shared = slides.Where(slide => IsUsable(slide) && copies[slide.Slide].Any(copy => copy.Patient != slide.Patient));
        slides = AddFindings(slides, shared.Select(slide => (slide.File, OfTwoPatients)));

        // Exclusions come first, so that another scan of the same glass takes the place of an excluded one.
        var excluded = slides.Where(slide => corrections?.IsExcluded(slide.Slide) is true);
        slides = AddFindings(slides, excluded.Select(slide => (slide.File, Exclusion)));
        slides = AddFindings(slides, PatientIdCheck.Find(slides.Where(IsUsable)));
        return AddFindings(slides, new RescanCheck(slides.Where(IsUsable)).Find());
    }

    /// <summary>Gets whether such a finding keeps a slide out of studies.</summary>
    public static bool LeavesOut(SlideRecord slide) => slide.Has(FindingCodes.ExcludedByHand) || slide.Has(FindingCodes.Deleted)
        || slide.Has(FindingCodes.Rescan) || (slide.Has(FindingCodes.OtherPatient) && !PatientIdCheck.IsConfirmed(slide));

    public static bool IsOwn(Finding finding) =>
        finding.Code is FindingCodes.Rescan or FindingCodes.OtherPatient or FindingCodes.ExcludedByHand or FindingCodes.TwoPatients;

    private static bool IsUsable(SlideRecord slide) => slide.TilesInBag > 0 && slide.Patient.Length > 0 && !LeavesOut(slide);

    private static List<SlideRecord> AddFindings(List<SlideRecord> slides, IEnumerable<(string File, Finding Finding)> found)
    {
        var byFile = found.ToLookup(item => item.File, item => item.Finding);
        return slides.ConvertAll(slide => WithFindings(slide, slide.Findings.Concat(byFile[slide.File])));
    }

    private static SlideRecord WithFindings(SlideRecord slide, IEnumerable<Finding> findings)
    {
        Finding[] all = [.. findings];
        return slide with { Findings = all, Verdict = SlideJudge.Overall(all) };
    }
}
