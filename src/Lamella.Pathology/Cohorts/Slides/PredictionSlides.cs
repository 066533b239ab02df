namespace Lamella.Pathology;

/// <summary>Selects the slides of new patients as a model's study selected its own.</summary>
internal static class PredictionSlides
{
    /// <param name="map">Where the patients are; it may have no tables.</param>
    /// <param name="notes">Receives what was left out, and what could not be checked.</param>
    /// <returns>The slides to use; null if no table says anything about them.</returns>
    /// <exception cref="LamellaException">The tables are invalid, or no slide is of the study's kind.</exception>
    public static List<StudySlide>? Select(StudyProtocol protocol, SiteMap map, string folder, List<string> notes)
    {
        if (map.Tables.IsEmpty && map.Slides is { } named)
            map = map with { Tables = [new TableMap(named.File, named.Patient)] };
        if (map.Tables.IsEmpty)
        {
            NoteUnchecked(protocol.Include ?? [], notes);
            return null;
        }

        var problems = new CohortProblems(null);
        var joined = new JoinedTables(folder, map, problems, []);
        NoteUnchecked(EligiblePatients.SelectRows(protocol, map, joined), notes);
        var selection = new SlideSelection(protocol, map, folder, joined);
        var doubts = selection.Narrow(joined.Patients, readsValues: true, problems);
        problems.ThrowIfAny();
        var inventory = new Inventory([], []) { Doubts = [.. doubts.Select(doubt => doubt.Settle(map.Confirmed))] };
        inventory.RequireNoStop(hasMap: true);
        notes.AddRange(inventory.ListWarnings(hasMap: true));
        if (selection.Slides.Count == 0)
            return null;

        var leftOut = SlideSelection.DescribeLeftOut(selection.Slides).ToList();
        notes.AddRange(leftOut);
        var used = selection.Slides.FindAll(slide => slide.IsUsed);
        if (used.Count > 0)
            return used;
        var fault = $"No slide is of the kind that the model was trained on. {string.Join(' ', leftOut)}";
        throw new LamellaException(ErrorCodes.CohortEmpty, fault, "Choose other slides, or correct the table.");
    }

    private static void NoteUnchecked(IEnumerable<Criterion> criteria, List<string> notes)
    {
        foreach (var criterion in criteria.Where(criterion => SlideColumns.DescribesSlides(criterion.Variable)))
            notes.Add($"The study used only slides with {criterion.Describe()}. No table states that here, so it is not checked.");
    }
}
