using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Finds the column with the patient's id by its name. Values cannot tell it, since an age may look like an id.</summary>
public static partial class PatientColumnName
{
    /// <summary>Gets whether a column has a usual name for the patient's id.</summary>
    public static bool IsUsual(string name) => Usual().IsMatch(name);

    /// <summary>Gets whether a column has one of the longer names that trials and registries give to a participant's id.</summary>
    internal static bool IsOfParticipant(string name) => Participant().IsMatch(ColumnName.ToWords(name));

    [GeneratedRegex(@"^((bcr )?patient|pat|pt|case|u?subj(ect)?|participant|donor|person|trial|study|record|(cases? )?submitter)"
        + @" ?(id|identifier|nr|no|number|code|barcode)\z|^(participant|donor|pseudonym)\z")]
    private static partial Regex Participant();

    [GeneratedRegex("^(patient(en)?|pid|case|subject|person|mrn|fall)([ _-]?(id|nr|no|number|nummer))?\\z|^id\\z", RegexOptions.IgnoreCase)]
    private static partial Regex Usual();
}
