namespace Lamella.Protocols;

/// <summary>
/// Where the files of the model are that a study starts from: <c>STUDY-FOLDER/STUDY-NAME/model.safetensors</c>, and <c>scaling.json</c> if
/// its inputs are scaled by the sums of its training.
/// </summary>
internal static class StartFiles
{
    /// <summary>Finds the files, and checks that they are those that the protocol names and fit its model.</summary>
    /// <param name="studyFile">The protocol's file.</param>
    /// <returns>Their paths; empty if weights are drawn.</returns>
    /// <exception cref="LamellaException">A file is missing, is another one, or does not fit.</exception>
    public static ImmutableArray<string> Find(string studyFile, StudyProtocol protocol)
    {
        if (protocol.Start is not { } start)
            return [];
        var folder = Path.Combine(Path.GetDirectoryName(Path.GetFullPath(studyFile))!, protocol.Study);
        var model = Require(Path.Combine(folder, StartSpec.ModelName), start.Model);
        using (var file = File.OpenRead(model))
            Safetensors.Read(file, UpdateLayout.ShapeOf(protocol).Finished, $"'{model}'");
        return start.Scaling is null ? [model] : [model, Require(Path.Combine(folder, StartSpec.ScalingName), start.Scaling)];
    }

    private static string Require(string path, string sha256)
    {
        const string Remedy = "Write protocol and files again: ./lamella study evaluate MODEL --sites SITE --out STUDY";
        if (!File.Exists(path))
            throw new LamellaException(ErrorCodes.FileMissing, $"The study starts from a finished model, but '{path}' is missing.", Remedy);
        using var file = File.OpenRead(path);
        var found = Convert.ToHexStringLower(SHA256.HashData(file));
        return found == sha256 ? path : throw new LamellaException(ErrorCodes.ManifestMismatch,
            $"'{path}' is not the file that the protocol names: its SHA-256 is {found} instead of {sha256}.", Remedy);
    }
}
