namespace Lamella.Web;

/// <summary>Words an error code by the title of its page in the manual, which names nobody.</summary>
internal static class ErrorTitles
{
    /// <summary>Gets the title; empty for an unknown code.</summary>
    public static string Of(string code)
    {
        using var page = new StreamReader(typeof(ErrorTitles).Assembly.GetManifestResourceStream($"errors/{code}") ?? Stream.Null);
        return page.ReadLine()?.Split(": ", 2)[^1] ?? "";
    }
}
