namespace Lamella.Protocols;

/// <summary>Files that people write: reading them, and saying all that is wrong with one.</summary>
internal static class SourceFile
{
    private static readonly UTF8Encoding StrictUtf8 = new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <summary>Reads the text of a file: UTF-8, or the Unicode encoding that its byte-order mark names.</summary>
    /// <param name="invalidCode">The error code for an invalid file of this kind.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.FileMissing"/>; or the file is too large, or not Unicode.</exception>
    public static string ReadText(string path, string what, string invalidCode = ErrorCodes.ProtocolInvalid)
    {
        if (!File.Exists(path))
        {
            throw new LamellaException(ErrorCodes.FileMissing, $"There is no {what} at '{path}'.",
                "Check the path; relative paths start at the current folder.");
        }

        // A pipe states no length, so the characters are counted as they come.
        using var reader = new StreamReader(path, StrictUtf8);
        var text = new StringBuilder();
        Span<char> block = stackalloc char[4096];
        try
        {
            while (text.Length <= DocumentReader.MaxCharacters)
            {
                var count = reader.Read(block);
                if (count == 0)
                    return text.ToString();
                text.Append(block[..count]);
            }
        }
        catch (DecoderFallbackException fault)
        {
            throw new LamellaException(invalidCode, $"The {what} '{path}' is saved in another encoding than UTF-8, such as Windows-1252.",
                "Save it as UTF-8. In Notepad, choose File, Save as, and the encoding UTF-8.", fault);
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
