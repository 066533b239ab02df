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

        var members = studies.SelectMany(study => study.Models, (study, model) => new Member(study, model)).ToList();
        var lone = members.GroupBy(member => NameOf(member.Model)).Where(like => like.Count() == 1).Select(like => like.First()).ToList();

        // A model whose name no other study has meets the other studies' models of its kind that are alone too.
        bool MeetsOthers(Member member) =>
            lone.Contains(member) && lone.Exists(other => other.Study != member.Study && other.Model.Kind == member.Model.Kind);
        var likes = members.GroupBy(member => MeetsOthers(member) ? member.Model.Kind : NameOf(member.Model)).ToList();

        // Studies without any like models are compared by their answers.
        if (studies.Count > 1 && likes.TrueForAll(like => like.Count() == 1))
            likes = [.. members.GroupBy(member => member.Model == member.Study.Primary ? "primary models" : NameOf(member.Model))];

        var groups = likes.SelectMany(like => ListFigures(like.Key, [.. like])).OrderBy(group => group.Rows.Length == 1).ToList();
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
        return row.Difference?.Describe($"{Rows[0].Study.Name} {Rows[0].Label}".TrimEnd()) ?? "";
    }

    /// <summary>Lists the main figure that most of the studies have, and those of held-out patients.</summary>
    private static IEnumerable<LikeModels> ListFigures(string name, List<Member> members)
    {
        var main = ComparedModel.MainKinds.MaxBy(kind => members.Count(member => member.Model.Figures.Find(kind) is not null));
        var areUnlike = members.DistinctBy(member => member.Model.Kind).Count() > 1;
        var repeatsStudy = members.DistinctBy(member => member.Study).Count() < members.Count;
        var rows = new List<ComparedFigure>();
        foreach (var (study, model) in members)
        {
            var row = new ComparedFigure(study, model.Figures.Find(main) ?? model.Main) { Model = model.Name };
            if (areUnlike || repeatsStudy)
                row = row with { Label = areUnlike ? model.Kind : model.Name };
            rows.Add(row);
            rows.AddRange(model.HeldOut.Select(figure => row with { Figure = figure }));
        }

        rows.AddRange(ListStandIns(rows));

        // A withheld figure cannot be the one that the others are compared with.
        return rows.GroupBy(row => row.Figure.Kind,
            (kind, same) => new LikeModels(name, kind, [.. same.OrderBy(row => row.Figure.Value is null)]));
    }

    /// <summary>Measures, on one study's held-out patients, the models of studies that have tested them in another way.</summary>
    private static List<ComparedFigure> ListStandIns(List<ComparedFigure> rows)
    {
        var standIns = new List<ComparedFigure>();
        var heldOut = rows.Where(row => row.Figure is { Kind: FigureKind.External or FigureKind.TestSet, Value: not null });
        foreach (var held in heldOut.DistinctBy(row => row.Figure.Kind))
        {
            var others = rows.GroupBy(row => (row.Study, row.Model)).Where(own => own.All(row => row.Figure.Kind != held.Figure.Kind));
            standIns.AddRange(others.Select(own => PairedPredictions.MeasureOn(held, own.First())).OfType<ComparedFigure>());
        }

        return standIns;
    }

    private LikeModels AddDifferences(int count)
    {
        var later = Rows.Skip(1).Select(row => row with { Difference = StudyDifference.Between(Rows[0], row, count) });
        return this with { Rows = [Rows[0], .. later] };
    }

    private sealed record Member(ComparedStudy Study, ComparedModel Model);
}

internal sealed record ComparedFigure(ComparedStudy Study, ReportedFigure Figure)
{
    /// <inheritdoc cref="ComparedModel.Name"/>
    public string? Model { get; init; }

    /// <summary>Gets what tells it from the models beside it; null if its study does.</summary>
    public string? Label { get; init; }

    /// <summary>Gets whether it was measured on the patients whom another study holds out, and its own study does not.</summary>
    public bool IsStandIn { get; init; }

    /// <summary>Gets its difference from the first of the like models; null for the first, and for a withheld figure.</summary>
    public StudyDifference? Difference { get; init; }

    public string DescribeValue() =>
        Figure.Value is null ? "No figure" : $"{ReportFormat.Metric(Study.Metric)} {ReportFormat.Value(Figure.Value)}";

    /// <summary>Gives the interval and the patients, as far as they are known.</summary>
    public string DescribeBasis()
    {
        var parts = new List<string>();
        if (Label is not null)
            parts.Add(Label);
        if (Figure.Low is not null)
            parts.Add($"{ReportFormat.Level(Figure.Level)} interval {ReportFormat.Range(Figure.Low, Figure.High)}");
        if (Figure.Patients > 0)
            parts.Add(ReportFormat.Count(Figure.Patients, "patient"));
        if (IsStandIn)
            parts.Add("who have another role in this study");
        return string.Join(", ", parts);
    }
}
