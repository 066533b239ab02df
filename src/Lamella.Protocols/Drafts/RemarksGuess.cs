using System.Text.RegularExpressions;

namespace Lamella.Protocols;

/// <summary>Recognises a column of remarks that has so few different cells that it looks like a list of codes.</summary>
internal static partial class RemarksGuess
{
    /// <summary>A cell of so many words is a phrase.</summary>
    private const int MinWords = 3;

    /// <param name="patients">The number of patients who have each of the column's codes.</param>
    public static bool HasRemarks(DraftColumn column, Dictionary<string, int> patients)
    {
        // A "Note" or "nota" that contains numbers is a grade.
        var texts = DraftGuess.TypeOf(column).Codes.Where(code => code.Any(char.IsLetter)).ToList();
        if (texts.Count == 0)
            return false;

        var name = PlainLetters.Of(ColumnName.ToWords(column.Name));
        if (RemarksName().IsMatch(name))
            return true;
        return HasOwnPhrases(patients) || HasMessages(texts) || HasOccasionalPhrases(column, texts);
    }

    /// <summary>Codes repeat, whereas most remarks are written for one patient.</summary>
    private static bool HasOwnPhrases(Dictionary<string, int> patients)
    {
        var ownPhrases = patients.Count(code => code.Value == 1 && code.Key.Any(char.IsLetter) && IsPhrase(code.Key));
        return ownPhrases >= 2 && 2 * ownPhrases >= patients.Count;
    }

    /// <summary>A code names a finding, whereas a remark is a sentence, or is about the work on a case.</summary>
    private static bool HasMessages(List<string> texts)
    {
        var messages = texts.Count(IsMessage);
        return messages >= 2 && 3 * messages >= texts.Count;
    }

    /// <summary>A finding is recorded for most patients, whereas a remark is the exception.</summary>
    private static bool HasOccasionalPhrases(DraftColumn column, List<string> texts)
    {
        if (2 * column.Cells.Count(cell => cell.Length == 0) < column.Cells.Length)
            return false;

        var phrases = texts.Count(text => IsMessage(text) || (IsPhrase(text) && !Finding().IsMatch(ToPlain(text))));
        return 2 * phrases >= texts.Count;
    }

    private static bool IsPhrase(string text) => text.Split(' ').Length >= MinWords;

    private static bool IsMessage(string text)
    {
        var endsLikeSentence = text[^1] is '!' or '?' or '\u3002' || (IsPhrase(text) && FullStop().IsMatch(text));
        return endsLikeSentence || MessageWord().IsMatch(ToPlain(text));
    }

    private static string ToPlain(string text) => PlainLetters.Of(CodeNormaliser.KeyOf(text));

    // In western, northern and eastern European languages, Turkish, Russian, Greek, Japanese, Chinese and Korean.
    [GeneratedRegex(@"\b(remarks?|comments?|notes?|memos?|annotations?|free ?text|freitext|texte? libre|(additional|other|further) info\w*"
        + @"|hinweise?|notiz(en)?|sonstiges|besonderheit(en)?|remarques?|observations|observac(ion|iones|ao|oes)|notas?|anotac\w+"
        + @"|osservazion[ei]|annotazion[ei]|comment[io]|comm?entari(os?|i)?|commentaires?|commentaar|notities?|toelichting"
        + @"|anteckning(ar)?|merknad(er)?|uwag[ai]|poznamk[ay]|megjegyzes(ek)?|huomautu\w+|notlar|yorum(lar)?|aciklama(lar)?)[0-9]*\b"
        + @"|^(obs|observation|misc|info)\z|bemerkung|anmerkung|komm?ent(ar|aar|ti)|opmerking|bem(ae|\u00e6)rkning|anmarkning"
        + @"|\u043f\u0440\u0438\u043c\u0435\u0447\u0430\u043d|\u043a\u043e\u043c\u043c?\u0435\u043d\u0442\u0430\u0440"
        + @"|\u03c3\u03c7\u03cc\u03bb\u03b9|\u5099\u8003|\u30b3\u30e1\u30f3\u30c8|\u30e1\u30e2|\u5907\u6ce8|\u5099\u8a3b|\ube44\uace0")]
    private static partial Regex RemarksName();

    // Requests, verbs of a sentence, and the work of an office or a laboratory.
    [GeneratedRegex(@"\b(see|please|ask(ed)?|call(ed)?|phoned|sent|moved|requested|ordered|discussed|reviewed|seen|waiting|todo|to do"
        + @"|was|were|has been|needs?|should|must|will|dr|prof|patient|re ?-?(cut|scan|stain|check)\w*|check|checked (by|with|twice)"
        + @"|second opinion|tumou?r board|consent|out of focus|blurr\w+|faded|folds?|folded|scanned|archived?|(slide|block|scan)s? \w+"
        + @"|siehe|bitte|wurden?|fehlt|angefordert|nachfragen|verzogen|umgezogen|\w*pruf(en|t)|nachge\w+|nachschnitt|zweitmeinung"
        + @"|patientin|unscharf|erneut|voir|revoir|verifier|relecture|demandee?|patiente|ver|revisar|paciente|solicitad[oa]"
        + @"|vedi|vedere|paziente|verificare?|zie|opnieuw|opgevraagd)\b")]
    private static partial Regex MessageWord();

    // After a short word, it ends an abbreviation.
    [GeneratedRegex(@"\p{L}{5}\.\z")]
    private static partial Regex FullStop();

    [GeneratedRegex(@"om[ae]?s?\b|cancer|tumou?r|ectom|therap|smok|invasi|differen|grade|stage|lobe|quadrant|node|mutat|positiv|negativ")]
    private static partial Regex Finding();
}
