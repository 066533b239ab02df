namespace Lamella.Storage;

/// <summary>Validates names of blobs: SHA-256 in lower-case hex. Names may come from messages, so every store validates them.</summary>
internal static class BlobName
{
    private const int Length = 64;

    public static bool IsValid(string text) => text.Length == Length && text.All(static c => char.IsAsciiHexDigitLower(c));

    /// <summary>Returns a valid name, and rejects others.</summary>
    /// <exception cref="LamellaException">The name is invalid (<see cref="ErrorCodes.BlobCorrupt"/>).</exception>
    public static string Require(string text) => IsValid(text)
        ? text
        : throw new LamellaException(ErrorCodes.BlobCorrupt, $"Invalid blob name: '{text}'.", "Use a SHA-256 in lower-case hex.");
}
