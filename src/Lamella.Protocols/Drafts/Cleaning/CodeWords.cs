namespace Lamella.Protocols;

/// <summary>Knows the words of frequent codes in several languages. A meaning is named by its English word.</summary>
internal static class CodeWords
{
    public const string Yes = "yes", No = "no", Positive = "positive", Negative = "negative", Female = "female";

    /// <summary>Gets the pairs of meanings that answer a question with yes and no.</summary>
    public static ImmutableArray<(string Yes, string No)> Answers { get; } = [(Yes, No), (Positive, Negative), ("present", "absent")];

    /// <summary>Each line has the words of one meaning, without accents, spaces or hyphens.</summary>
    private static readonly string[] Lines =
    [
        "positive pos positiv positif positivo positiva positief pozitif pozytywny dodatni \u967d\u6027 \u9633\u6027 \uc591\uc131",
        "negative neg negativ negatif negativo negativa negatief negatywny ujemny \u9670\u6027 \u9634\u6027 \uc74c\uc131",
        "present presente vorhanden aanwezig",
        "absent absente ausente assente nichtvorhanden afwezig",
        "female woman women weiblich frau femme feminin femenino feminino mujer mulher femmina femminile donna vrouw kvinna kvinde kobieta "
            + "\u5973 \u5973\u6027",
        "male man men mannlich maennlich mann homme masculin masculino hombre varon homem maschio maschile uomo mand mezczyzna "
            + "\u7537 \u7537\u6027",
        "left lt links li gauche izquierda izquierdo esquerda esquerdo sinistra sinistro",
        "right rt rechts re droit droite derecha derecho direita direito destra destro",
        "low niedrig faible bajo baja baixo baixa basso bassa laag",
        "intermediate intermediar intermediaer intermediaire intermedio intermedia intermediario",
        "high hoch eleve elevee alto alta hoog",
        "moderate moderat massig modere moderee moderado moderada moderato",
        "dead died deceased tot verstorben gestorben decede decedee fallecido fallecida falecido falecida deceduto deceduta overleden",
        "alive living lebt lebend vivant vivante vivo viva levend",
        "mutated mut mutant mutation mutiert mute mutee mutado mutada mutato",
        "wildtype wt wildtyp wild sauvage",
        "premenopausal premenopause pramenopausal praemenopausal",
        "postmenopausal postmenopause",
        "benign benigne benigno gutartig",
        "malignant maligne maligno bosartig",
        "ductal duktal duttale",
        "lobular lobulaer lobulaire lobulare",
        "adenocarcinoma adenokarzinom adenocarcinome",
        "squamous",
        "responder",
        "nonresponder",
    ];

    private static readonly Dictionary<string, string> Meanings = Lines
        .Select(line => line.Split(' '))
        .SelectMany(words => words, (words, word) => (word, words[0]))
        .ToDictionary();

    /// <summary>Gets the meaning of a word; null if it is unknown. A single Latin letter has none by itself.</summary>
    /// <param name="word">A code in lower case, without spaces or hyphens.</param>
    public static string? MeaningOf(string word)
    {
        if (word is [>= 'a' and <= 'z'])
            return null;
        if (YesNo.Of(word, []) is { } isYes)
            return isYes ? Yes : No;
        return Meanings.GetValueOrDefault(PlainLetters.Of(word));
    }
}
