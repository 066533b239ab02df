namespace Lamella.Federation;

/// <summary>Where hospitals number their own patients, a patient is known by her id and her hospital.</summary>
internal static class RepeatedIds
{
    /// <summary>Lists the ids whose rows state several hospitals.</summary>
    public static List<string> List(IEnumerable<(string Id, string Hospital)> rows)
    {
        var stated = rows.Where(row => row.Id.Length > 0 && row.Hospital.Length > 0 && !MissingValue.IsUsualMark(row.Hospital, []));
        var hospitals = stated.GroupBy(row => row.Id, row => CodeNormaliser.KeyOf(row.Hospital));
        return [.. hospitals.Where(own => own.Distinct().Count() > 1).Select(own => own.Key)];
    }

    /// <summary>Gets whether two tables are joined by a column that both have, besides the id.</summary>
    public static bool AreJoinedBy(List<(string Id, string Hospital)> first, List<(string Id, string Hospital)> other)
    {
        // The same name can mean something else, as "site" does beside a tumour.
        var names = first.Where(row => row.Hospital.Length > 0).Select(row => CodeNormaliser.KeyOf(row.Hospital)).ToHashSet();
        if (!other.Exists(row => names.Contains(CodeNormaliser.KeyOf(row.Hospital))))
            return false;
        return List(first).Count > 0 || List(other).Count > 0;
    }
}
