namespace Lamella.Protocols;

/// <summary>Writes a hospital's map, with what the draft decided about its table.</summary>
internal static class DraftMap
{
    /// <param name="cell">The hospital's name in a table of several.</param>
    public static string Write(DraftTable table, DraftPlan plan, string cell)
    {
        var text = new StringBuilder("# Paths start at the data folder. Add columns: {variable: own column} and codes: {variable: {own: "
            + "study's}} where they differ.\n");
        text.Append($"tables:\n  - {Entry(table, plan.PatientOf(table).Name, table, plan)}\n");
        text.AppendJoin("", table.Joined.Select(joined => $"  - {Entry(joined.Table, joined.Patient, table, plan)}\n"));
        text.Append(Columns(table, plan));
        text.AppendJoin("", Decisions(table, plan).Select(line => line + "\n"));
        text.AppendJoin("", DoubtfulUnits.ListLines(plan, plan.HospitalOf(table, cell)).Select(line => line + "\n"));
        text.Append(WriteFilter(table, plan, cell));
        if (table.SlideKinds is { } kinds)
            text.Append($"{kinds.ToYaml()}\n");
        if (plan.Split is not null)
            text.Append($"split: {{column: {YamlText.Of(CommonColumns.OwnName(table, plan.Split))}, "
                + $"train: {YamlText.ListOf(SplitMarks.ListTraining(plan.Split))}, test: test}}\n");
        if (table.Slides.Length > 0)
            text.Append($"slides: {{file: {YamlText.Of(table.Slides)}, slide: slide, patient: patient}}\n");
        else if (TableOfSlides.FindBagColumn(table, plan.PatientOf(table)) is { } slides)
            text.Append(WriteSlides(PartWith(table, slides.Name, plan), slides.Name));
        if (table.Bags.Length > 0)
            text.Append($"bags: {YamlText.Of(table.Bags)}\n");
        if (table.NamedSpecimen is { } specimen && CommonColumns.Find(table, SpecimenKind.Column) is null)
            text.Append($"always: {{{SpecimenKind.Column}: {YamlText.Of(specimen)}}}   # by the slides' names\n");
        if (!table.Owners.IsEmpty)
            text.Append($"{MapWriter.WriteOwners(table.Owners)}\n");
        if (plan.Confirmed.Count > 0)
            text.Append($"confirmed: {YamlText.ListOf(plan.Confirmed.Distinct())}\n");
        if (table.Declared is { } made)
            text.Append($"{MapWriter.Declare(made)}   # "
                + $"{(made.EncoderSha256 == FeatureContract.EncoderToName ? "WRITE" : "CHECK")}: "
                + "all hospitals must write the same here\n");
        return text.ToString();
    }

    private static string WriteFilter(DraftTable table, DraftPlan plan, string cell)
    {
        var filters = new List<string>();
        if (plan.Site is not null)
            filters.Add($"{YamlText.Of(plan.Site.Name)}: {YamlText.ListOf([cell])}");
        if (table.Filter is var (column, values))
            filters.Add($"{YamlText.Of(column)}: {YamlText.ListOf(values)}");
        return filters.Count == 0 ? "" : $"where: {{{string.Join(", ", filters)}}}\n";
    }

    private static string Columns(DraftTable table, DraftPlan plan)
    {
        var renamed = plan.Variables.Select(v => (v.Name, Own: CommonColumns.OwnName(table, v))).Where(v => v.Own != v.Name).ToList();
        var pairs = YamlText.MapOf([.. renamed.Select(v => $"{YamlText.Of(v.Name)}: {YamlText.Of(v.Own)}")]);
        return renamed.Count == 0 ? "" : $"columns: {pairs}   # CHECK: the names differ in upper and lower case\n";
    }

    private static JoinedTable PartWith(DraftTable table, string column, DraftPlan plan) =>
        table.Joined.FirstOrDefault(joined => CommonColumns.Find(joined.Table, column) is not null)
            ?? new(table, plan.PatientOf(table).Name);

    private static string WriteSlides(JoinedTable joined, string column)
    {
        var (table, patient) = joined;
        return $"slides: {{file: {YamlText.Of(table.File)}, slide: {YamlText.Of(column)}, patient: {YamlText.Of(patient)}}}"
            + "   # CHECK: the bags are named after this column\n";
    }

    /// <param name="part">The table itself, or one that is joined to it.</param>
    private static string Entry(DraftTable part, string patient, DraftTable table, DraftPlan plan)
    {
        var marks = Of(table.Decisions.Marks, table, plan).Select(m => m.Decision).ToList();
        var (mark, cell) = marks.DistinctBy(m => m.Mark).Count() == 1 ? marks.Find(m => !CellDecisions.IsPlain(m)) : default;
        string?[] keys =
        [
            $"file: {YamlText.Of(part.File)}, patient: {YamlText.Of(patient)}",
            part.Sheet.Length > 0 ? $"sheet: {YamlText.Of(part.Sheet)}" : null,
            part.HeaderRow is { } line ? $"headerRow: {line}" : null,
            table.Decisions.Dates.Length > 0 ? $"dates: {table.Decisions.Dates}" : null,
            cell is null ? null : $"decimal: '{mark}'",
        ];
        return $"{{{string.Join(", ", keys.OfType<string>())}}}"
            + (cell is null ? "" : $"   # CHECK: {cell} means {NumberCell.Parse(cell, mark)}");
    }

    private static IEnumerable<string> Decisions(DraftTable table, DraftPlan plan)
    {
        return
        [
            .. Section("codes", "CHECK: own cell, and what it is read as", table.Decisions.Codes,
                codes => $"{{{string.Join(", ", codes.Select(c => $"{YamlText.Of(c.Key)}: {YamlText.Of(c.Value)}"))}}}"),
            .. Section("missingIn", $"CHECK: {ExplainMissing(table, plan)}", table.Decisions.Missing, YamlText.ListOf),
            .. Section("times", "CHECK: the first known column of 'to' counts", table.Decisions.Times, MapWriter.WriteTime),
        ];

        IEnumerable<string> Section<T>(string key, string remark, Dictionary<string, T> decisions, Func<T, string> write) =>
            Of(decisions, table, plan).Select(d => $"  {YamlText.Of(d.Variable)}: {write(d.Decision)}").ToList() is { Count: > 0 } lines
                ? [$"{key}:   # {remark}", .. lines] : [];
    }

    private static string ExplainMissing(DraftTable table, DraftPlan plan)
    {
        const string Odd = "cells do not fit their column; to keep one, translate it under codes";
        var cells = Of(table.Decisions.Missing, table, plan).SelectMany(column => column.Decision).Distinct().ToList();
        var omitted = cells.FindAll(table.Decisions.OmittedCodes.Contains);
        if (omitted.Count == 0)
            return $"these {Odd}";

        const string Outside = "only patients who are excluded or lack the outcome have";
        if (omitted.Count == cells.Count)
            return $"{Outside} these codes; to include them, draft again";
        return $"{Outside} {YamlText.ListOf(omitted)}; to include them, draft again. The other {Odd}";
    }

    /// <summary>Gets the decisions about the columns that the study reads.</summary>
    public static IEnumerable<(string Variable, T Decision)> Of<T>(Dictionary<string, T> decisions, DraftTable table, DraftPlan plan) =>
        from variable in decisions.Count == 0 ? [] : plan.Variables
        let own = CommonColumns.OwnName(table, variable)
        where decisions.ContainsKey(own)
        select (variable.Name, decisions[own]);
}
