namespace Lamella.Pathology;

/// <summary>An error in one slide. It becomes a finding and does not stop other slides.</summary>
/// <param name="code">The error code.</param>
/// <param name="finding">The code of the finding, from <see cref="FindingCodes"/>.</param>
/// <param name="message">What is wrong, without the file name. It may quote the file.</param>
/// <param name="remedy">What to do.</param>
/// <param name="inner">The cause.</param>
internal sealed class SlideException(string code, string finding, string message, string remedy, Exception? inner = null)
    : LamellaException(code, PrintableText.Of(message), remedy, inner)
{
    public Finding Finding { get; } = new(finding, SlideVerdict.Refused, $"{PrintableText.Of(message)} {remedy}");

    internal static SlideException Unreadable(string reason, Exception? inner = null,
        string remedy = "Export it again from the scanner, or exclude it.") =>
        new(ErrorCodes.SlideUnreadable, FindingCodes.Unreadable, $"The file is not a readable slide: {reason}.", remedy, inner);

    internal static SlideException Damaged(string reason, Exception? inner = null, string remedy = "Copy it again from the scanner. If the "
        + "error remains, scan the slide again.") =>
        new(ErrorCodes.SlideUnreadable, FindingCodes.Damaged, $"The slide is damaged: {reason}.", remedy, inner);

    /// <summary>Refuses a tile before it is decoded, because its size takes memory.</summary>
    internal static SlideException TileTooLarge() => Damaged("a tile is larger than the slide says");

    internal static SlideException Unsupported(string what, string remedy) =>
        new(ErrorCodes.SlideFormatUnsupported, FindingCodes.FormatUnsupported, what, remedy);

    internal static SlideException OnlyPhotos() => new(ErrorCodes.SlideFormatUnsupported, FindingCodes.LabelPicture,
        "Its metadata name only photos of the label or the whole slide.", "Export the scanned images, too.");

    internal static SlideException NoClearTissue() => new(ErrorCodes.SlideFormatUnsupported, FindingCodes.LabelPicture,
        "The file has several unnamed images, and none clearly shows stained tissue, so each may be a photo of the label.",
        "Export the scanned image as a file of its own.");

    internal static SlideException NotPermitted(Exception? inner = null) =>
        new(ErrorCodes.SlideUnreachable, FindingCodes.NotPermitted, "This user has no permission to read the file.",
            "Give read permission to the user that runs Lamella.", inner);

    /// <summary>Creates the error for a file that gives no answer; for a link without a target, that is the reason.</summary>
    internal static SlideException Unreachable(string path, string reason, Exception? inner = null)
    {
        (reason, var remedy) = inner is FileNotFoundException or DirectoryNotFoundException && new FileInfo(path).LinkTarget is not null
            ? ("it is a link, and its target is missing", "Check the link and the network share") : (reason, "Check the network share");
        return new(ErrorCodes.SlideUnreachable, FindingCodes.Unreachable, $"The file is unreachable: {reason}.",
            $"{remedy}, then try again.", inner);
    }
}
