using System.Text.RegularExpressions;

namespace Lamella.Protocols;

/// <summary>Finds the column that states the slides' stains, and chooses the stain of a draft.</summary>
internal static partial class DraftStain
{
    /// <summary>Longer cells are remarks, which may mention a stain.</summary>
    private const int MaxNameLength = 50;

    public static DraftColumn? FindColumn(DraftTable table) =>
        CommonColumns.Find(table, Stains.Column) ?? table.Columns.FirstOrDefault(HoldsStains);

    /// <summary>Chooses H&amp;E, unless no slide is stated to have it and most have another stain.</summary>
    /// <param name="patients">For each patient, the stain of each slide that the criteria select; empty if unknown.</param>
    public static string Choose(List<List<string>> patients)
    {
        var stated = patients.SelectMany(stains => stains).Where(stain => stain.Length > 0).Distinct().DistinctBy(Stains.KeyOf).ToList();
        if (stated.Count == 0 || stated.Exists(Stains.IsRoutine))
            return Stains.Routine;

        // Some tables name only the special stains. Nearly every patient then also has a slide without one.
        if (2 * patients.Count(stains => stains.Contains("")) > patients.Count)
            return Stains.Routine;
        stated.Remove(Stains.Unnamed);
        return stated is [var only] ? only : Stains.Any;
    }

    private static bool HoldsStains(DraftColumn column)
    {
        var words = ColumnName.ToWords(column.Name);
        var values = column.Cells.Distinct().ToList();
        if (PlainName().IsMatch(words) && values.Exists(Marker().IsMatch))
            return true;

        // Names of files may contain their stain, and HE alone is also a state of Germany.
        var isShortList = 2 * values.Count <= column.Cells.Length && values.TrueForAll(value => value.Length <= MaxNameLength);
        return isShortList && !Remark().IsMatch(words) && values.Exists(Stains.IsRoutine)
            && (PlainName().IsMatch(words) || values.Exists(Marker().IsMatch));
    }

    [GeneratedRegex(@"^((slide|histo\w*) )?(stain(s|ing)?|f(\u00e4|ae?)rbung|colou?ra\w+|tinci[o\u00f3]n|kleuring|dye)"
        + @"( ?(type|name|code|method))?\z")]
    private static partial Regex PlainName();

    [GeneratedRegex(@"comment|remark|note|basis|diagnos|detect|confirm|kommentar|bemerkung")]
    private static partial Regex Remark();

    [GeneratedRegex(@"\b(ihc|ki.?67|mib.?1|her.?2|er|pg?r|pd.?l1|p(16|40|53|63)|c[dk].?[0-9]+|pas|giemsa|trichrome?|masson|evg)\b",
        RegexOptions.IgnoreCase)]
    private static partial Regex Marker();
}
