namespace Lamella.Storage;

/// <summary>Creates folders in the system's temporary folder, and names that folder if it is unusable.</summary>
internal static class TemporarySpace
{
    private const string Prefix = "lamella-work-";

    /// <summary>Gets what to do about an unusable temporary folder.</summary>
    public static string Remedy => $"Set the environment variable {(OperatingSystem.IsWindows() ? "TMP" : "TMPDIR")} to a writable "
        + "folder with enough free space, then repeat the command.";

    /// <summary>Gets the system's temporary folder.</summary>
    public static string Root => Path.TrimEndingDirectorySeparator(Path.GetFullPath(Path.GetTempPath()));

    /// <summary>Creates an empty folder that only its owner can open, and checks that it can be written. The caller deletes it.</summary>
    /// <exception cref="LamellaException">The temporary folder is missing, full or not writable.</exception>
    public static string CreateFolder()
    {
        if (!Directory.Exists(Root))
            throw CreateFault(File.Exists(Root) ? "is a file." : "does not exist.");

        DirectoryInfo? folder = null;
        try
        {
            folder = Directory.CreateTempSubdirectory(Prefix);

            // A full disk may still take an empty folder.
            var probe = Path.Combine(folder.FullName, "probe");
            File.WriteAllBytes(probe, new byte[1 << 16]);
            File.Delete(probe);
            return folder.FullName;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            folder?.Delete(recursive: true);
            throw CreateFault($"is full or not writable: {fault.Message}", fault);
        }
    }

    /// <summary>Gets whether a path is in a folder that <see cref="CreateFolder"/> has made.</summary>
    public static bool Contains(string path) => path.StartsWith(Path.Combine(Root, Prefix), StringComparison.Ordinal);

    /// <param name="problem">The end of a sentence about the temporary folder.</param>
    public static LamellaException CreateFault(string problem, Exception? inner = null) =>
        new(ErrorCodes.DiskFull, $"The temporary folder '{Root}' {problem}", Remedy, inner);
}
