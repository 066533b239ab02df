namespace Lamella.Protocols;

/// <summary>Tells the author of a draft which slides it leaves out, and asks about those of several kinds.</summary>
internal static class SlideNotes
{
    public static IEnumerable<string> Of(DraftPlan plan)
    {
        var others = plan.Tables.SelectMany(table => table.Selection.OtherStains).ToList();
        if (others.Count > 0)
            yield return $"The study takes {plan.Stain} slides. It leaves out those of another stain: {CodeCounts.Describe(others)}. "
                + "To use others, change 'stain' in the protocol.";
        else if (Stains.Selects(plan.Stain) && plan.Stain != Stains.Routine)
            yield return $"The study takes {YamlText.OneLine(plan.Stain!)} slides, because the tables state no other stain.";

        var excluded = plan.Tables.Sum(table =>
            table.Selection.RowsWithoutSlide.DistinctBy(row => plan.PatientOf(table).Cells[row]).Count());
        if (excluded > 0 && others.Count > 0)
            yield return $"That excludes {Readable.Counted(excluded, "patient")} without such a slide.";
        foreach (var mixed in plan.Tables.SelectMany(table => table.Selection.Mixtures)
            .GroupBy(mixture => mixture.Column, mixture => mixture.Values, StringComparer.OrdinalIgnoreCase))
            yield return Ask(YamlText.Of(mixed.Key), [.. mixed]);
    }

    /// <param name="patients">The values of each patient's slides.</param>
    private static string Ask(string column, List<List<string>> patients)
    {
        var slides = new DraftColumn(column, [.. patients.SelectMany(values => values)]);
        var finding = $"CHECK: for {Readable.Counted(patients.Count, "patient")}, the study would join slides that differ in {column}";

        // The protocol goes to everybody, so it quotes no dates.
        if (DraftGuess.HoldsDates(slides))
            return $"{finding}. To use those of one time, add a column such as timepoint to the table, and select by it with --include.";
        if (DraftGuess.TypeOf(slides).Type == "number")
        {
            var latestFirst = patients.Max(values => values.Min(value => NumberCell.Parse(value, '.')));
            return $"{finding}. To use the early ones, add this with your own limit: --include {column}=..{latestFirst} --force";
        }

        var suggested = SlideKinds.Suggest(CodeCounts.List(slides.Cells).ConvertAll(value => value.Code));
        return $"{finding}: {CodeCounts.Describe(slides.Cells)}. To use one kind, add: "
            + $"--include {column}={string.Join(',', suggested.Select(YamlText.Of))} --force";
    }
}
