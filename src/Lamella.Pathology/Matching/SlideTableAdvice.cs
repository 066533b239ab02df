namespace Lamella.Pathology;

/// <summary>Says which option would let a table list the slides of a folder.</summary>
internal static class SlideTableAdvice
{
    public const string SlideOption = "--slide-column";
    private const string IdOption = "--id";

    /// <summary>Creates the error for a table that lists none of the slides, with the column that lists most of them.</summary>
    public static LamellaException CreateMismatchException(SlidePatients table, IReadOnlyList<NamedFile> slides)
    {
        var from = table.SlideColumn is null ? $"ids of column '{table.PatientColumn}' in file names" : $"column '{table.SlideColumn}'";
        var fault = $"'{table.Table.Map.File}' lists none of the slides, by {from}. Nothing was changed.";
        var step = SuggestOtherWay(table, slides) ?? AddSheet(AskForLink(table.Table), table.Table);
        return new LamellaException(ErrorCodes.SlideTableInvalid, fault, step);
    }

    /// <summary>Names the option with which a table lists most of some files; null if it lists none in any way.</summary>
    public static NextStep? SuggestOtherWay(SlidePatients table, IReadOnlyList<NamedFile> slides)
    {
        var best = ListOtherWays(table, slides)
            .Select(way => (way.Option, way.Column, Slides: slides.Count(slide => way.Table.Match(slide).Link is not null)))
            .OrderByDescending(way => way.Slides)
            .FirstOrDefault();
        return best.Slides > 0 ? Suggest(table, best.Option, best.Column, best.Slides, slides.Count) : null;
    }

    /// <summary>Names the sheet of a workbook, because a legend or a list of samples can look like the patients' sheet.</summary>
    public static string DescribeSheet(string sheet) =>
        $"Sheet '{sheet}' was read. If another has the patients, name it with --sheet SHEET.";

    public static NextStep AddSheet(NextStep step, DelimitedTable table) =>
        table.Sheet.Length == 0 ? step : new($"{DescribeSheet(table.Sheet)}\n{step.Advice}") { OnPage = step.OnPage ?? step.Advice };

    public static NextStep AskForColumn(string option, string label, DelimitedTable table)
    {
        var columns = $"one of: {string.Join(", ", table.Columns)}.{table.EncodingAdvice}";
        return new NextStep($"Name {option}, {columns}") { OnPage = $"Choose it under “{label}”, {columns}" };
    }

    /// <summary>Lists the other ways to link slides with a table, and the option for each.</summary>
    private static IEnumerable<(string Option, string Column, SlidePatients Table)> ListOtherWays(SlidePatients links,
        IReadOnlyList<NamedFile> files)
    {
        var table = links.Table;
        foreach (var column in PatientColumnName.IsUsual(links.PatientColumn) ? SlideColumnChoice.ListPossible(links) : [])
            yield return (SlideOption, column, links.With(column, files: []));

        // Without a usual column of slides, ids are found in file names. Few different values are no patients.
        foreach (var column in SlidePatients.FindUsualColumn(table) is null ? table.Columns : [])
        {
            var byIds = new SlidePatients(table, column, slideColumn: null, files);
            if (byIds.Patients.Count * 3 >= table.Rows.Count)
                yield return (IdOption, column, byIds);
        }
    }

    private static NextStep Suggest(SlidePatients table, string option, string column, int fitting, int slides)
    {
        var found = $"Column '{column}' fits {fitting} of {Readable.Counted(slides, "slide")}";
        var inTerminal = $"{found}: add {option} \"{column}\"";
        var onPage = $"{found}: choose it under “{(option == IdOption ? FieldLabels.PatientColumn : FieldLabels.SlideColumn)}”";
        if (option == IdOption && table.SlideColumn is not null)
            return new($"{inTerminal}, and remove {SlideOption}") { OnPage = $"{onPage}, and none under “{FieldLabels.SlideColumn}”." };
        return new(inTerminal) { OnPage = $"{onPage}." };
    }

    private static NextStep AskForLink(DelimitedTable table)
    {
        string Advise(string verb, string slides, string ids) => $"{verb} the column with the slides' file names {slides}, or the one "
            + $"whose ids are in the file names {ids}. Columns: {string.Join(", ", table.Columns)}.";

        var onPage = Advise("Choose", $"under “{FieldLabels.SlideColumn}”", $"under “{FieldLabels.PatientColumn}”");
        return new NextStep(Advise("Name", $"with {SlideOption}", $"with {IdOption}")) { OnPage = onPage };
    }
}
