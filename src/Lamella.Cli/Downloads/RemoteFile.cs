namespace Lamella.Cli;

/// <summary>A file of a published model, as its server describes it.</summary>
/// <param name="Bytes">Its size; 0 if the server states none.</param>
/// <param name="Sha256">Its hash; null if the server states none, which is usual for a small file.</param>
internal sealed record RemoteFile(string Name, long Bytes, string? Sha256)
{
    /// <summary>The header with the hash of a large file.</summary>
    public const string LinkedTag = "X-Linked-Etag";

    public bool HasWeights => Path.GetExtension(Name) != ".json";

    public static string? ReadHeader(HttpResponseMessage head, string name) =>
        head.Headers.NonValidated.TryGetValues(name, out var values) ? values.First() : null;

    /// <summary>Takes what a listing lacks from the headers of the file's own address.</summary>
    public RemoteFile Complete(HttpResponseMessage head) => this with
    {
        Bytes = Bytes > 0 ? Bytes : ReadSize(head),
        Sha256 = Sha256 ?? ReadHash(head),
    };

    private static long ReadSize(HttpResponseMessage head)
    {
        if (long.TryParse(ReadHeader(head, "X-Linked-Size"), out var linked))
            return linked;
        return head.IsSuccessStatusCode ? head.Content.Headers.ContentLength ?? 0 : 0;
    }

    private static string? ReadHash(HttpResponseMessage head)
    {
        // The plain tag of a redirect or an error is that of its own text.
        var ownTag = head.IsSuccessStatusCode ? ReadHeader(head, "ETag") : null;
        var tag = ReadHeader(head, LinkedTag) ?? ownTag ?? "";
        var digits = tag.Replace("W/", "").Trim('"');
        var isSha256 = digits.Length == 2 * SHA256.HashSizeInBytes && digits.All(char.IsAsciiHexDigit);
        return isSha256 ? digits.ToLowerInvariant() : null;
    }
}
