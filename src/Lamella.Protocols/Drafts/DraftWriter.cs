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
        var plan = new DraftPlan(tables, options);
        var rows = tables.Sum(t => t.Columns.Max(c => c.Cells.Length));
        var models = new DraftModels(plan, options);
        return new ProtocolDraft(Protocol(plan, models, options, rows),
            plan.Sites.ExceptBy(models.Sizes.Empty, s => s.Id)
                .ToImmutableSortedDictionary(s => s.Id, s => Map(s.Table, plan, options, s.Cell), StringComparer.Ordinal),
            [.. tables.Select(t => (Table: t, Ids: plan.PatientOf(t))).Where(t => DraftGuess.HasFewPatients(t.Ids))
                .Select(t => $"By column '{OneLine(t.Ids.Name)}', the {t.Ids.Cells.Length} rows of {OneLine(t.Table.File)} are of only "
                    + $"{t.Ids.Cells.Distinct().Count()} patients.")])
        {
            ColumnNotes = [.. ColumnNotes.Of(plan)],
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

    private static string Map(DraftTable table, DraftPlan plan, DraftOptions options, string cell)
    {
        var text = new StringBuilder("# Paths start at the data folder. Add columns: {variable: own column} and codes: {variable: {own: "
            + "study's}} where they differ.\n");
        var comma = DraftGuess.UncertainNumber(table);
        text.Append($"tables:\n  - {{file: {YamlText.Of(table.File)}, patient: {YamlText.Of(plan.PatientOf(table).Name)}"
            + (comma is null ? "}\n"
                : $", decimal: ','}}   # CHECK: {comma} means {comma.Replace(',', '.')}, not {comma.Replace(",", "")}\n"));
        var renamed = plan.Variables.Select(v => (v.Name, Own: CommonColumns.OwnName(table, v))).Where(v => v.Own != v.Name)
            .Select(v => $"{YamlText.Of(v.Name)}: {YamlText.Of(v.Own)}").ToList();
        if (renamed.Count > 0)
            text.Append($"columns: {{{string.Join(", ", renamed)}}}   # CHECK: the names differ in upper and lower case\n");
        if (plan.Site is not null)
            text.Append($"where: {{{YamlText.Of(plan.Site.Name)}: {YamlText.ListOf([cell])}}}\n");
        if (plan.Split is not null)
            text.Append($"split: {{column: {YamlText.Of(CommonColumns.OwnName(table, plan.Split))}, train: train, test: test}}\n");
        if (table.Slides.Length > 0)
            text.Append($"slides: {{file: {YamlText.Of(table.Slides)}, slide: slide, patient: patient}}\n");
        else if (SlidesOf(table, plan.PatientOf(table)) is { } slides)
            text.Append($"slides: {{file: {YamlText.Of(table.File)}, slide: {YamlText.Of(slides.Name)}, "
                + $"patient: {YamlText.Of(plan.PatientOf(table).Name)}}}   # CHECK: the bags are named after this column\n");
        if (table.Bags.Length > 0)
            text.Append($"bags: {YamlText.Of(table.Bags)}\n");
        if (table.Declared is { } made)
            text.Append($"declaredContract: {{encoderSha256: {YamlText.Of(made.EncoderSha256)}, micronsPerPixel: {made.MicronsPerPixel}, "
                + $"tileSize: {made.TileSize}, preprocessing: {YamlText.Of(made.Preprocessing)}, dimension: {made.Dimension}}}   # "
                + $"{(made.EncoderSha256 == FeatureContract.EncoderToName ? "WRITE" : "CHECK")}: "
                + "all hospitals must write the same here\n");
        return text.ToString();
    }

    /// <summary>Gets the column that names the bags, if it names more of them than the patients' own.</summary>
    private static DraftColumn? SlidesOf(DraftTable table, DraftColumn patients)
    {
        int Named(DraftColumn column) => column.Cells.Distinct()
            .Count(c => table.BagNames.Contains(c) || table.BagNames.Contains(Path.GetFileNameWithoutExtension(c)));
        return table.Columns.MaxBy(Named) is { } best && Named(best) > Named(patients) ? best : null;
    }

    private static string OneLine(string text) => text.ReplaceLineEndings(" ");
}
