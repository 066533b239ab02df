namespace Lamella.Protocols;

/// <summary>Joins tables and sheets of the same patients for a draft, as a site's map will.</summary>
/// <remarks>
/// Sheets are joined if they have mostly the same ids and mostly other columns. So are files, unless their ids are small numbers,
/// which two hospitals may share.
/// </remarks>
internal static class TableJoin
{
    /// <summary>Numbers below this may just count the patients of each hospital.</summary>
    private const int MinOwnNumber = 1000;

    /// <summary>Gets a table with the columns of another added; null if that has none of its patients.</summary>
    /// <param name="patient">The first table's column of ids; empty: guessed.</param>
    /// <param name="isNamed">Whether the author says that they are the same patients. If not, ids and columns must show it.</param>
    public static DraftTable? TryAdd(DraftTable first, DraftTable other, string patient, bool isNamed)
    {
        if ((CommonColumns.Find(first, patient) ?? IdColumns.List(first).FirstOrDefault()) is not { } ids)
            return null;
        var keys = ids.Cells.Where(id => id.Length > 0).Select(CodeNormaliser.KeyOfId).ToHashSet();
        int CountKnown(DraftColumn column) =>
            column.Cells.Where(id => id.Length > 0).Select(CodeNormaliser.KeyOfId).Distinct().Count(keys.Contains);
        var own = CommonColumns.Find(other, ids.Name) ?? IdColumns.List(other).MaxBy(CountKnown)
            ?? (isNamed ? other.Columns.MaxBy(CountKnown) : null);
        if (own is null || CountKnown(own) == 0)
            return null;
        var isSame = 2 * CountKnown(own) >= Math.Min(keys.Count, own.Cells.Distinct().Count())
            && 2 * other.Columns.Count(c => c != own && CommonColumns.Find(first, c.Name) is null) >= other.Columns.Length
            && (other.File == first.File || !keys.All(id => int.TryParse(id, out var number) && number < MinOwnNumber));
        return isNamed || isSame ? first with { Joined = first.Joined.Add(new JoinedTable(other, own.Name)) } : null;
    }

    /// <summary>Names a table for a message.</summary>
    public static string NameOf(DraftTable table) => table.Sheet.Length > 0 ? $"sheet '{table.Sheet}' of {table.File}" : table.File;

    /// <summary>Makes one table of all. A patient with several rows in any of them has as many.</summary>
    /// <param name="ids">The first table's column of ids.</param>
    /// <param name="hospitals">The column whose hospitals may number their own patients; empty for none.</param>
    public static DraftTable Apply(DraftTable table, string ids, string hospitals) =>
        table.Joined.Aggregate(table, (first, joined) => Join(new JoinedTable(first, ids), joined, hospitals));

    /// <summary>Gets whether a column of both tables tells patients with the same id apart.</summary>
    public static bool AreJoinedBy(JoinedTable first, JoinedTable other, string column) =>
        column.Length > 0 && RepeatedIds.AreJoinedBy(ListStated(first, column), ListStated(other, column));

    private static List<(string Id, string Hospital)> ListStated(JoinedTable part, string column) =>
        [.. CommonColumns.Named(part.Table, part.Patient)!.Cells.Zip(CommonColumns.Find(part.Table, column)?.Cells ?? [])];

    private static DraftTable Join(JoinedTable first, JoinedTable other, string hospitals)
    {
        var column = AreJoinedBy(first, other, hospitals) ? hospitals : null;
        var otherRows = ListPatients(other, column).Index().Where(row => row.Item.Id.Length > 0)
            .ToLookup(row => CodeNormaliser.KeyOfId(row.Item.Id));
        var pairs = new List<(int Own, int? Other)>();
        foreach (var patient in ListPatients(first, column).Index().GroupBy(row => row.Item, row => row.Index))
        {
            var own = patient.ToList();
            var sameId = patient.Key.Id.Length == 0 ? [] : otherRows[CodeNormaliser.KeyOfId(patient.Key.Id)].ToList();

            // Rows without a hospital belong to the patient unless her id is also at another one.
            var isElsewhere = sameId.Exists(row => row.Item.Hospital.Length > 0 && row.Item.Hospital != patient.Key.Hospital);
            var others = isElsewhere ? sameId.FindAll(row => row.Item.Hospital == patient.Key.Hospital) : sameId;
            for (var i = 0; i < Math.Max(own.Count, others.Count); i++)
                pairs.Add((own[i % own.Count], others.Count == 0 ? null : others[i % others.Count].Index));
        }

        var rows = pairs.OrderBy(pair => pair.Own).ToList();
        var added = other.Table.Columns.Where(c => c.Name != other.Patient && CommonColumns.Find(first.Table, c.Name) is null);
        var repeated = hospitals.Length == 0 || column is not null ? [] : RepeatedIds.List(ListStated(first, hospitals));
        if (repeated.Find(id => otherRows.Contains(CodeNormaliser.KeyOfId(id))) is { } example)
        {
            var doubt = $"several hospitals have the id {example}, so {NameOf(other.Table)} needs their column '{hospitals}' too";
            added = added.Select(c => c with { JoinDoubt = doubt });
        }

        return first.Table with
        {
            Columns =
            [
                .. first.Table.Columns.Select(c => c with { Cells = [.. rows.Select(row => c.Cells[row.Own])] }),
                .. added.Select(c => c with { Cells = [.. rows.Select(row => row.Other is { } at ? c.Cells[at] : "")] }),
            ],
        };
    }

    /// <param name="hospitals">Null if the id alone names a patient.</param>
    private static IEnumerable<(string Id, string Hospital)> ListPatients(JoinedTable part, string? hospitals)
    {
        if (hospitals is null)
            return CommonColumns.Named(part.Table, part.Patient)!.Cells.Select(id => (id, ""));
        return ListStated(part, hospitals).Select(row => (row.Id, CodeNormaliser.KeyOf(row.Hospital)));
    }
}
