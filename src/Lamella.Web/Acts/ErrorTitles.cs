namespace Lamella.Web;

/// <summary>Words an error code by the title of its page in the manual, which names nobody.</summary>
internal static class ErrorTitles
{
    /// <summary>Gets the title; empty for an unknown code.</summary>
    public static string Of(string code) => code switch
    {
        // Acts have more causes for these than the titles name.
        ErrorCodes.RequestRefused => "what it names was unknown, or did not allow it at that time",
        ErrorCodes.FileMissing => "a chosen file or folder does not exist",
        ErrorCodes.ReviewOutdated => "what was to be signed changed after it was read",
        _ => Read(code),
    };

    private static string Read(string code)
    {
        using var page = new StreamReader(typeof(ErrorTitles).Assembly.GetManifestResourceStream($"errors/{code}") ?? Stream.Null);
        return page.ReadLine()?.Split(": ", 2)[^1] ?? "";
    }
}
