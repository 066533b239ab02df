using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Locates the models of an <see cref="ExplainJob"/>. Paths are in full.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "kind")]
[JsonDerivedType(typeof(PassportModel), "passport")]
[JsonDerivedType(typeof(ResultModels), "results")]
internal closed record ModelSource
{
    internal abstract IEnumerable<string> Reads { get; }
}

/// <summary>A model with its passport.</summary>
/// <param name="Folder">The passport's folder.</param>
/// <param name="OwnModel">The file of the hospital's own model, to show beside it; null for none.</param>
internal sealed record PassportModel(string Folder, string? OwnModel = null) : ModelSource
{
    /// <summary>Gets the file of the exact sums that scale the own model's inputs; null if there is none.</summary>
    public string? OwnScaling { get; init; }

    internal override IEnumerable<string> Reads => new[] { Folder, OwnModel, OwnScaling }.OfType<string>();
}

/// <summary>The models in a simulation's results.</summary>
/// <param name="Results">The file of the study's results.</param>
/// <param name="Seed">The seed of the training, which also drew the test patients.</param>
/// <param name="Arms">The models; the first is the federated one.</param>
/// <param name="Totals">The sums that scale their inputs; null if they need none, or if the results do not contain them.</param>
/// <param name="ScaledBy">The hospitals from whose data the worker computes these sums; otherwise empty.</param>
internal sealed record ResultModels(string Results, ulong Seed, ImmutableArray<ArmFile> Arms, ColumnSums? Totals,
    ImmutableArray<SimulatedHospital> ScaledBy) : ModelSource
{
    /// <summary>The files beside the results that have the report's figures. Folders of 0.3.0 or earlier lack the first.</summary>
    internal const string FindingsName = "findings.json", ComparisonsName = "comparisons.json";

    internal override IEnumerable<string> Reads =>
        [.. ListFigureFiles(Results), .. Arms.Select(a => a.File), .. ScaledBy.SelectMany(h => h.Reads)];

    /// <summary>Lists a file of results, and the files beside it that have the report's figures.</summary>
    internal static IEnumerable<string> ListFigureFiles(string results)
    {
        var folder = Path.GetDirectoryName(results) ?? "";
        var beside = new[] { FindingsName, ComparisonsName }.Select(name => Path.Combine(folder, name));
        return beside.Where(File.Exists).Prepend(results);
    }
}
