namespace Lamella.Site;

/// <summary>
/// Finds what people have already said about the hospital's tables, so that no form asks for it again. It reads the stored cohorts and
/// jobs; only a worker opens a table.
/// </summary>
internal sealed class TableHistory(ISiteAccess site, SiteFolder folder, DataFolder data, TableOutlines outlines,
    ExtractionService extractions, PredictionJobs predictions)
{
    /// <summary>Lists the matchings of all questions and studies, the newest first.</summary>
    public async Task<List<PastMatching>> ListMatchingsAsync()
    {
        var view = await site.RunAsync(agent => agent.View);
        var ofQuestions = view.Questions.Values.Select(asked => FindMatching(asked.Question.Study, asked.Hash, asked.Question.Dictionary));
        var ofStudies = view.Studies.Values.Select(study => FindMatching(study.Protocol.Study, study.Study, study.Protocol.Dictionary));
        return [.. ofQuestions.Concat(ofStudies).OfType<PastMatching>().OrderByDescending(matching => matching.Time)];
    }

    /// <summary>Gets the table of the data folder that was last matched or extracted, or else its only one; empty for none.</summary>
    public async Task<string> SuggestTableAsync()
    {
        var tables = data.List().Tables;
        if (tables is [var only])
            return only;
        var uses = await ListUsesAsync(extractions.List());
        return uses.Select(use => use.Table).FirstOrDefault(tables.Contains, "");
    }

    /// <summary>Lists a table's columns. A new export starts from what was chosen for other tables with such columns.</summary>
    /// <param name="waits">Whether to wait for the worker. Otherwise there are no columns until it has read the table.</param>
    /// <exception cref="LamellaException">The table is not in the data folder, or is unreadable.</exception>
    public async Task<TableColumns> ListColumnsAsync(string table, bool waits, CancellationToken cancellation)
    {
        var outline = waits ? await outlines.GetAsync(table, cancellation) : outlines.FindReady(table);
        if (outline is null)
            return TableColumns.None;
        var names = outline.Columns.Select(column => column.Name).ToList();
        var all = await ListUsesAsync(extractions.List().Concat(predictions.ListExtractions()));
        var uses = all.OrderByDescending(use => use.Table == table).ToList();
        var patient = uses.Select(use => use.Patient).OfType<string>().FirstOrDefault(names.Contains);
        var slide = uses.Select(use => use.Slide).OfType<string>().FirstOrDefault(names.Contains);
        return new TableColumns(names, patient ?? names.Find(PatientColumnName.IsUsual), slide);
    }

    private async Task<List<TableUse>> ListUsesAsync(IEnumerable<SavedExtraction> jobs)
    {
        var matchings = await ListMatchingsAsync();
        var uses = matchings.ConvertAll(matching => new TableUse(matching.Table.File, matching.Table.Patient, null, matching.Time));
        foreach (var (job, slides) in jobs)
        {
            // The columns of a failed job may be its cause.
            if (slides.Table is not null && job.State != SiteJobState.Failed)
                uses.Add(new TableUse(Path.GetFileName(slides.Table), slides.PatientColumn, slides.SlideColumn, job.Started));
        }

        return [.. uses.OrderByDescending(use => use.Time)];
    }

    private PastMatching? FindMatching(string name, string hash, ImmutableArray<Variable> dictionary)
    {
        try
        {
            var store = new CohortStore(folder);
            var cohort = store.Find(MatchedCohorts.NameOf(name, hash));
            if (cohort is null && new StudyCohorts(folder).Find(hash) is { } bound)
                cohort = store.Find(bound.Cohort);
            return cohort is null ? null : PastMatching.Of(hash, dictionary, cohort, folder);
        }
        catch (LamellaException)
        {
            // A damaged cohort suggests nothing. Its own study reports the damage.
            return null;
        }
    }

    private sealed record TableUse(string Table, string? Patient, string? Slide, DateTimeOffset Time);
}
