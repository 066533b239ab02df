namespace Lamella.Worker;

/// <summary>Lists the ways in which a table's other columns, and the names of ids and files, join patients.</summary>
internal static class Groupings
{
    /// <summary>So many parts of a name are tried, from its start and from its end.</summary>
    private const int MaxParts = 6;

    private const string OfIds = "the start of the ids", OfNames = "a part of the files' names", OfFolders = "the files' folder";

    private const string OfSpelling = "ignoring letter case, signs and leading zeros", OfDigits = "the number in the ids";

    /// <summary>Reads a column, with null for a missing value.</summary>
    public static string?[] Read(IReadOnlyList<CheckedPatient> patients, string column)
    {
        var cells = patients.Select(patient => patient.ReadCell(column)).ToList();
        var keys = cells.Distinct().ToDictionary(cell => cell, KeyOf);
        return [.. cells.Select(cell => keys[cell])];

        static string? KeyOf(string cell) => cell.Length == 0 || MissingValue.IsUsualMark(cell, []) ? null : CodeNormaliser.KeyOf(cell);
    }

    /// <returns>Null for a column of measurements, which names nobody.</returns>
    public static Grouping? OfColumn(IReadOnlyList<CheckedPatient> patients, string column, string?[] values)
    {
        var distinct = values.OfType<string>().Distinct().ToList();
        var numbers = distinct.Where(value => !DraftGuess.HasLeadingZero(value)).Select(value => NumberCell.Parse(value, '.'))
            .Where(double.IsFinite).ToList();
        if (PatientColumnName.IsUsual(column) || PatientColumnName.IsOfParticipant(column))
            return new Grouping(column, GroupingKind.Named, patients, values);
        if (2 * distinct.Count(DateCell.IsWritten) > distinct.Count)
            return new Grouping(column, GroupingKind.Date, patients, values);
        if (DraftGuess.IsMeasurement(column))
            return null;
        if (2 * numbers.Count <= distinct.Count)
            return new Grouping(column, GroupingKind.Code, patients, values);
        if (!numbers.TrueForAll(double.IsInteger))
            return null;

        var grouping = new Grouping(column, GroupingKind.Number, patients, values);
        return grouping.HasSmallGroups && (SeemAssigned(numbers) || grouping.IsInRuns(patients)) ? grouping : null;
    }

    public static IEnumerable<Grouping> OfNamesAndIds(IReadOnlyList<CheckedPatient> patients)
    {
        foreach (var starts in CountedNames.ListStarts([.. patients.Select(patient => patient.Id)], areIds: true))
            yield return new Grouping(OfIds, GroupingKind.Counted, patients, starts);
        var stems = patients.Select(patient => patient.File is null ? patient.Id : SlidePaths.StemOf(patient.File)).ToList();
        foreach (var starts in CountedNames.ListStarts(stems, areIds: false))
            yield return new Grouping(OfNames, GroupingKind.Counted, patients, starts);

        var ids = patients.Select(patient => new NameParts(patient.Id).Key.Split('-')).ToList();
        yield return new Grouping(OfSpelling, GroupingKind.Name, patients, [.. ids.Select(parts => Join(parts, 0, parts.Length))]);
        yield return new Grouping(OfIds, GroupingKind.Name, patients, JoinWithBareIds(ids));
        if (ListSharedNumbers(ids) is { } numbers)
            yield return new Grouping(OfDigits, GroupingKind.Common, patients, numbers);
        for (var cut = 1; cut <= MaxParts; cut++)
        {
            if (JoinStarts(ids, parts => parts.Length - cut) is not { } starts)
                continue;

            // The numbers of blocks and visits repeat. Before an end that is new for most ids, a project's code may stand as well.
            var ends = ids.Select(parts => Join(parts, parts.Length - cut, cut)).Distinct().Count();
            yield return new Grouping(OfIds, 2 * ends > ids.Count ? GroupingKind.Common : GroupingKind.Name, patients, starts);
        }

        // An end such as a UUID has any number of parts, so long ids are also cut from their start, where a sign divides them.
        var words = patients.Select(patient => ColumnName.ToWords(patient.Id).Split(' ')).ToList();
        var longest = ids.Select(parts => parts.Length).DefaultIfEmpty().Max();
        for (var count = 1; count <= Math.Min(MaxParts, longest - MaxParts - 2); count++)
        {
            if (JoinStarts(words, _ => count) is { } starts)
                yield return new Grouping(OfIds, GroupingKind.Name, patients, starts);
        }

        var rests = patients.Select(patient => patient.File is null ? null : RemoveId(patient.File, patient.Id)).ToList();
        var hasIds = 2 * rests.Count(rest => rest is not null) > patients.Count;
        var names = hasIds ? [] : patients.Select(own => new NameParts(SlidePaths.StemOf(own.File ?? "")).Key.Split('-')).ToList();
        for (var count = 1; count <= MaxParts; count++)
        {
            var starts = hasIds ? [.. rests.Select(rest => Join(rest, 0, count))] : JoinStarts(names, _ => count);
            if (starts is not null)
                yield return new Grouping(OfNames, GroupingKind.Name, patients, starts);
            if (hasIds)
                yield return new Grouping(OfNames, GroupingKind.Name, patients, [.. rests.Select(rest => Join(rest, count, 2))]);
        }

        yield return new Grouping(OfFolders, GroupingKind.Name, patients, [.. patients.Select(own => Path.GetDirectoryName(own.File))]);
    }

