namespace Lamella.Site;

/// <summary>Keeps the mask key of each study's current attempt, out of the worker's reach.</summary>
internal interface IMaskStore
{
    /// <summary>Reads the record of an attempt; null if it is missing or may have been restored from a backup.</summary>
    MaskRecord? Read(string study, int attempt);

    /// <summary>Replaces a study's record durably.</summary>
    void Save(string study, MaskRecord record);

    /// <summary>Deletes the records of all other studies.</summary>
    void KeepOnly(IReadOnlyCollection<string> studies);
}

/// <summary>A site's key for an attempt, and what it has masked with it.</summary>
/// <param name="Secret">The private number of the key.</param>
internal sealed record MaskRecord(int Attempt, byte[] Secret)
{
    /// <summary>Gets a hash of the data behind the attempt's files; null before the first.</summary>
    public string? Data { get; init; }

    /// <summary>Gets the last masked file of each run.</summary>
    public ImmutableDictionary<string, MaskedFile> Files { get; init; } = [];
}

/// <summary>The one file that may be sent under a context.</summary>
internal sealed record MaskedFile(Head Context, string Sha256);
