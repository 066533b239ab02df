namespace Lamella.Commands;

/// <summary>Tells errors that people can fix from bugs.</summary>
internal static class ExceptionMapper
{
    /// <summary>Gets the error with code and remedy behind an exception; null for a bug.</summary>
    /// <param name="roles">The files and folders that the command was given.</param>
    internal static LamellaException? ToUserError(Exception e, params IReadOnlyList<FileRole> roles) => e switch
    {
        LamellaException fault => fault,
        AggregateException { InnerExceptions.Count: > 0 } several =>
            several.InnerExceptions.Select(inner => ToUserError(inner, roles)).FirstOrDefault(f => f is not null),
        _ => FileFaults.Find(e, roles) ?? LoaderFault.Find(e),
    };

    /// <summary>Describes a bug by types and stack traces. The messages are left out, because they might contain data.</summary>
    public static string DescribeBug(Exception e) =>
        $"{e.GetType()}\n{e.StackTrace}{(e.InnerException is { } inner ? $"\ncaused by {DescribeBug(inner)}" : "")}";
}
