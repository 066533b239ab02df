namespace Lamella.Simulation;

/// <summary>
/// Tells a simulated validation on which slides its model was trained, as a site's roster tells a real one. The file has the bags'
/// signatures. It lies beside the model's files, and is never sent.
/// </summary>
internal static class TrainedSlidesFile
{
    public const string Name = "trained-slides.txt";

    /// <summary>Name of a file beside it, with the ids of further patients who trained the model.</summary>
    private const string PatientsName = "trained-patients.txt";

    /// <summary>Writes the file if the model is in the results of a simulation, and deletes that of another model.</summary>
    /// <param name="model">The folder or file from which the validation was drafted.</param>
    /// <param name="folder">The folder of the validation's files.</param>
    public static void Write(string model, string folder)
    {
        var file = Path.Combine(folder, Name);
        File.Delete(file);
        File.Delete(Path.Combine(folder, PatientsName));
        if (!Directory.Exists(model))
            return;
        var signatures = ModelOrigin.Find(ResultsPassport.Find(model))?.ListTrainedSlides().Order(StringComparer.Ordinal).ToList() ?? [];
        if (signatures.Count > 0)
            DurableFile.ReplaceText(file, string.Join('\n', signatures));
    }

    /// <summary>Names patients of a validation who trained its model with other slides.</summary>
    /// <param name="folder">The folder of the validation's files.</param>
    public static void AddPatients(string folder, IEnumerable<string> ids) =>
        DurableFile.ReplaceText(Path.Combine(folder, PatientsName), string.Join('\n', ids));

    /// <summary>Lists the files that a validation has; none for a protocol that keeps copies.</summary>
    public static IEnumerable<string> List(string protocolFile, StudyProtocol protocol)
    {
        if (protocol is not { IsEvaluation: true, Stain: not null })
            return [];

        var folder = Path.Combine(Path.GetDirectoryName(Path.GetFullPath(protocolFile))!, protocol.Study);
        return new[] { Name, PatientsName }.Select(name => Path.Combine(folder, name)).Where(File.Exists);
    }

    /// <summary>Reads those files; null without any.</summary>
    public static TrainedPatients? Read(string protocolFile, StudyProtocol protocol)
    {
        var lines = List(protocolFile, protocol).ToDictionary(file => Path.GetFileName(file), File.ReadAllLines);
        if (lines.Count == 0)
            return null;

        // The ids are on this computer anyway, so the key of their pseudonyms needs no secret.
        var key = SHA256.HashData([]);
        var names = lines.GetValueOrDefault(PatientsName, []).Select(id => PatientPseudonym.Of(key, id));
        return new TrainedPatients([key], [.. names]) { Slides = [.. lines.GetValueOrDefault(Name, [])] };
    }
}
