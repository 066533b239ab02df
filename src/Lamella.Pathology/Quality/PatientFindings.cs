namespace Lamella.Pathology;

/// <summary>Findings that depend on a slide's patient and on its copies. A scan and an extraction have the same.</summary>
internal static class PatientFindings
{
    private static readonly Finding Missing = new(FindingCodes.NoPatient, SlideVerdict.Warning, "The clinical table has no patient for "
        + "this slide, or two that match. Studies cannot use the slide until you correct the table.");

    private static readonly Finding Ambiguous = new(FindingCodes.NoPatient, SlideVerdict.Warning, "Another slide in another folder has "
        + "the same name, so the clinical table does not say which is the patient's. Write folder and name in the table's column of "
        + "slides, such as 2019/1043.tif, or rename the files.");

    private static readonly Finding Dropped = new(FindingCodes.NoPatient, SlideVerdict.Warning, "The archive no longer lists this slide "
        + "under the patient's identifier, so studies do not use it. If that is wrong, have the archive corrected, and extract again.");

    public static Finding Withdrawn { get; } =
        new(FindingCodes.Withdrawn, SlideVerdict.Refused, "The patient has withdrawn consent, so the slide is not encoded.");

    /// <summary>Adds the finding for a slide without a patient, or removes an earlier one.</summary>
    /// <param name="isMissing">True if there is a table, but no patient for the slide.</param>
    /// <param name="isAmbiguous">True if the reason is another slide of the same name.</param>
    /// <param name="isDropped">True if the reason is that the archive no longer lists the slide.</param>
    public static IReadOnlyList<Finding> Update(IEnumerable<Finding> findings, bool isMissing, bool isAmbiguous, bool isDropped = false)
    {
        var others = findings.Where(finding => finding.Code != FindingCodes.NoPatient);
        if (!isMissing)
            return [.. others];
        if (isDropped)
            return [.. others, Dropped];
        return [.. others, isAmbiguous ? Ambiguous : Missing];
    }

    /// <summary>Creates the finding for a copy of a slide.</summary>
    /// <param name="patient">Its patient; empty if unknown.</param>
    /// <param name="used">The file that is used, and its patient.</param>
    public static Finding OfDuplicate(string patient, (string File, string Patient) used) => new(FindingCodes.Duplicate,
        SlideVerdict.Refused,
        used.Patient.Length > 0 && patient.Length > 0 && used.Patient != patient
            ? "The same slide exists under another name for another patient. Correct the clinical table."
            : "The same slide exists under another name. It is used only once.")
    {
        UsedFile = used.File,
    };
}
