using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Finds the column with the patient's id by its name. Values cannot tell it, since an age may look like an id.</summary>
internal static partial class PatientColumnName
{
    /// <summary>Gets whether a column has a usual name for the patient's id.</summary>
    public static bool IsUsual(string name) => Usual().IsMatch(name);

    /// <summary>Gets whether a column is named like a participant's id in a trial, a registry or another language.</summary>
    internal static bool IsOfParticipant(string name) => Participant().IsMatch(ColumnName.ToWords(name));

    [GeneratedRegex(@"^((bcr )?patient|pat|pt|case|u?subj(ect)?|participant|donor|person|trial|study|record|(cases? )?submitter)"
        + @" ?(id|identifier|nr|no|number|code|barcode)\z|^(participant|donor|pseudonym)\z"
        + @"|^((id|n[or\u00ba]?|n[u\u00fa]m([e\u00e9]ro)?|c[o\u00f3]d(e|igo|ice)) (d[eiou]l? )?)?"
        + @"(pati[e\u00eb]nte?|pa[cz]iente?|doente|pacjenta?|\u60a3\u8005)( ?(id|nr|nummer|code|\u756a\u53f7|\u7f16\u53f7))?\z")]
    private static partial Regex Participant();

    [GeneratedRegex("^(patient(en)?|pid|case|subject|person|mrn|fall)([ _-]?(id|nr|no|number|nummer))?\\z|^id\\z", RegexOptions.IgnoreCase)]
    private static partial Regex Usual();
}
