namespace Lamella.Commands;

/// <summary>Prevents root from writing into another user's folder, because that user's service could not open the files.</summary>
internal static class RootGuard
{
    /// <param name="folder">The folder; if it is missing, its nearest existing parent counts.</param>
    /// <exception cref="LamellaException">Root runs this program, but another user owns the folder.</exception>
    public static void RequireOwner(string folder)
    {
        if (!OperatingSystem.IsLinux() || !Environment.IsPrivilegedProcess)
            return;
        var there = Path.GetFullPath(folder);
        while (!Directory.Exists(there))
            there = Path.GetDirectoryName(there)!;
        if (FileStatus.Of(there) is not { Owner: not 0 and var owner })
            return;
        var user = LocalCaller.NameOf(owner) ?? $"'#{owner}'";
        throw new LamellaException(
            ErrorCodes.UsageWrong, $"'{there}' belongs to the user {user}, who could not open files created by root.",
            $"Switch to that user, then repeat the command: sudo -u {user} sh");
    }
}
