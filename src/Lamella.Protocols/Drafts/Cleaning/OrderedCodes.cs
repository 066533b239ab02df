using System.Text.RegularExpressions;

namespace Lamella.Protocols;

/// <summary>Recognises an outcome whose codes have an order, such as a grade, and reads it as a number or cuts it in two.</summary>
internal static partial class OrderedCodes
{
    private static readonly string[][] Scales =
    [
        ["0", "i", "ii", "iii", "iv", "v"],
        ["none", "low", "intermediate", "high"],
        ["none", "low", "medium", "high"],
        ["none", "mild", "moderate", "severe"],
    ];

    /// <summary>Lists the higher codes, cut where the classes are most equal in size; empty unless a draft has ordered classes.</summary>
    public static ImmutableArray<string> ListAboveCut(DraftPlan plan)
    {
        if (plan.Task.Spec is not MulticlassTask || FindNumbers(DraftGuess.TypeOf(plan.Outcome!).Codes) is not { } numbers)
            return [];

        var rising = plan.Task.Codes.OrderBy(code => numbers[CodeNormaliser.KeyOf(code)]).ToArray();
        var ranks = DraftGuess.ValuesOf(plan.Outcome!, rising);
        var included = ranks.Where((rank, row) => !double.IsNaN(rank) && plan.Rows[row].IsIncluded).ToList();
        var cuts = Enumerable.Range(1, rising.Length - 1);
        var best = cuts.MinBy(cut => Math.Abs(included.Count(rank => rank >= cut) - included.Count(rank => rank < cut)));
        return [.. rising[best..]];
    }

    /// <summary>Makes a hospital's column a number, and records for its map how codes such as G2 are read.</summary>
    /// <param name="common">The column with the cells of all hospitals.</param>
    /// <exception cref="LamellaException">The codes have no known order.</exception>
    public static DraftColumn ToNumber(DraftTable table, DraftColumn own, DraftColumn common)
    {
        var (type, codes) = DraftGuess.TypeOf(common);
        if (type != "code")
            return own;
        var numbers = FindNumbers(codes) ?? throw new LamellaException(ErrorCodes.UsageWrong,
            $"The codes of column '{common.Name}' have no known order: {string.Join(", ", codes)}.",
            "Leave out --as-number, or write numbers into the column.");

        var translations = new Dictionary<string, string>();
        foreach (var cell in own.Cells.Distinct())
        {
            if (numbers.TryGetValue(CodeNormaliser.KeyOf(cell), out var number) && cell != $"{number}")
                translations[cell] = $"{number}";
        }
        return TableCleaner.Replace(table, own, translations) with { IsNumber = true };
    }

    /// <summary>Gets the number that each code stands for, by the code's key; null if the codes have no known order.</summary>
    private static Dictionary<string, int>? FindNumbers(string[] codes)
    {
        var steps = codes.Select(CodeNormaliser.KeyOf).ToDictionary(key => key, key => AroundStep().Replace(key, ""));
        if (steps.Values.All(step => int.TryParse(step, out _)))
            return steps.ToDictionary(code => code.Key, code => int.Parse(code.Value));

        var scale = Array.Find(Scales, words => steps.Values.All(words.Contains));
        return scale is null ? null : steps.ToDictionary(code => code.Key, code => Array.IndexOf(scale, code.Value));
    }

    // What stands around the step in "Stage II", "G3", "pT1" or "2+".
    [GeneratedRegex(@"^(grade( group)?|stage|gleason|isup|score|rcb|trg|g|p?[tn](?=[0-9]))[ _-]?|\+\z")]
    private static partial Regex AroundStep();
}
