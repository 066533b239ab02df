using System.Text.Json.Serialization;
using MimeKit;

namespace Lamella.Coordinator;

/// <summary>Names the mail server, in a file of the coordinator's folder.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record MailSettings
{
    public const string Remedy = "Check the mail server and mail.json (docs/guides/administrator/consoles.md#e-mail).";

    public string Host { get; init; } = "";

    /// <summary>Gets the port. With 465 the connection begins with TLS, and any other must offer STARTTLS.</summary>
    public int Port { get; init; } = 587;

    public string From { get; init; } = "";

    /// <summary>Gets the account; null for a server that needs none.</summary>
    public string? User { get; init; }

    public string? PasswordFile { get; init; }

    /// <summary>Gets a PEM file with the authorities of the server's certificate; null for those of the system.</summary>
    public string? AuthorityFile { get; init; }

    /// <returns>The settings with full paths; null if the coordinator sends no e-mail.</returns>
    /// <exception cref="LamellaException">The file is invalid.</exception>
    public static MailSettings? Read(CoordinatorFolder folder)
    {
        if (!File.Exists(folder.MailSettings) || JsonFile.Read<MailSettings>(folder.MailSettings, LocalJson.Options) is not { } read)
            return null;
        if (read.FindFault() is { } fault)
            throw new LamellaException(ErrorCodes.UsageWrong, $"mail.json needs {fault}.", Remedy);

        return read with { PasswordFile = Locate(read.PasswordFile), AuthorityFile = Locate(read.AuthorityFile) };

        string? Locate(string? file) => file is null ? null : Path.GetFullPath(file, folder.Root);
    }

    private string? FindFault()
    {
        if (Uri.CheckHostName(Host) == UriHostNameType.Unknown || Port is < 1 or > ushort.MaxValue)
            return "the server's name under 'host', and its port under 'port'";
        if (!MailboxAddress.TryParse(From ?? "", out var sender) || sender.Domain.Length == 0)
            return "the sender's address under 'from'";
        return (User is null) == (PasswordFile is null) ? null : "both 'user' and 'passwordFile', or neither";
    }
}
