namespace Lamella.Transport;

/// <summary>Names the paths, parameters and headers of files that travel as HTTP bodies; blobs.proto describes them.</summary>
internal static class BodyRoutes
{
    public const string Blobs = "/blobs/", Uploads = "/uploads/", Offset = "offset";
    public const string LengthHeader = "lamella-length", WholeHeader = "lamella-whole";
}