    /// <summary>Gets whether different numbers are too long for a measurement, or count on from 1 or 1001 without gaps.</summary>
    private static bool SeemAssigned(List<double> numbers)
    {
        const int MinLongNumber = 10_000, MinCounted = 20, RoundStart = 100;
        var first = numbers.Min();
        var hasNoGaps = numbers.Count >= MinCounted && numbers.Max() - first + 1 == numbers.Count;
        return first >= MinLongNumber || (hasNoGaps && first % RoundStart == 1);
    }

    /// <summary>
    /// Joins the first parts of each name, if the next part repeats, as the number of a block does. A next part that is new for most
    /// patients names them itself, and the start is then a hospital or a year.
    /// </summary>
    private static string?[]? JoinStarts(List<string[]> names, Func<string[], int> countKept)
    {
        var nextParts = names.Select(parts => parts.ElementAtOrDefault(Math.Max(0, countKept(parts))));
        if (2 * nextParts.Distinct().Count() > names.Count)
            return null;
        return [.. names.Select(parts => Join(parts, 0, countKept(parts)))];
    }

    /// <summary>Gives each id the shortest id that it starts with, as P7_2 and P7b start with P7.</summary>
    private static string?[] JoinWithBareIds(List<string[]> ids)
    {
        var known = ids.Select(parts => Join(parts, 0, parts.Length)).ToHashSet();
        return [.. ids.Select(parts => ListStarts(parts).FirstOrDefault(known.Contains))];

        static IEnumerable<string?> ListStarts(string[] parts) => Enumerable.Range(1, parts.Length).Select(kept => Join(parts, 0, kept));
    }

    /// <summary>Gets the numbers of ids that have only a few words around them, such as left and right; null for other ids.</summary>
    private static string?[]? ListSharedNumbers(List<string[]> ids)
    {
        const int MaxWords = 6;
        var words = ids.Select(parts => string.Join('-', parts.Where(part => !IsNumber(part))));
        if (words.Distinct().Count() > MaxWords)
            return null;
        return [.. ids.Select(parts => Join([.. parts.Where(IsNumber)], 0, parts.Length))];

        static bool IsNumber(string part) => part.All(char.IsDigit);
    }

    private static string? Join(string[]? parts, int first, int count)
    {
        var joined = string.Join('-', (parts ?? []).Skip(first).Take(count));
        return joined.Length > 0 ? joined : null;
    }

    /// <returns>The parts of a file's name without those of the id; null if the id is not among them.</returns>
    private static string[]? RemoveId(string file, string id)
    {
        var name = $"-{new NameParts(SlidePaths.StemOf(file)).Key}-";
        var key = $"-{new NameParts(id).Key}-";
        var at = name.IndexOf(key, StringComparison.Ordinal);
        return at < 0 ? null : name.Remove(at, key.Length - 1).Split('-', StringSplitOptions.RemoveEmptyEntries);
    }
}
