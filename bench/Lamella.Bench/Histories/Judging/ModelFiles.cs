namespace Lamella.Bench;

/// <summary>The files of a study's models. A training to the same bytes has the same content, but other times.</summary>
internal sealed record ModelFiles(string Content, string Times)
{
    /// <exception cref="HistoryException">The study has no models.</exception>
    public static ModelFiles Read(string study)
    {
        var folder = Path.Combine(study, "results", "models");
        var files = JudgedFolders.ListFiles(folder, "*.safetensors");
        if (files.Count == 0)
            throw new HistoryException(HistoryError.MissingFile, $"There is no model in {folder}.");

        var content = SHA256.HashData([.. files.SelectMany(File.ReadAllBytes)]);
        return new ModelFiles(Convert.ToHexString(content), string.Join(' ', files.Select(file => File.GetLastWriteTimeUtc(file).Ticks)));
    }
}
