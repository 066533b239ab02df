namespace Lamella.Protocols;

/// <summary>Tells the author of a draft which slides it leaves out.</summary>
internal static class SlideNotes
{
    public static IEnumerable<string> Of(DraftPlan plan)
    {
        var others = plan.Tables.SelectMany(table => table.Selection.OtherStains).ToList();
        if (others.Count > 0)
            yield return $"The study takes {plan.Stain} slides. It leaves out those of another stain: {CodeCounts.Describe(others)}. "
                + "To use others, change 'stain' in the protocol.";
        else if (Stains.Selects(plan.Stain) && plan.Stain != Stains.Routine)
            yield return $"The study takes {YamlText.OneLine(plan.Stain!)} slides, because most patients have no other stain.";

        var excluded = plan.Tables.Sum(table =>
            table.Selection.RowsWithoutSlide.DistinctBy(row => plan.PatientOf(table).Cells[row]).Count());
        if (excluded > 0 && others.Count > 0)
            yield return $"That excludes {Readable.Counted(excluded, "patient")} without such a slide.";
    }
}
