using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Lists a study's roster with the hospital's own names. A study without a roster gets the one that it would have now.</summary>
/// <param name="Map">The cohort's map; paths in full.</param>
internal sealed record RosterJob(StudyUse Study, SiteMap Map) : JobSpec
{
    public const string FileName = "roster.csv";

    public static JobAnswer<RosterList> Answer { get; } = new();

    /// <summary>Gets the folder for <see cref="FileName"/>. With one, the answer has no rows, so that the site may read it.</summary>
    public string? Output { get; init; }

    [JsonIgnore]
    public override IEnumerable<string> Reads => FilesOf(Map);

    [JsonIgnore]
    public override string? Writes => Output;
}

/// <summary>A roster for people.</summary>
/// <param name="Summary">Sentences with counts, and without names.</param>
internal sealed record RosterList(string Title, ImmutableArray<string> Summary, ImmutableArray<RosterRow> Rows)
{
    public string ToCsv()
    {
        var text = new StringBuilder("patient,slide,used,set,fold,reason\n");
        foreach (var row in Rows)
        {
            string[] cells = [row.Patient, row.Slide, row.IsUsed ? "yes" : "no", row.Set, $"{row.Fold}", row.Reason];
            text.AppendJoin(',', cells.Select(CsvCell.Write)).Append('\n');
        }

        return text.ToString();
    }
}

/// <summary>A slide of a roster, or a patient in a study without slides.</summary>
/// <param name="Fold">The fold that tests the patient under the first seed, from 1.</param>
/// <param name="Reason">Why it is left out; for a used one, what has changed since the study.</param>
internal sealed record RosterRow(string Patient, string Slide, string Set, int? Fold, string Reason)
{
    [JsonIgnore]
    public bool IsUsed => Set.Length > 0;
}
