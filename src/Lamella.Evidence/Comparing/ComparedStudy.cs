namespace Lamella.Evidence;

/// <summary>A finished study with the figures of each model, as its <see cref="ReportFindings"/> have them.</summary>
/// <param name="Models">The model that the results are about, and then the others.</param>
internal sealed record ComparedStudy(string Name, StudyProtocol Protocol, string Metric, ImmutableArray<ComparedModel> Models)
{
    public ComparedModel Primary => Models[0];

    /// <summary>Gets the folder of its results; null if its predictions are not on this computer.</summary>
    public string? Folder { get; init; }

    /// <summary>Reads a results folder. That of one model under <c>by-model</c> gives only this model.</summary>
    /// <exception cref="LamellaException">A file is missing or damaged.</exception>
    public static ComparedStudy Read(string name, string folder, StudyProtocol protocol)
    {
        var primary = ReportFindings.ReadOwn(folder, protocol);
        var others = (protocol.Models ?? [])
            .Where(model => model.Name != primary.AllFigures.Model)
            .Select(model => Path.Combine(folder, StudyFiles.ByModelName, model.Name))
            .Where(Directory.Exists)
            .Select(own => ReportFindings.ReadOwn(own, protocol));
        var models = others.Prepend(primary).Select(findings => ComparedModel.Of(protocol, findings));
        return new ComparedStudy(name, protocol, primary.Metric, [.. models]) { Folder = folder };
    }
}

/// <param name="Name">Its name in a study with several models; null in a study with one.</param>
/// <param name="Kind">What like models have in common, such as "regression on slides".</param>
internal sealed record ComparedModel(string? Name, string Kind, ImmutableArray<ReportedFigure> Figures)
{
    /// <summary>Gets the figures that can stand for a study's main patients, the preferred one first.</summary>
    public static ImmutableArray<FigureKind> MainKinds { get; } =
        [FigureKind.Overall, FigureKind.WithinHospitals, FigureKind.MeanOfHospitals];

    /// <summary>Gets the model's preferred figure. If none has a value, it gets the overall figure, which says why.</summary>
    public ReportedFigure Main => MainKinds.Select(kind => Figures.Find(kind)).FirstOrDefault(figure => figure is not null)
        ?? Figures.First(figure => figure.Kind == FigureKind.Overall);

    public IEnumerable<ReportedFigure> HeldOut => Figures.Where(figure => figure.Kind is FigureKind.External or FigureKind.TestSet);

    public static ComparedModel Of(StudyProtocol study, ReportFindings findings)
    {
        var name = findings.AllFigures.Model;
        var model = name is null ? study : study.ForModel(name);
        var family = model.Model.Blocks.IsEmpty ? "regression" : "network";
        var kind = model.Inputs.Bags is null ? $"clinical {family}" : $"{family} on slides";
        return new ComparedModel(name, kind, findings.Figures);
    }
}
