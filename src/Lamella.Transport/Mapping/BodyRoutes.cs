namespace Lamella.Transport;

/// <summary>Names the paths, parameters and headers of models and updates, which travel as HTTP bodies under their SHA-256.</summary>
/// <remarks>
/// The requests go to the port of the calls, with the same certificate. They use HTTP/1.1, or HTTP/2 where a firewall admits only that.
/// <code>
/// GET  /blobs/HASH?offset=N    The response's body is the rest of the file.
/// HEAD /uploads/HASH           The response has the headers lamella-length and lamella-whole (true or false).
/// PUT  /uploads/HASH?offset=N  The request's body is the rest of the file, with Content-Length.
/// </code>
/// A failure has the headers lamella-code, lamella-fault-bin and lamella-remedy-bin; the last two are base64 of UTF-8. A failure in the
/// middle of a body aborts the request, and the site's next request gets it.
/// </remarks>
internal static class BodyRoutes
{
    public const string Blobs = "/blobs/", Uploads = "/uploads/", Offset = "offset";
    public const string LengthHeader = "lamella-length", WholeHeader = "lamella-whole";

    public static string PathOf(string route, string sha256, long offset) =>
        string.Create(CultureInfo.InvariantCulture, $"{route}{sha256}?{Offset}={offset}");
}
