namespace Lamella.Storage;

/// <summary>
/// Collects the files of an encoder's weights, at a coordinator or a site. A file gets its name only when its size and hash are right.
/// Nothing here parses one. One caller at a time may write.
/// </summary>
/// <param name="parent">The folder in which all weights have a folder of their own.</param>
/// <param name="weights">Valid weights, whose file names are plain.</param>
internal sealed class WeightsFolder(string parent, EncoderWeights weights)
{
    private const int BufferBytes = 1 << 16;

    public string FullName { get; } = Path.Combine(parent, "weights-" + ProtocolEncoding.HashText(ProtocolEncoding.EncodeText(weights)));

    public string PathOf(WeightsFile file) => Path.Combine(FullName, file.Name);

    /// <summary>Gets where a file lies while it arrives.</summary>
    public string PartOf(WeightsFile file) => PathOf(file) + DurableFile.TemporaryExtension;

    public List<WeightsFile> ListMissing() => [.. weights.Files.Where(file => !Has(file))];

    /// <summary>Deletes the files that have changed on the disk, so that they are missing again.</summary>
    public void DeleteDamaged()
    {
        foreach (var file in weights.Files.Where(Has).Where(IsDamaged))
            File.Delete(PathOf(file));
    }

    /// <summary>Stores a file, and reads no further than its stated size. A file that is refused or interrupted leaves nothing.</summary>
    /// <exception cref="LamellaException">The content is not that file (<see cref="ErrorCodes.EncoderRefused"/>).</exception>
    public async Task ReceiveAsync(WeightsFile file, Stream content, CancellationToken cancellation)
    {
        DurableFile.CreateFolder(FullName);
        try
        {
            await CopyAsync(file, content, cancellation);
            Commit(file);
        }
        finally
        {
            File.Delete(PartOf(file));
            if (!Directory.EnumerateFileSystemEntries(FullName).Any())
                Delete();
        }
    }

    /// <summary>Gives its name to a file that has arrived, and whose hash was checked.</summary>
    /// <exception cref="LamellaException">It has another format than its name says.</exception>
    public void Commit(WeightsFile file)
    {
        RequireNamedFormat(file, PartOf(file));
        using (var written = File.OpenHandle(PartOf(file), access: FileAccess.Write))
            RandomAccess.FlushToDisk(written);
        Disk.RenameDurably(PartOf(file), PathOf(file));
    }

    public void Delete() => DurableFile.Delete(FullName);

    /// <summary>Checks that a file named as safetensors begins like one, because readers choose the format by the content.</summary>
    /// <exception cref="LamellaException">It has another format (<see cref="ErrorCodes.EncoderRefused"/>).</exception>
    private static void RequireNamedFormat(WeightsFile file, string path)
    {
        if (!file.IsPlain || file.IsConfiguration)
            return;

        // The format starts with the length of its header in 8 bytes, and the header is a JSON object.
        using var content = File.OpenRead(path);
        content.Position = sizeof(long);
        if (content.ReadByte() != '{')
            throw new LamellaException(ErrorCodes.EncoderRefused, $"'{file.Name}' has another format than safetensors.",
                "The researcher must share the publisher's safetensors file.");
    }

    private static LamellaException Refuse(WeightsFile file, string difference) => new(ErrorCodes.EncoderRefused,
        $"This is not the encoder's file '{file.Name}': {difference}.",
        $"The file was not kept. Download it again: the right one has the SHA-256 {file.Sha256}.");

    private bool Has(WeightsFile file) => new FileInfo(PathOf(file)) is { Exists: true } found && found.Length == file.Bytes;

    private bool IsDamaged(WeightsFile file)
    {
        using var content = File.OpenRead(PathOf(file));
        return Convert.ToHexStringLower(SHA256.HashData(content)) != file.Sha256;
    }

    private async Task CopyAsync(WeightsFile file, Stream content, CancellationToken cancellation)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        await using var part = File.Create(PartOf(file));
        var buffer = new byte[BufferBytes];
        int count;
        while ((count = await content.ReadAsync(buffer, cancellation)) > 0)
        {
            if (part.Position + count > file.Bytes)
                throw Refuse(file, $"it is longer than {file.Bytes:N0} bytes");
            hash.AppendData(buffer, 0, count);
            await part.WriteAsync(buffer.AsMemory(0, count), cancellation);
        }

        if (part.Position < file.Bytes)
            throw Refuse(file, $"it ends after {part.Position:N0} of {file.Bytes:N0} bytes");
        if (Convert.ToHexStringLower(hash.GetHashAndReset()) != file.Sha256)
            throw Refuse(file, "it has the right size, but other content");
    }
}
