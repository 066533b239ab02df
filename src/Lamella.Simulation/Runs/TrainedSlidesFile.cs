namespace Lamella.Simulation;

/// <summary>
/// Tells a simulated validation on which slides its model was trained, as a site's roster tells a real one. The file has the bags'
/// signatures. It lies beside the model's files, and is never sent.
/// </summary>
internal static class TrainedSlidesFile
{
    public const string Name = "trained-slides.txt";

    /// <summary>The deepest passport of a study's results is in <c>by-model/NAME/passport</c>.</summary>
    private const int MaxDepth = 3;

    /// <summary>Writes the file if the model is in the results of a simulation, and deletes that of another model.</summary>
    /// <param name="model">The folder or file from which the validation was drafted.</param>
    /// <param name="folder">The folder of the validation's files.</param>
    public static void Write(string model, string folder)
    {
        var file = Path.Combine(folder, Name);
        File.Delete(file);
        if (!Directory.Exists(model))
            return;
        var passport = new DirectoryInfo(ResultsPassport.Find(model));
        var seed = PassportFolder.Open(passport.FullName).Passport.Seed;
        var signatures = FindRosters(passport).SelectMany(roster => roster.ListTrainedSlides(seed)).Order(StringComparer.Ordinal).ToList();
        if (signatures.Count > 0)
            DurableFile.ReplaceText(file, string.Join('\n', signatures));
    }

    /// <summary>Finds the file of a validation; null without one, and for a protocol that keeps copies.</summary>
    public static string? Find(string protocolFile, StudyProtocol protocol)
    {
        var file = Path.Combine(Path.GetDirectoryName(Path.GetFullPath(protocolFile))!, protocol.Study, Name);
        return protocol is { IsEvaluation: true, Stain: not null } && File.Exists(file) ? file : null;
    }

    /// <inheritdoc cref="Find"/>
    public static TrainedPatients? Read(string protocolFile, StudyProtocol protocol) =>
        Find(protocolFile, protocol) is { } file ? new TrainedPatients([], []) { Slides = [.. File.ReadLines(file)] } : null;

    private static IEnumerable<Roster> FindRosters(DirectoryInfo passport)
    {
        var results = passport.Parent;
        for (var depth = 1; depth <= MaxDepth && results is not null; depth++)
        {
            if (OutputFolder.IsStarted(results.FullName))
                return SimulatedRosters.ReadAll(results.FullName);
            results = results.Parent;
        }

        return [];
    }
}
