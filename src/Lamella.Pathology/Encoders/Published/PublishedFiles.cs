namespace Lamella.Pathology;

/// <summary>The files of a model as its publisher offers it. Paths are absolute.</summary>
/// <param name="Weights">One file, or its parts.</param>
/// <param name="Config">Its <c>config.json</c>; null without one.</param>
/// <param name="Preprocessor">Its <c>preprocessor_config.json</c>; null without one.</param>
internal sealed record PublishedFiles(IReadOnlyList<string> Weights, string? Config, string? Preprocessor)
{
    public const string ConfigName = "config.json", PreprocessorName = "preprocessor_config.json";

    private static readonly string[] Endings = [".safetensors", ".bin", ".pt", ".pth"];

    /// <summary>Gets whether a path names weights or their folder, and no ONNX file.</summary>
    public static bool Is(string path) => Directory.Exists(path) || Endings.Contains(Path.GetExtension(path).ToLowerInvariant());

    /// <summary>Finds the files by their names, and opens none.</summary>
    /// <param name="path">The weights, or their folder.</param>
    /// <exception cref="LamellaException">There are no weights, or those of several models.</exception>
    public static PublishedFiles Find(string path)
    {
        var full = Path.GetFullPath(path);
        var folder = Directory.Exists(full) ? full : Path.GetDirectoryName(full)!;
        string[] weights = folder == full ? Choose(Directory.GetFiles(folder)) : [OnnxGuard.RequireFile(full)];
        string? Beside(string name) => Path.Combine(folder, name) is var file && File.Exists(file) ? file : null;
        return weights.Length > 0 ? new PublishedFiles(weights, Beside(ConfigName), Beside(PreprocessorName))
            : throw new LamellaException(ErrorCodes.FileMissing, $"'{path}' has neither model.safetensors nor pytorch_model.bin.",
                "Name the file with the weights.");
    }

    /// <summary>Chooses the weights among the files of a model: safetensors if there are any, whole or in parts.</summary>
    public static string[] Choose(IEnumerable<string> files) =>
        files.Order(StringComparer.Ordinal).GroupBy(file => Path.GetFileName(file) switch
        {
            "model.safetensors" => 0,
            var name when IsPart(name, "model", ".safetensors") => 1,
            "pytorch_model.bin" => 2,
            var name when IsPart(name, "pytorch_model", ".bin") => 3,

            // OpenMidnight and GPFM are published under names of their own.
            "teacher_checkpoint_load.pt" => 4,
            "GPFM.pth" => 5,
            _ => -1,
        }).Where(kind => kind.Key >= 0).MinBy(kind => kind.Key)?.ToArray() ?? [];

    private static bool IsPart(string name, string stem, string ending) =>
        name.StartsWith(stem + "-0", StringComparison.Ordinal) && name.EndsWith(ending, StringComparison.Ordinal);
}
