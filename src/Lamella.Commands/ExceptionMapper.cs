namespace Lamella.Commands;

/// <summary>Tells errors that people can fix from bugs.</summary>
public static class ExceptionMapper
{
    /// <summary>Gets the error with code and remedy behind an exception; null for a bug.</summary>
    public static LamellaException? ToUserError(Exception e) => e switch
    {
        LamellaException fault => fault,
        AggregateException { InnerExceptions.Count: > 0 } several =>
            several.InnerExceptions.Select(ToUserError).FirstOrDefault(f => f is not null),
        IOException or UnauthorizedAccessException when Disk.IsFull(e) => Disk.CreateDiskFullException("the output folder", e),
        IOException => new LamellaException(ErrorCodes.FileMissing, e.Message,
            "Check the path, the disk and the share, then try again.", e),
        _ => LoaderFault.Find(e),
    };

    /// <summary>Describes a bug by types and stack traces. The messages are left out, because they might contain data.</summary>
    public static string DescribeBug(Exception e) =>
        $"{e.GetType()}\n{e.StackTrace}{(e.InnerException is { } inner ? $"\ncaused by {DescribeBug(inner)}" : "")}";
}
