using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>
/// Finds DICOM slides whose PatientID is not the table's. Many tables have study numbers instead, so a difference counts only where the
/// ids of at least two thirds of the patients agree.
/// </summary>
internal static partial class PatientIdCheck
{
    private const string Fault = "The slide's PatientID differs from its patient in the table, although they agree for most patients.";

    /// <param name="usable">Usable slides that have a patient.</param>
    public static IEnumerable<(string File, Finding Finding)> Find(IEnumerable<SlideRecord> usable)
    {
        // An id such as ANONYMOUS or 0000 names nobody.
        var stated = usable.Where(slide => slide.Description?.PatientId.AsSpan().ContainsAnyInRange('1', '9') is true).ToList();
        var patients = stated.DistinctBy(slide => slide.Patient).Count();
        var agreeing = stated.Where(Agrees).DistinctBy(slide => slide.Patient).Count();
        if (3 * agreeing < 2 * patients)
            return [];
        return stated.Where(slide => !Agrees(slide)).Select(slide => (slide.File, CreateFinding(slide)));
    }

    /// <summary>Gets whether the table names a slide by its UID, which no typing error turns into a stranger's.</summary>
    public static bool IsConfirmed(SlideRecord slide) => slide.Description is { } described && described.Name == described.Series;

    private static Finding CreateFinding(SlideRecord slide)
    {
        var advice = IsConfirmed(slide)
            ? "Studies use the slide, because the table names it by its SeriesInstanceUID. Check that row."
            : "Studies do not use the slide. Correct the table. If the slide is this patient's, name it there by its SeriesInstanceUID.";
        return new Finding(FindingCodes.OtherPatient, SlideVerdict.Warning, $"{Fault} {advice}");
    }

    private static bool Agrees(SlideRecord slide) => KeyOf(slide.Patient) == KeyOf(slide.Description!.PatientId);

    /// <summary>Gets what all spellings of an id have in common.</summary>
    public static string KeyOf(string id) => PunctuationOrLeadingZeros().Replace(id, "").ToUpperInvariant();

    [GeneratedRegex(@"[\W_]|(?<![0-9])0+(?=[0-9])")]
    private static partial Regex PunctuationOrLeadingZeros();
}
