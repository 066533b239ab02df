namespace Lamella.Cli;

/// <summary>Lists every study of a project with the figures of its primary model, for the terminal and the first page.</summary>
internal sealed class StudyTable
{
    public const string Caution = "The best of several studies flatters, so report all of them. A difference is that of the primary "
        + "models, from the first study of the same outcome. The intervals of all differences together have a level of 95 %.";

    /// <summary>The number that the reports state. Replaced results of the same study have rows of their own.</summary>
    private readonly int tried;

    /// <exception cref="LamellaException">A file of the results is damaged.</exception>
    public StudyTable(PilotProject project)
    {
        var studies = project.ListRun();
        tried = ProjectStudy.CountTried(studies);
        var above = Path.GetDirectoryName(project.Root) ?? project.Root;
        var figures = studies.ConvertAll(study => ReadFigure(study, Path.GetRelativePath(above, Path.GetDirectoryName(study.Results)!)));
        var current = figures.Where((_, place) => !studies[place].IsReplaced).ToList();
        var firsts = current.ToDictionary(figure => figure.Study.Name, figure => current.First(first => IsSameOutcome(first, figure)));
        var differences = firsts.Count(first => first.Key != first.Value.Study.Name);
        foreach (var (study, figure) in studies.Zip(figures))
            Rows.Add(Describe(study, figure, firsts.GetValueOrDefault(figure.Study.Name), differences));
    }

    public List<StudyRow> Rows { get; } = [];

    public void Write(TextWriter output)
    {
        var terminal = new TerminalTable(output);
        terminal.WriteLine($"The project has run {Readable.Counted(tried, "study", "studies")}:");
        foreach (var row in Rows)
        {
            terminal.WriteLine(EventDescriber.Plain($"  {row.Name}: {row.Outcome}; {row.Inputs}"));
            terminal.WriteLine($"    {row.Figure}");
            if (row.HeldOut.Length > 0)
                terminal.WriteLine($"    Held out: {row.HeldOut}");
            if (row.Remark.Length > 0)
                terminal.WriteLine(EventDescriber.Plain($"    {row.Remark}"));
        }

        terminal.WriteParagraph(Caution);
    }

    private static ComparedFigure ReadFigure(ProjectStudy study, string name)
    {
        var compared = ComparedStudy.Read(name.Replace('\\', '/'), study.Results, study.Protocol);
        return new ComparedFigure(compared, compared.Primary.Main) { Model = compared.Primary.Name };
    }

    private static bool IsSameOutcome(ComparedFigure first, ComparedFigure second) =>
        StudyDifference.DescribeOutcome(first.Study.Protocol) == StudyDifference.DescribeOutcome(second.Study.Protocol);

    /// <param name="first">The first study of the same outcome; null for replaced results.</param>
    private static StudyRow Describe(ProjectStudy study, ComparedFigure figure, ComparedFigure? first, int differences)
    {
        var remark = first is null ? "Later results have replaced these." : "";
        if (first is not null && first != figure)
            remark = StudyDifference.Between(first, figure, differences)?.Describe(first.Study.Name) ?? "";

        var heldOut = figure.Study.Primary.HeldOut.FirstOrDefault(held => held.Value is not null);
        return new StudyRow(study, figure.Study.Name, NameOutcome(study.Protocol.Task), NameInputs(study), Show(figure))
        {
            HeldOut = heldOut is null ? "" : Show(figure with { Figure = heldOut }) + DescribeCohorts(study, figure.Model),
            Remark = remark,
        };
    }

    /// <summary>Names the cohorts behind a held-out figure, and gives each its own if it pools several.</summary>
    private static string DescribeCohorts(ProjectStudy study, string? model)
    {
        var names = CohortPredictions.List(study.Results);
        if (names.Length < 2)
            return names.IsEmpty ? "" : $", in the cohort '{names[0]}'";

        var figures = names.Select(name =>
        {
            var rows = CohortPredictions.Read(study.Results, name, model ?? study.Protocol.Strategies[0].Name);
            var own = PatientMetric.Measure(study.Protocol.Task, PredictionTable.Score(rows));
            return own is null ? $"'{name}' (no figure)" : $"'{name}' ({own.Value:0.000})";
        });
        return $", pooled from the cohorts {string.Join(", ", figures)}";
    }

    private static string Show(ComparedFigure figure) => $"{figure.DescribeValue()} ({figure.DescribeBasis()})";

    private static string NameOutcome(TaskSpec task) => task switch
    {
        BinaryTask binary => $"{binary.Outcome} = {binary.PositiveName}",
        SurvivalTask survival => $"survival by {survival.Time} and {survival.Event}",
        _ => task.OutcomeVariables[0],
    };

    private static string NameInputs(ProjectStudy study)
    {
        var inputs = study.Protocol.Inputs;
        var folder = study.Folder.Read().Features;
        var features = folder is null ? "features" : $"the features in '{Path.GetFileName(Path.TrimEndingDirectorySeparator(folder))}'";
        if (inputs.Bags?.Extraction is { } extraction)
            features = extraction.IsBuiltIn ? "the built-in encoder" : $"the encoder {extraction.Encoder}";
        if (inputs.Bags?.Extraction?.Sampling == TileSampling.FirstLook)
            features = $"a first look with {features}";
        return inputs.Clinical.IsEmpty ? features : $"{features}, with {string.Join(", ", inputs.Clinical)}";
    }
}

/// <param name="Name">The path of its folder, from the project's own name on.</param>
/// <param name="Figure">The figure of its cross-validation.</param>
internal sealed record StudyRow(ProjectStudy Study, string Name, string Outcome, string Inputs, string Figure)
{
    /// <summary>Gets the figure of the strictest held-out group; empty without one.</summary>
    public string HeldOut { get; init; } = "";

    /// <summary>Gets its difference from an earlier study, or that it was replaced; may be empty.</summary>
    public string Remark { get; init; } = "";
}
