using System.Text.RegularExpressions;

namespace Lamella.Protocols;

/// <summary>Recognises a column of remarks that has so few different cells that it looks like a list of codes.</summary>
internal static partial class RemarksGuess
{
    /// <summary>A cell of so many words is a phrase.</summary>
    private const int MinWords = 3;

    /// <param name="patients">The number of patients who have each of the column's codes.</param>
    public static bool HasRemarks(string name, Dictionary<string, int> patients)
    {
        var rare = patients.Keys.Where(code => patients[code] < Variable.MinPatientsOfCode && code.Any(char.IsLetter)).ToList();
        if (RemarksName().IsMatch(ColumnName.ToWords(name)))
            return rare.Count > 0;

        // Codes repeat, whereas a remark is written for one patient.
        var ownPhrases = rare.Count(code => patients[code] == 1 && code.Split(' ').Length >= MinWords);
        return ownPhrases >= 2 && 2 * ownPhrases >= patients.Count;
    }

    [GeneratedRegex(@"\b(remarks?|comments?|notes?|free ?text|bemerkung(en)?|anmerkung(en)?|kommentare?|remarques?|commentaires?)\b")]
    private static partial Regex RemarksName();
}
