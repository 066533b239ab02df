namespace Lamella.Protocols;

/// <summary>
/// Says what the marks in a table's split column mean. Validation patients join the training set, because the folds of that set
/// are the validation.
/// </summary>
internal static class SplitMarks
{
    private static readonly string[] Validation = ["val", "valid", "validation", "dev"];

    public static bool IsTraining(string cell) => CodeNormaliser.KeyOf(cell) == "train" || IsValidation(cell);

    public static bool IsTest(string cell) => CodeNormaliser.KeyOf(cell) == "test";

    /// <summary>Lists the marks of the training set, for a map.</summary>
    public static List<string> ListTraining(DraftColumn split) => ["train", .. DraftGuess.Spellings(split).Values.Where(IsValidation)];

    /// <summary>Tells the author of a draft what becomes of the rows that are marked neither train nor test.</summary>
    public static IEnumerable<string> Describe(DraftColumn split)
    {
        var column = YamlText.Of(split.Name);
        foreach (var mark in DraftGuess.Spellings(split).Values.Where(IsValidation))
            yield return $"Patients marked {mark} in column {column} join the training set, whose folds are the validation. "
                + "The maps can change this.";
        var unused = split.Cells.Count(cell => !IsTraining(cell) && !IsTest(cell));
        if (unused > 0)
            yield return $"The study leaves out {Readable.Counted(unused, "row")} with another mark than train, val or test in column "
                + $"{column}. To use such rows, add their marks to 'split' in the maps.";
    }

    private static bool IsValidation(string cell) => Validation.Contains(CodeNormaliser.KeyOf(cell));
}
