namespace Lamella.Site;

/// <summary>Prevents root from writing into another user's folder, because that user's service could not open the files.</summary>
internal static class FolderOwner
{
    /// <summary>Throws if root would write into another user's folder; the folder's permissions stop other users.</summary>
    /// <param name="folder">The folder; if it is missing, its nearest existing parent counts.</param>
    /// <exception cref="LamellaException">Root runs this program, but another user owns the folder (<see
    /// cref="ErrorCodes.UsageWrong"/>).</exception>
    public static void RequireOwner(string folder) => RootGuard.RequireOwner(folder);
}
