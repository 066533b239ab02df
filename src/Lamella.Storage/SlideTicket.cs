namespace Lamella.Storage;

/// <summary>The ticket of a slide in a <see cref="SlideQueueFolder"/>: a small file that contains the slide's path.</summary>
/// <param name="Slide">Its name, which sorts large slides first.</param>
/// <param name="Worker">The worker that has taken it; null if it waits.</param>
internal readonly record struct SlideTicket(string Slide, string? Worker)
{
    private const char Separator = '.';
    private const int SizeDigits = 19;

    /// <summary>Gets the slide's size, with which its name begins.</summary>
    public long Bytes => long.MaxValue - long.Parse(Slide.AsSpan(0, SizeDigits), CultureInfo.InvariantCulture);

    /// <summary>Gets the file's name.</summary>
    public string FileName => Worker is null ? Slide : Slide + Separator + Worker;

    /// <param name="file">Path of the slide, relative to the folder of slides.</param>
    public static SlideTicket Of(string file, long bytes) => new(
        $"{long.MaxValue - bytes:D19}-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(file)))[..32]}", Worker: null);

    public static SlideTicket Parse(string fileName) =>
        fileName.Split(Separator) is [var slide, var worker] ? new(slide, worker) : new(fileName, Worker: null);
}
