namespace Lamella.Protocols;

/// <summary>Writes a commented protocol and the sites' maps from a table, for the author to check and finish.</summary>
public static class DraftWriter
{
    /// <summary>The title of every draft, until the author has written one.</summary>
    internal const string Title = "Title of the study, in one line";

    /// <summary>The question of every draft, until the author has written one.</summary>
    internal const string Question = "Question of the study, in plain language";

    /// <summary>
    /// The positive class of a draft where no code is named like one. It is no code, so the protocol is refused until the author has
    /// written one.
    /// </summary>
    private const string Positive = "the code that is predicted";

    /// <summary>Drafts a study from one table, or from one of each hospital.</summary>
    /// <exception cref="LamellaException">
    /// <see cref="ErrorCodes.ColumnUnknown"/>: an option names no column, or no column is named like a patient's id;
    /// <see cref="ErrorCodes.UsageWrong"/>: the outcome cannot be guessed.
    /// </exception>
    public static ProtocolDraft Write(IReadOnlyList<DraftTable> tables, DraftOptions options)
    {
        options = SurvivalColumns.WithGdcColumns(tables[0], options);
        tables = TableCleaner.Clean(tables, options);
        var plan = new DraftPlan(tables, options);
        var rows = tables.Sum(t => t.Columns.Max(c => c.Cells.Length));
        var models = new DraftModels(plan, options);
        return new ProtocolDraft(Protocol(plan, models, options, rows),
            plan.Sites.ExceptBy(models.Sizes.Empty, s => s.Id)
                .ToImmutableSortedDictionary(s => s.Id, s => DraftMap.Write(s.Table, plan, s.Cell), StringComparer.Ordinal),
            [.. tables.Select(t => (Table: t, Ids: plan.PatientOf(t))).Where(t => DraftGuess.HasFewPatients(t.Ids))
                .Select(t => $"By column '{OneLine(t.Ids.Name)}', the {t.Ids.Cells.Length} rows of {OneLine(t.Table.File)} are of only "
                    + $"{t.Ids.Cells.Distinct().Count()} patients.")])
        {
            ColumnNotes = [.. ColumnNotes.Of(plan), .. tables.SelectMany(t => ColumnNotes.OfCells(t, plan))],
            SiteNotes = [.. models.Sizes.Describe()],
        };
    }

    private static string Protocol(DraftPlan plan, DraftModels models, DraftOptions options, int rows)
    {
        var text = new StringBuilder();
        void Line(string line) => text.Append(line).Append('\n');

        Line($"# Drafted from {OneLine(plan.File)} ({rows} rows). Write the lines marked WRITE, confirm those marked CHECK, which hold a "
            + "guess, then run 'study check'.");
        Line($"study: {options.Study}");
        Line($"title: {YamlText.Of(Title)}   # WRITE");
        Line($"question: {YamlText.Of(Question)}   # WRITE: the report opens with it");
        Line($"runs: {(models.Sizes.CanDeploy ? "deployed" : "simulated")}   # deployed: 'study check' fails where hospitals would refuse "
            + "the study; simulated: it does not");
        Line($"seeds: [{string.Join(", ", Enumerable.Range(42, DraftSizes.Seeds))}]   # an answer needs at least five");
        Line("sites:   # role: external is for a hospital that is only tested on");
        foreach (var (id, cell, _) in plan.Sites.ExceptBy(models.Sizes.Empty, s => s.Id))
            Line($"  - {{id: {id}, role: {(models.Sizes.IsTestOnly(id) ? "external" : "train")}"
                + $"{(cell.Length > 0 ? ", name: " + YamlText.Of(cell) : "")}}}");
        foreach (var note in models.Sizes.Describe())
            Line($"  # {note}");
        Line("dictionary:   # knownAt is a guess: only what is known at diagnosis may predict");
        Line("  # typical and spread scale a number. A scale from the table is a rounded mean and deviation without the extreme values. "
            + "The protocol goes to everybody: prefer general knowledge where you have it.");
        foreach (var column in plan.Uses.Keys)
            Line(DictionaryLine.Of(column, plan));
        if (plan.Identifiers.Count > 0)
            Line($"  # left out, because they may identify patients or only count rows: "
                + $"{OneLine(string.Join(", ", plan.Identifiers.Select(c => YamlText.Of(c.Name))))}. If one is a measurement, add it here: "
                + "- {name: COLUMN, type: number, typical: 50, spread: 10, knownAt: diagnosis}");
        foreach (var column in plan.Empty)
            Line($"  # column {OneLine(column.Name)} holds no value and is left out");
        foreach (var (name, files) in plan.Partial)
            Line($"  # column {OneLine(name)} is only in {OneLine(files)} and is left out. Where other tables name it differently, add it "
                + "here and write columns: {variable: own column} into their maps");
        if (plan.OtherOutcomes.Count > 0)
            Line($"# CHECK the outcome. Also named like one: {string.Join(", ", plan.OtherOutcomes.Select(c => YamlText.Of(c.Name)))}");
        if (plan.Criteria.ToLine() is { } criteria)
            Line(criteria);
        Line(Task(plan));
        foreach (var line in models.Lines())
            Line(line);
        return text.ToString();
    }

    private static string Task(DraftPlan plan)
    {
        if (plan.Outcome is null)
            return $"task: {{kind: survival, time: {YamlText.Of(plan.Time!.Name)}, event: {YamlText.Of(plan.Event!.Name)}}}   # CHECK: the "
                + "event is 1 where it happened";
        var (type, codes) = DraftGuess.TypeOf(plan.Outcome);
        var outcome = YamlText.Of(plan.Outcome.Name);
        return type == "number"
            ? $"task: {{kind: regression, outcome: {outcome}}}"
            : DraftGuess.Positives(codes) is { Length: > 0 } positive
                ? $"task: {{kind: binary, outcome: {outcome}, positive: "
                    + $"{(positive.Length == 1 ? YamlText.Of(positive[0]) : YamlText.ListOf(positive))}}}"
                : codes.Length > 2
                    ? $"task: {{kind: multiclass, outcome: {outcome}, classes: {YamlText.ListOf(codes)}}}   # CHECK; for two classes: "
                        + $"{{kind: binary, outcome: {outcome}, positive: [the codes that mean yes]}}"
                    : $"task: {{kind: binary, outcome: {outcome}, positive: {YamlText.Of(Positive)}}}   # WRITE: the positive class, one "
                        + $"of {OneLine(string.Join(", ", codes))}";
    }

    private static string OneLine(string text) => text.ReplaceLineEndings(" ");
}
