namespace Lamella.Federation;

/// <summary>A file that a statement names. The coordinator accepts the statement only when it has the file.</summary>
/// <param name="Sha256">Hash of its content.</param>
/// <param name="Bytes">Its length.</param>
/// <param name="About">What it belongs to, for the egress log.</param>
internal sealed record StatementFile(string Sha256, long Bytes, string About)
{
    /// <summary>Maximum number of files of a statement.</summary>
    public const int MaxCount = 4;

    /// <summary>Lists the files that a statement names.</summary>
    public static ImmutableArray<StatementFile> ListOf(SiteStatement statement) => statement switch
    {
        UpdateSubmitted update => [new(update.Update, update.Bytes, $"{update.Run.ToText()} round {update.Round}")],
        OwnModelSent sent => [new(sent.File, sent.Bytes, $"{sent.Run.ToText()} own model")],
        _ => [],
    };
}
