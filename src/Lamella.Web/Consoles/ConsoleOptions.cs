namespace Lamella.Web;

/// <summary>Configures a console.</summary>
/// <param name="Host">The folder of its coordinator or site.</param>
internal sealed record ConsoleOptions(string Host, WebAddress Address)
{
    /// <summary>Gets the console's own folder: accounts, sessions' keys and the log of acts. Default: <see cref="StateIn"/>.</summary>
    public string State { get; init; } = StateIn(Host);

    /// <summary>Gets the file with the settings of single sign-on; null for none.</summary>
    public string? Provider { get; init; }

    /// <summary>Gets whether a link for a new manager is logged although one exists.</summary>
    public bool HasNewLink { get; init; }

    /// <summary>Gets the default of <see cref="State"/>.</summary>
    public static string StateIn(string host) => Path.Combine(new GuestSocket(GuestSocket.Console, host).Folder, "state");
}
