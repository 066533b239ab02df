using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Recognises the columns that say what kind of slide a row is about.</summary>
internal static partial class SlideColumns
{
    /// <summary>Gets whether a column's name is one for the specimen, for the time at which it was taken, or for the stain.</summary>
    public static bool DescribesSlides(string column) => Kind().IsMatch(column);

    [GeneratedRegex(@"\A(stain(ing)?|specimen|material|time.?point|(stain|specimen|sample|tissue|slide).?(type|kind|tim(e|ing)))\z",
        RegexOptions.IgnoreCase)]
    private static partial Regex Kind();
}
