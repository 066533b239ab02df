namespace Lamella.Worker;

/// <summary>Writes the study in which hospitals test a finished model.</summary>
internal static class EvaluationDrafter
{
    /// <param name="model">The folder of a model with its passport, or a file of weights.</param>
    /// <param name="protocolFile">The protocol that describes a file of weights; null for a folder.</param>
    /// <param name="sites">The short names of the hospitals that test it.</param>
    /// <param name="output">The file for the protocol; the model's files go to the folder with its name.</param>
    /// <param name="replaces">Whether an existing protocol is replaced.</param>
    /// <param name="isExact">Whether the hospitals send exact totals, whatever is known of their agreement.</param>
    /// <exception cref="LamellaException">The model or a name is invalid, or the file exists.</exception>
    public static EvaluationDraftResult Draft(string model, string? protocolFile, IReadOnlyList<string> sites, string output,
        bool replaces, bool isExact = true)
    {
        var file = Path.GetFullPath(output);
        if (Path.GetExtension(file) is not (".yaml" or ".yml"))
            throw new LamellaException(ErrorCodes.UsageWrong, $"'{file}' does not end like a protocol.",
                "Add .yaml to the name that you give with --out.");
        if (File.Exists(file) && !replaces)
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"'{file}' exists.",
                "Add --force to replace it, or choose another file with --out.");
        return Write(Read(model, protocolFile), sites, file, isExact);
    }

    private static GivenModel Read(string path, string? protocolFile)
    {
        if (!Path.Exists(path))
            throw new LamellaException(ErrorCodes.FileMissing, $"'{path}' does not exist.", "Check the path of the model.");
        // Only the passport knows whose patients have trained its weights.
        var folder = Path.GetDirectoryName(Path.GetFullPath(path))!;
        if (Path.GetFileName(path) == StartSpec.ModelName && File.Exists(Path.Combine(folder, PassportFolder.Facts)))
            path = folder;

        if (Directory.Exists(path))
        {
            var passport = PassportFolder.Open(ResultsPassport.Find(path));
            return new GivenModel(TrainedModel.Open(passport), passport);
        }

        if (protocolFile is null)
            throw new LamellaException(ErrorCodes.UsageWrong, $"'{path}' is no folder with a passport, so it does not say what it reads.",
                "Describe the model in a protocol, and add: --protocol FILE");
        var protocol = ProtocolReader.ReadOrThrow(protocolFile);
        if (protocol.Models is not null)
            throw new LamellaException(ErrorCodes.UsageWrong,
                $"'{protocolFile}' has several models, and '{path}' does not say which it is.",
                $"Give the folder of the results instead of the file: RESULTS for the primary model, or "
                    + $"RESULTS/{StudyFiles.ByModelName}/NAME.");
        using var file = File.OpenRead(path);
        var weights = PublishedWeights.Read(file, UpdateLayout.ShapeOf(protocol).Finished, $"'{path}'");
        return new GivenModel(new TrainedModel(protocol, protocol.Seeds[0], weights, ReadScaling(path, protocol)), Folder: null);
    }

    /// <summary>Reads the sums that scale the model's inputs, from beside its weights.</summary>
    private static ColumnSums? ReadScaling(string weights, StudyProtocol protocol)
    {
        if (!protocol.Inputs.UsesSums)
            return null;
        var path = Path.Combine(Path.GetDirectoryName(Path.GetFullPath(weights))!, StartSpec.ScalingName);
        if (!File.Exists(path))
            throw new LamellaException(ErrorCodes.FileMissing, "The protocol scales inputs by sums over the patients of the "
                + $"model's study, but '{path}' is missing.",
                "Give the folder 'passport' of the study's results in place of the file of weights.");
        using var file = File.OpenRead(path);
        return ColumnSums.Read(file, protocol, $"'{path}'");
    }

    private static EvaluationDraftResult Write(GivenModel given, IReadOnlyList<string> sites, string file, bool isExact)
    {
        var name = Path.GetFileNameWithoutExtension(file);
        foreach (var wrong in sites.Append(name).Where(n => !SiteId.IsValid(n)))
            throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid short name: '{wrong}'.",
                "Use lower-case letters, digits and hyphens for sites and for the protocol's file.");
        var (model, manifest) = (given.Model, UpdateLayout.ShapeOf(given.Model.Protocol).Finished);
        var folder = Path.Combine(Path.GetDirectoryName(file)!, name);
        var start = new StartSpec(
            Save(Path.Combine(folder, StartSpec.ModelName), stream => Safetensors.Write(stream, manifest, model.Weights)),
            model.Totals is null ? null : Save(Path.Combine(folder, StartSpec.ScalingName), model.Totals.Write))
        {
            Origin = given.Folder is { ProvesIdentity: true } signed ? signed.Passport.TrainedSha256 : null,
        };
        var epsilon = isExact ? null : EvaluationProtocol.ChooseEpsilon(model.Protocol, given.Folder?.Passport, sites);
        var protocol = EvaluationProtocol.Create(model.Protocol, name, sites, start, given.Folder?.Passport, epsilon);
        var text = ProtocolYaml.Write(protocol, protocol.Seeds);
        if (model.Features is { Declared: true, NamesEncoder: true } features)
            text += $"# The model fits only features made like this, and each map must say so:\n# {MapWriter.Declare(features)}\n";
        DurableFile.ReplaceText(file, text);

        // What cannot be tested is said now, with its line.
        var written = ProtocolReader.ReadOrThrow(file);
        var isSimulated = given.Folder is { ProvesIdentity: false };
        return new EvaluationDraftResult(file, folder, written, isSimulated, EvaluationProtocol.WarningOf(model.Protocol, sites));
    }

    private static string Save(string path, Action<Stream> write)
    {
        DurableFile.Replace(path, write);
        return Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(path)));
    }

    /// <param name="Folder">Null for a file of weights.</param>
    private sealed record GivenModel(TrainedModel Model, PassportFolder? Folder);
}
