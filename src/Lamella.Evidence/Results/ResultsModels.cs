namespace Lamella.Evidence;

/// <summary>Finds models and their scaling in the output folder of <c>simulate</c> or <c>study fetch</c>.</summary>
public static class ResultsModels
{
    private const string FolderName = "models";

    /// <summary>Gets the path of an arm's model, whether or not it exists.</summary>
    public static string FileOf(string results, string arm, string? strategy, ulong seed) =>
        Path.Combine(results, FolderName, Path.ChangeExtension(PredictionsCsv.FileName(arm, strategy, seed), ".safetensors"));

    /// <summary>
    /// Reads the sums that scale the inputs of all hospitals, under every seed. A simulation has them beside its models, a deployed study
    /// in its passport.
    /// </summary>
    /// <returns>Null if the study has no such sums, or the folder does not contain them.</returns>
    /// <exception cref="LamellaException">The file is damaged.</exception>
    public static ColumnSums? ReadTotals(string results, StudyProtocol protocol)
    {
        var path = new[] { FolderName, ResultsPassport.FolderName }.Select(inner => Path.Combine(results, inner, StartSpec.ScalingName))
            .FirstOrDefault(File.Exists);
        if (path is null || !protocol.Inputs.UsesSums || protocol.Inputs.IsHarmonised)
            return null;
        using var file = File.OpenRead(path);
        return ColumnSums.Read(file, protocol, $"'{path}'");
    }
}
