using System.Text.Json.Serialization;

namespace Lamella.Site;

/// <summary>Requests the job that draws or tests the tiles of a study at this hospital. Paths are in full.</summary>
/// <param name="Study">The study's hash.</param>
/// <param name="Model">The model's name in a study with several; otherwise null.</param>
/// <param name="ModelFile">The federated model of the first strategy and seed.</param>
/// <param name="Totals">The sums that scale its inputs; null if it needs none.</param>
/// <param name="Output">The folder of the reading.</param>
internal sealed record TileReviewRequest(string Study, string? Model, string ModelFile, ColumnSums? Totals, string Output)
{
    /// <summary>Gets whether the tiles are drawn already, so that the job only tests them.</summary>
    [JsonInclude]
    internal bool IsDrawn { get; init; }

    /// <summary>Gets whether the tiles are drawn even if their counts cannot leave, for the hospital's own use.</summary>
    [JsonInclude]
    internal bool MayStay { get; init; }

    /// <summary>Reads the request from a study's results, which the site's service may be unable to see.</summary>
    /// <param name="results">The output folder of <c>study fetch</c>.</param>
    /// <param name="study">Its protocol.</param>
    /// <exception cref="LamellaException">The model or its scaling is missing.</exception>
    public static TileReviewRequest Read(string results, StudyProtocol study, string output)
    {
        const string remedy = "Choose the output folder of a finished 'simulate' or 'study fetch'.";
        var model = StudyFiles.ModelOf(results, study);
        var protocol = model is null ? study : study.ForModel(model);
        var file = ResultsModels.FileOf(Path.GetFullPath(results), ArmNames.Federated, protocol.Strategies[0].Name, protocol.Seeds[0]);

        // A private study has no folds, so its passport has the trained weights themselves.
        if (study.IsPrivate && !File.Exists(file))
            file = Path.Combine(Path.GetFullPath(results), ResultsPassport.FolderName, StartSpec.ModelName);

        if (!File.Exists(file))
            throw new LamellaException(ErrorCodes.FileMissing, $"The model '{file}' is missing.", remedy);
        var totals = ResultsModels.ReadTotals(results, protocol);
        return totals is null && protocol.Inputs.UsesSums
            ? throw new LamellaException(ErrorCodes.FileMissing, $"The model's {StartSpec.ScalingName} is missing in '{results}'.", remedy)
            : new TileReviewRequest(ProtocolEncoding.Hash(study), model, file, totals, Path.GetFullPath(output))
            {
                IsDrawn = new TileReviewFolder(output).IsDrawn,
                MayStay = study.IsPrivate,
            };
    }
}
