namespace Lamella.Transport;

/// <summary>
/// A further socket of a coordinator or site, for a program that may use only some routes. It has a folder of its own, so that a service
/// manager can show the guest this folder and nothing else.
/// </summary>
/// <param name="Guest"><see cref="Console"/> or <see cref="Viewer"/>.</param>
/// <param name="Host">The folder of the coordinator or site.</param>
internal sealed record GuestSocket(string Guest, string Host)
{
    /// <summary>Names of the guests, and of their folders.</summary>
    public const string Console = "console", Viewer = "viewer";

    /// <summary>The header in which a guest names the account that it acts for.</summary>
    internal const string PersonHeader = "Lamella-Person";

    /// <summary>Gets the guest's folder.</summary>
    public string Folder => Path.Combine(Path.GetFullPath(Host), Guest);

    /// <summary>Gets the path of the socket.</summary>
    public string Socket => Path.Combine(Folder, "guest.sock");
}
