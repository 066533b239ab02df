namespace Lamella.Evidence;

/// <summary>Finds models and their scaling in the output folder of <c>simulate</c> or <c>study fetch</c>.</summary>
internal static class ResultsModels
{
    internal const string FolderName = "models";

    /// <summary>Gets the path of an arm's model, whether or not it exists.</summary>
    public static string FileOf(string results, string arm, string? strategy, ulong seed) =>
        Path.Combine(results, FolderName, Path.ChangeExtension(PredictionsCsv.FileName(arm, strategy, seed), ".safetensors"));

    /// <summary>Gets the path of the sums that scale the inputs of the models beside it, whether or not it exists.</summary>
    internal static string ScalingOf(string results) => Path.Combine(results, FolderName, StartSpec.ScalingName);

    /// <summary>Reads the sums that scale the inputs of all hospitals, under every seed.</summary>
    /// <returns>Null if the study has no such sums, or the folder does not contain them.</returns>
    /// <exception cref="LamellaException">The file is damaged.</exception>
    public static ColumnSums? ReadTotals(string results, StudyProtocol protocol)
    {
        if (!protocol.Inputs.UsesSums)
            return null;
        if (!File.Exists(ScalingOf(results)))
            return ReadFromPassport(Path.Combine(results, ResultsPassport.FolderName), protocol);
        using var file = File.OpenRead(ScalingOf(results));
        return ColumnSums.Read(file, protocol, $"'{file.Name}'");
    }

    /// <summary>Results that 0.2.0 fetched have the exact sums only in their passport.</summary>
    private static ColumnSums? ReadFromPassport(string folder, StudyProtocol protocol) =>
        File.Exists(Path.Combine(folder, StartSpec.ScalingName)) && PassportFolder.Open(folder) is { Passport.TrainedSha256: null } passport
            ? passport.ReadTotals(protocol) : null;
}
