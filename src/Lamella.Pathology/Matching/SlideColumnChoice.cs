namespace Lamella.Pathology;

/// <summary>Tries each way in which tables can name the files of a folder, and takes the one that fits most patients.</summary>
internal static class SlideColumnChoice
{
    /// <summary>A column that nobody has named must fit one in so many of its cells, or of the files.</summary>
    private const int MinFitting = 4;

    /// <summary>What may stand around a small number, and does not make it distinctive.</summary>
    private static readonly char[] Signs = [' ', '%', '<', '>', '=', '+', '-', '#', '.', '(', ')'];

    /// <param name="sheets">The tables, of which one names the slides.</param>
    /// <param name="stored">The patients that a store has, by the full paths of its slides. The way that keeps most of them wins.</param>
    /// <exception cref="LamellaException">Two ways fit equally well, and give the patients different files.</exception>
    public static SlidePatients ForSlides(IReadOnlyList<SlidePatients> sheets, IReadOnlyList<NamedFile> files,
        IReadOnlyDictionary<string, string> stored)
    {
        var ways = sheets.SelectMany(sheet => ListWays(sheet, files, acceptsSmallNumbers: false));
        if (stored.Count == 0)
            return ChooseBest([.. ways], sheets, files);
        return ways.MaxBy(way => (CountKept(way), Rate(way, files)))!;

        int CountKept(SlidePatients way) =>
            files.Count(file => stored.TryGetValue(file.FullName, out var patient) && way.Match(file).Link?.Patient == patient);
    }

    /// <summary>Chooses for bags. A column that only repeats the ids is not taken, so that the map needs no table of slides.</summary>
    /// <inheritdoc cref="ForSlides" path="/exception"/>
    public static SlidePatients ForBags(IReadOnlyList<SlidePatients> sheets, IReadOnlyList<NamedFile> files)
    {
        var ways = sheets.SelectMany(sheet => ListWays(sheet, files, acceptsSmallNumbers: true));
        var best = ChooseBest([.. ways], sheets, files);
        if (!sheets[0].IsSlideColumnOpen)
            return best;

        var byIds = sheets[0].With(slideColumn: null, files);
        return files.All(RepeatsId) ? byIds : best;

        bool RepeatsId(NamedFile file)
        {
            var patient = best.Match(file).Link?.Patient;
            return patient == byIds.Match(file).Link?.Patient && (patient is null || patient == file.Stem.Text);
        }
    }

    /// <summary>Lists the columns that can name slides. One that has the same value for several patients, as a clinic, cannot.</summary>
    public static IEnumerable<string> ListPossible(SlidePatients links)
    {
        var table = links.Table;
        return table.Columns.Where(column => table.DistinctCells(column).Length > 0 && HasOnePatientForEachCell(column));

        bool HasOnePatientForEachCell(string column)
        {
            var owners = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
            foreach (var row in table.Rows)
            {
                var patient = table.Cell(row, links.PatientColumn);
                foreach (var slide in patient.Length > 0 ? SlideCell.Split(table.Cell(row, column).Replace('\\', '/')) : [])
                {
                    var isTaken = !owners.TryAdd(slide, patient) && !ComposedText.Comparer.Equals(owners[slide], patient);
                    if (isTaken && !MissingValue.IsUsualMark(slide, []))
                        return false;
                }
            }

            return true;
        }
    }

    /// <exception cref="LamellaException">Two columns name different files, and neither has a usual name for slides.</exception>
    private static SlidePatients ChooseBest(List<SlidePatients> ways, IReadOnlyList<SlidePatients> sheets, IReadOnlyList<NamedFile> files)
    {
        ways.RemoveAll(way => IsOverruledByIds(way, sheets, files));
        var best = ways.MaxBy(way => Rate(way, files))!;
        if (best.SlideColumn is not { } column || sheets.Any(sheet => sheet.SlideColumn == column))
            return best;

        var unnamed = files.Where(file => !best.IsListed(file)).ToList();
        var rival = ways.Find(way => way.SlideColumn is not null && 2 * unnamed.Count(way.IsListed) > files.Count - unnamed.Count);
        if (rival?.SlideColumn is not { } other)
            return best;

        var step = new NextStep($"Choose one: {WriteOption(column)}, or: {WriteOption(other)}\n"
            + "To use both, write the names into one cell, with ; between them.")
        {
            OnPage = $"Choose the column that names the files under “{FieldLabels.SlideColumn}”.",
        };
        throw new LamellaException(ErrorCodes.InventoryDoubtful, $"The columns '{column}' and '{other}' name different slides.", step);
    }

