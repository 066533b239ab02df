namespace Lamella.Protocols;

/// <summary>Files that people write: reading them, and saying all that is wrong with one.</summary>
internal static class SourceFile
{
    /// <summary>Text of a file, in any usual encoding.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.FileMissing"/>.</exception>
    public static string ReadText(string path, string what) => File.Exists(path)
        ? TextBytes.Decode(File.ReadAllBytes(path))
        : throw new LamellaException(ErrorCodes.FileMissing, $"There is no {what} at '{path}'.",
            "Check the path; relative paths start at the current folder.");

    /// <summary>The exception that lists all faults of a file.</summary>
    public static LamellaException Invalid(string code, string path, ImmutableArray<ProtocolFault> faults) => new(
        code,
        $"'{path}' has {(faults.Length == 1 ? "a fault" : $"{faults.Length} faults")}:\n"
            + string.Join("\n", faults.Select(f => "  " + f)) + "\n",
        "Fix each line above, and try again.");
}
