namespace Lamella.Worker;

/// <summary>Lists the ways in which a table's other columns, and the names of ids and files, join patients.</summary>
internal static class Groupings
{
    /// <summary>So many parts of a name are tried.</summary>
    private const int MaxParts = 8;

    private const string OfIds = "a part of the ids", OfFiles = "a part of the files' names", OfFolders = "the files' folder";

    private const string OfSpelling = "ignoring letter case, signs and leading zeros";

    /// <summary>Reads a column, with null for a missing value.</summary>
    public static string?[] Read(IReadOnlyList<CheckedPatient> patients, string column)
    {
        var cells = patients.Select(patient => patient.ReadCell(column)).ToList();
        var keys = cells.Distinct().ToDictionary(cell => cell, KeyOf);
        return [.. cells.Select(cell => keys[cell])];

        static string? KeyOf(string cell) => cell.Length == 0 || MissingValue.IsUsualMark(cell, []) ? null : CodeNormaliser.KeyOf(cell);
    }

    /// <returns>Null for a column of hospitals, dates or measurements, which names nobody.</returns>
    public static Grouping? OfColumn(IReadOnlyList<CheckedPatient> patients, string column)
    {
        var values = Read(patients, column);
        if (PatientColumnName.IsUsual(column) || PatientColumnName.IsOfParticipant(column))
            return new Grouping(column, GroupingKind.Named, patients, values);

        var distinct = values.OfType<string>().Distinct().ToList();
        if (ColumnName.IsOfHospital(column) || 2 * distinct.Count(DateCell.IsWritten) > distinct.Count)
            return null;

        var numbers = distinct.Where(value => !DraftGuess.HasLeadingZero(value)).Select(value => NumberCell.Parse(value, '.'))
            .Where(double.IsFinite).ToList();
        var isMeasured = 2 * numbers.Count > distinct.Count && !SeemAssigned(numbers);
        return isMeasured ? null : new Grouping(column, GroupingKind.Column, patients, values);
    }

    public static IEnumerable<Grouping> OfNames(IReadOnlyList<CheckedPatient> patients)
    {
        var ids = patients.Select(patient => patient.Id).ToList();
        var stems = patients.Select(patient => SlidePaths.StemOf(patient.File ?? "")).ToList();
        foreach (var starts in CountedNames.ListStarts(ids, areIds: true))
            yield return new Grouping(OfIds, GroupingKind.Counted, patients, starts);
        foreach (var starts in CountedNames.ListStarts(stems, areIds: false))
            yield return new Grouping(OfFiles, GroupingKind.Counted, patients, starts);

        yield return new Grouping(OfSpelling, GroupingKind.Spelling, patients, [.. ids.Select(id => new NameParts(id).Key)]);
        foreach (var parts in ListParts(ids))
            yield return new Grouping(OfIds, GroupingKind.Name, patients, parts);
        foreach (var parts in ListParts(stems))
            yield return new Grouping(OfFiles, GroupingKind.Name, patients, parts);

        yield return new Grouping(OfFolders, GroupingKind.Name, patients, [.. patients.Select(own => Path.GetDirectoryName(own.File))]);
    }

    /// <summary>Gets whether different numbers are whole, and too long for a measurement or count on from 1 or 1001 without gaps.</summary>
    private static bool SeemAssigned(List<double> numbers)
    {
        const int MinLongNumber = 10_000, MinCounted = 20, RoundStart = 100;
        var first = numbers.Min();
        var hasNoGaps = numbers.Count >= MinCounted && numbers.Max() - first + 1 == numbers.Count;
        return numbers.TrueForAll(double.IsInteger) && (first >= MinLongNumber || (hasNoGaps && first % RoundStart == 1));
    }

    /// <summary>Lists each start of the names, and each of their parts alone.</summary>
    private static IEnumerable<string?[]> ListParts(List<string> names)
    {
        var keys = names.ConvertAll(name => new NameParts(name).Key.Split('-', StringSplitOptions.RemoveEmptyEntries));
        for (var count = 1; count <= MaxParts && keys.Exists(parts => parts.Length >= count); count++)
        {
            yield return [.. keys.Select(parts => parts.Length == 0 ? null : string.Join('-', parts.Take(count)))];
            yield return [.. keys.Select(parts => parts.ElementAtOrDefault(count - 1))];
        }
    }
}
