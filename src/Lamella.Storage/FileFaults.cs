using System.Reflection;
using System.Text.RegularExpressions;

namespace Lamella.Storage;

/// <summary>Words the errors of the file system that no other code has explained, with the file's path and role.</summary>
internal static partial class FileFaults
{
    /// <summary>Gets the error with code and remedy; null for an exception of another kind.</summary>
    /// <param name="roles">The files and folders that the work was given.</param>
    public static LamellaException? Find(Exception fault, IEnumerable<FileRole> roles)
    {
        if (fault is TargetInvocationException { InnerException: { } inner })
            return Find(inner, roles);
        if (fault is not (IOException or UnauthorizedAccessException))
            return null;

        // .NET has the path only in the message.
        var path = QuotedPath().Match(fault.Message).Groups[1].Value;
        if (TemporarySpace.Contains(path))
            return TemporarySpace.CreateFault($"is unusable: {fault.Message}", fault);

        var words = $"{fault.Message.TrimEnd('.')}.{DescribeRole(path, roles)}";
        if (fault is UnauthorizedAccessException)
            return new LamellaException(ErrorCodes.DiskFull, words, "Give this account permission for it, or use another path.", fault);
        if (Disk.IsFull(fault))
            return new LamellaException(ErrorCodes.DiskFull, words, Disk.GetRemedy(fault), fault);
        return new LamellaException(ErrorCodes.FileMissing, words, "Check the path, the disk and the share, then try again.", fault);
    }

    /// <summary>Names the innermost of the given paths that contains a path, as a sentence; empty if none does.</summary>
    private static string DescribeRole(string path, IEnumerable<FileRole> roles)
    {
        var containing = roles.Where(role => role.Path.Length > 0 && IsInside(path, role.Path));
        var innermost = containing.MaxBy(role => Path.GetFullPath(role.Path).Length);
        return innermost is null ? "" : $" This path belongs to {innermost.Name}.";
    }

    private static bool IsInside(string path, string folder)
    {
        var start = Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder));
        return path == start || path.StartsWith(start + Path.DirectorySeparatorChar, StringComparison.Ordinal);
    }

    [GeneratedRegex("'(.+)'")]
    private static partial Regex QuotedPath();
}
