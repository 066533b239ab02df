using System.Text.RegularExpressions;

namespace Lamella.Site;

/// <summary>How a table was matched to the variables of a question or study. It has names of columns and codes, and no row.</summary>
/// <param name="Subject">The hash of the question or study.</param>
/// <param name="Map">What the form has fields for. Its table has no folder.</param>
/// <param name="MoreLines">The further lines that a steward typed into the form.</param>
internal sealed partial record PastMatching(string Subject, ImmutableArray<Variable> Dictionary, SiteMap Map, string MoreLines,
    DateTimeOffset Time)
{
    internal TableMap Table => Map.Tables[0];

    /// <exception cref="LamellaException">The cohort's map is invalid.</exception>
    public static PastMatching Of(string subject, ImmutableArray<Variable> dictionary, SiteCohort cohort, SiteFolder folder)
    {
        // Writing the map drops the keys that the form has no field for, such as paths and filters.
        var whole = MapReader.ParseOrThrow(cohort.MapText, cohort.MapFile);
        var answers = MapWriter.Write(whole);
        var moreLines = "";

        // A map from the console starts with the form's answers, and continues with the further lines.
        var start = string.Concat(StartOfKey().Split(cohort.MapText).TakeWhile(StartOfKey().Split(answers).ToHashSet().Contains));
        if (start.StartsWith("tables:", StringComparison.Ordinal) && Path.GetDirectoryName(cohort.MapFile) == Path.GetFullPath(folder.Maps))
        {
            answers = start;
            moreLines = cohort.MapText[start.Length..];
        }

        var table = new TableMap(Path.GetFileName(cohort.Table ?? whole.Tables[0].File), whole.Tables[0].Patient);
        var map = MapReader.ParseOrThrow(answers, cohort.MapFile) with { Tables = [table] };
        return new PastMatching(subject, dictionary, map, moreLines, cohort.Added);
    }

    /// <summary>Gets whether a variable was matched. One with another unit or other codes is another variable.</summary>
    public bool Has(Variable variable) => Dictionary.Any(known =>
        known.Name == variable.Name && known.Type == variable.Type && known.Unit == variable.Unit
        && known.Codes.ToHashSet().SetEquals(variable.Codes));

    [GeneratedRegex(@"^(?=\S)", RegexOptions.Multiline)]
    private static partial Regex StartOfKey();
}