    private static string WriteOption(string column) => $"{SlideTableAdvice.SlideOption} {ShellWord.Quote(column)}";

    /// <summary>Lists the ways of one table, the most likely first.</summary>
    /// <param name="acceptsSmallNumbers">
    /// Whether a column of small numbers may name the files. One that only counts the rows fits numbered slides, but in another order.
    /// </param>
    private static IEnumerable<SlidePatients> ListWays(SlidePatients links, IReadOnlyList<NamedFile> files, bool acceptsSmallNumbers)
    {
        yield return links.With(links.SlideColumn, files);
        if (!links.IsSlideColumnOpen)
            yield break;

        if (links.SlideColumn is not null)
            yield return links.With(slideColumn: null, files);
        foreach (var column in ListPossible(links).Where(column => column != links.PatientColumn && column != links.SlideColumn))
        {
            var cells = links.Table.DistinctCells(column);
            var isDistinctive = 2 * cells.Count(cell => NameSearch.IsDistinctive(cell.Trim(Signs))) > cells.Length;
            if ((!isDistinctive && !acceptsSmallNumbers) || HoldsFractions(cells))
                continue;

            // A few cells of any column may be in some names by chance.
            var way = links.With(column, files);
            if (MinFitting * files.Count(file => way.Match(file) is not { Link: null, Claims: [] }) >= Math.Min(cells.Length, files.Count))
                yield return way;
        }
    }

    /// <summary>Gets whether a column that nothing marks as one of slides only has numbers from the range of the ids.</summary>
    /// <inheritdoc cref="ForSlides" path="/exception"/>
    private static bool IsOverruledByIds(SlidePatients way, IReadOnlyList<SlidePatients> sheets, IReadOnlyList<NamedFile> files)
    {
        if (way.SlideColumn is not { } column || sheets.Any(sheet => sheet.SlideColumn == column))
            return false;

        var byIds = way.With(slideColumn: null, files);
        var owners = files.Select(file => (OfColumn: way.Match(file).Link?.Patient, OfIds: byIds.Match(file).Link?.Patient)).ToList();
        var named = owners.Count(owner => owner.OfColumn is not null);
        var withId = owners.Count(owner => owner.OfIds is not null);
        var disputed = owners.Count(owner => owner is (not null, not null) && owner.OfColumn != owner.OfIds);
        if (2 * disputed <= named || named > withId)
            return false;
        if (named < withId || CountsRows(way.Table, column) || sheets.Any(sheet => sheet.SlideColumn is not null))
            return true;

        var step = new NextStep($"If '{column}' names the files, add: {WriteOption(column)}\n"
            + $"If the ids do, add: {WriteOption(way.PatientColumn)}")
        {
            OnPage = $"Choose the column that names the files under “{FieldLabels.SlideColumn}”.",
        };
        throw new LamellaException(ErrorCodes.InventoryDoubtful,
            $"The files' names fit both the ids of '{way.PatientColumn}' and column '{column}', which gives them other patients.", step);
    }

    private static bool CountsRows(DelimitedTable table, string column)
    {
        var numbers = table.Rows.Select(row => int.TryParse(table.Cell(row, column), out var number) ? number : -1).ToList();
        return numbers[0] is 0 or 1 && numbers.SequenceEqual(Enumerable.Range(numbers[0], numbers.Count));
    }

    /// <summary>A table may have thousands of measurements, which need not be tried. 12345.1 may be the first slide of a case.</summary>
    private static bool HoldsFractions(string[] cells) =>
        cells.Any(cell => cell.StartsWith("0.", StringComparison.Ordinal) || cell.StartsWith("0,", StringComparison.Ordinal));

    /// <summary>
    /// Counts the patients with a file. A column of whole names also says which slides of a patient are meant, so they count twice: ids
    /// in file names win only if no such column fits half as well.
    /// </summary>
    private static int Rate(SlidePatients way, IReadOnlyList<NamedFile> files)
    {
        var points = new Dictionary<string, int>();
        foreach (var file in files)
        {
            if (way.Match(file).Link is { } link)
                points[link.Patient] = Math.Max(points.GetValueOrDefault(link.Patient), way.IsListed(file) ? 2 : 1);
        }

        return points.Values.Sum();
    }
}
