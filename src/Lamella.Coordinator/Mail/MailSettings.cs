using System.Text.Json.Serialization;
using MimeKit;

namespace Lamella.Coordinator;

/// <summary>Names the mail server, in a file of the coordinator's folder.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record MailSettings
{
    /// <summary>The port for senders with an account.</summary>
    public const int SubmissionPort = 587;

    public string Host { get; init; } = "";

    /// <summary>Gets the port. With 465 the connection begins with TLS, and any other must offer STARTTLS.</summary>
    public int Port { get; init; } = SubmissionPort;

    public string From { get; init; } = "";

    /// <summary>Gets the account; null for a server that needs none.</summary>
    public string? User { get; init; }

    public string? PasswordFile { get; init; }

    /// <summary>Gets a PEM file with the authorities of the server's certificate; null for those of the system.</summary>
    public string? AuthorityFile { get; init; }

    /// <summary>Gets the name in the greeting; null for that of the coordinator's address.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Greeting { get; init; }

    /// <returns>The settings with full paths; null if the coordinator sends no e-mail.</returns>
    /// <exception cref="LamellaException">The file is invalid.</exception>
    public static MailSettings? Read(CoordinatorFolder folder)
    {
        if (!File.Exists(folder.MailSettings) || JsonFile.Read<MailSettings>(folder.MailSettings, LocalJson.Options) is not { } read)
            return null;

        read.RequireValid();
        return read with { PasswordFile = Locate(read.PasswordFile), AuthorityFile = Locate(read.AuthorityFile) };

        string? Locate(string? file) => file is null ? null : Path.GetFullPath(file, folder.Root);
    }

    /// <exception cref="LamellaException">A value is invalid or missing.</exception>
    public void RequireValid()
    {
        const string Remedy = "Correct it as docs/guides/administrator/consoles.md#e-mail describes.";
        if (FindFault() is { } fault)
            throw new LamellaException(ErrorCodes.UsageWrong, $"The mail settings need {fault}.", Remedy);
    }

    /// <returns>Null without an account.</returns>
    public string? ReadPassword() => PasswordFile is null ? null : File.ReadAllText(PasswordFile).TrimEnd('\r', '\n');

    private string? FindFault()
    {
        if (Greeting is not null && Uri.CheckHostName(Greeting) == UriHostNameType.Unknown)
            return "a machine's name under 'greeting'";
        if (Uri.CheckHostName(Host) == UriHostNameType.Unknown || Port is < 1 or > ushort.MaxValue)
            return "the server's name as 'host', and its port apart from it, as 'port'";
        if (!MailboxAddress.TryParse(From ?? "", out var sender) || sender.Domain.Length == 0)
            return "the sender's address under 'from'";
        return (User is null) == (PasswordFile is null) ? null : "both 'user' and 'passwordFile', or neither";
    }
}
