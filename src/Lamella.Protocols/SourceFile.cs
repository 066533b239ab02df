namespace Lamella.Protocols;

/// <summary>Files that people write: reading them, and saying all that is wrong with one.</summary>
internal static class SourceFile
{
    /// <summary>No encoding takes more than four bytes for a character.</summary>
    private const int MaxBytes = 4 * DocumentReader.MaxCharacters;

    /// <summary>Text of a file, in any usual encoding.</summary>
    /// <param name="invalidCode">The error code for an invalid file of this kind.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.FileMissing"/>; or the file is too large.</exception>
    public static string ReadText(string path, string what, string invalidCode = ErrorCodes.ProtocolInvalid)
    {
        if (!File.Exists(path))
        {
            throw new LamellaException(ErrorCodes.FileMissing, $"There is no {what} at '{path}'.",
                "Check the path; relative paths start at the current folder.");
        }

        // A pipe states no length, so the bytes are counted as they come.
        using var file = File.OpenRead(path);
        using var content = new MemoryStream();
        Span<byte> block = stackalloc byte[4096];
        while (content.Length <= MaxBytes)
        {
            var count = file.Read(block);
            if (count == 0)
                return TextBytes.Decode(content.ToArray());
            content.Write(block[..count]);
        }

        throw new LamellaException(invalidCode,
            $"'{path}' is too large: the limit for a {what} is {DocumentReader.MaxCharacters:N0} characters.",
            "Check that it is the right file, and shorten it.");
    }

    /// <summary>The exception that lists all faults of a file.</summary>
    public static LamellaException Invalid(string code, string path, ImmutableArray<ProtocolFault> faults) => new(
        code,
        $"'{path}' has {(faults.Length == 1 ? "a fault" : $"{faults.Length} faults")}:\n"
            + string.Join("\n", faults.Select(f => "  " + f)) + "\n",
        "Fix each line above, and try again.");
}
