namespace Lamella.Evidence;

/// <summary>One figure of models of one kind, in several studies. Each is compared with the first.</summary>
/// <param name="Model">The kind of model, with its name if a study has several of this kind.</param>
internal sealed record LikeModels(string Model, FigureKind Kind, ImmutableArray<ComparedFigure> Rows)
{
    public string Heading => $"{ReportFormat.Capital(Model)}, {DescribeScope(Kind)}";

    /// <summary>Sets the like models of some studies side by side.</summary>
    public static List<LikeModels> Compare(IReadOnlyList<ComparedStudy> studies)
    {
        var repeatedKinds = studies.SelectMany(study => study.Models.CountBy(model => model.Kind))
            .Where(count => count.Value > 1).Select(count => count.Key).ToHashSet();
        string NameOf(ComparedModel model) =>
            model.Name is not null && repeatedKinds.Contains(model.Kind) ? $"{model.Kind} ({model.Name})" : model.Kind;

        var groups = studies.SelectMany(study => study.Models, (study, model) => (Study: study, Model: model))
            .GroupBy(member => NameOf(member.Model))
            .SelectMany(like => ListFigures(like.Key, [.. like]))
            .OrderBy(group => group.Rows.Length == 1)
            .ToList();
        var differences = groups.Sum(group => group.Rows.Length - 1);
        return groups.ConvertAll(group => group.AddDifferences(differences));
    }

    public static string DescribeScope(FigureKind kind) => kind switch
    {
        FigureKind.Overall => "over all patients",
        FigureKind.WithinHospitals => "within hospitals",
        FigureKind.MeanOfHospitals => "mean of hospitals",
        FigureKind.External => "on external patients",
        FigureKind.TestSet => "on the test set",
        _ => throw new ArgumentOutOfRangeException(nameof(kind)),
    };

    /// <summary>Says what a row shows beside the first; empty for the first of several.</summary>
    public string Describe(ComparedFigure row)
    {
        if (row.Figure.Absence is { } absence)
            return absence;
        if (Rows.Length == 1)
            return "No other study has this figure for such a model.";
        return row.Difference?.Describe(Rows[0].Study.Name) ?? "";
    }

    /// <summary>Lists the main figure that most of the studies have, and those of held-out patients.</summary>
    private static IEnumerable<LikeModels> ListFigures(string name, List<(ComparedStudy Study, ComparedModel Model)> members)
    {
        var main = ComparedModel.MainKinds.MaxBy(kind => members.Count(member => member.Model.Figures.Find(kind) is not null));
        var rows = new List<ComparedFigure>();
        foreach (var (study, model) in members)
        {
            rows.Add(new ComparedFigure(study, model.Figures.Find(main) ?? model.Main) { Model = model.Name });
            rows.AddRange(model.HeldOut.Select(figure => new ComparedFigure(study, figure) { Model = model.Name }));
        }

        // A withheld figure cannot be the one that the others are compared with.
        return rows.GroupBy(row => row.Figure.Kind,
            (kind, same) => new LikeModels(name, kind, [.. same.OrderBy(row => row.Figure.Value is null)]));
    }

    private LikeModels AddDifferences(int count)
    {
        var later = Rows.Skip(1).Select(row => row with { Difference = StudyDifference.Between(Rows[0], row, count) });
        return this with { Rows = [Rows[0], .. later] };
    }
}

internal sealed record ComparedFigure(ComparedStudy Study, ReportedFigure Figure)
{
    /// <inheritdoc cref="ComparedModel.Name"/>
    public string? Model { get; init; }

    /// <summary>Gets its difference from the first of the like models; null for the first, and for a withheld figure.</summary>
    public StudyDifference? Difference { get; init; }

    public string DescribeValue() =>
        Figure.Value is null ? "No figure" : $"{ReportFormat.Metric(Study.Metric)} {ReportFormat.Value(Figure.Value)}";

    /// <summary>Gives the interval and the patients, as far as they are known.</summary>
    public string DescribeBasis()
    {
        var parts = new List<string>();
        if (Figure.Low is not null)
            parts.Add($"{ReportFormat.Level(Figure.Level)} interval {ReportFormat.Range(Figure.Low, Figure.High)}");
        if (Figure.Patients > 0)
            parts.Add(ReportFormat.Count(Figure.Patients, "patient"));
        return string.Join(", ", parts);
    }
}
