namespace Lamella.Coordinator;

/// <summary>Tests a mail server with a real message, because many accept a connection and then refuse the sender.</summary>
internal sealed class MailSetup(CoordinatorFolder folder)
{
    private const string PasswordName = "mail-password", AuthorityName = "mail-authority.pem";

    /// <summary>Sends a test message, and saves the settings once the server has taken it.</summary>
    /// <param name="password">The account's password; null without an account.</param>
    /// <exception cref="LamellaException">The settings are invalid, or the message was not sent. Nothing is changed then.</exception>
    public async Task ChangeAsync(MailSettings wanted, string? password, string recipient, CancellationToken cancellation)
    {
        var settings = wanted with { PasswordFile = password is null ? null : PasswordName };
        settings.RequireValid();
        await SendTestAsync(settings, password, recipient, cancellation);

        if (password is not null)
            DurableFile.Replace(Path.Combine(folder.Root, PasswordName), file => file.Write(Encoding.UTF8.GetBytes(password)));
        if (settings.AuthorityFile is { } authority)
        {
            DurableFile.ReplaceText(Path.Combine(folder.Root, AuthorityName), await File.ReadAllTextAsync(authority, cancellation));
            settings = settings with { AuthorityFile = AuthorityName };
        }

        JsonFile.Replace(folder.MailSettings, settings, LocalJson.Options);
        if (password is null)
            File.Delete(Path.Combine(folder.Root, PasswordName));
    }

    /// <summary>Sends a test message with the saved settings. If that works, the coordinator tries refused messages again.</summary>
    /// <exception cref="LamellaException">No server is set, or the message was not sent.</exception>
    public async Task TestAsync(string recipient, CancellationToken cancellation)
    {
        var settings = MailSettings.Read(folder)
            ?? throw new LamellaException(ErrorCodes.UsageWrong, "No mail server is set.", "Add: --host NAME --from ADDRESS");
        await SendTestAsync(settings, settings.ReadPassword(), recipient, cancellation);
        DurableFile.ReplaceText(folder.MailSettings, await File.ReadAllTextAsync(folder.MailSettings, cancellation));
    }

    private async Task SendTestAsync(MailSettings settings, string? password, string recipient, CancellationToken cancellation)
    {
        var recipients = HospitalContacts.Split(HospitalContacts.Normalise(recipient));
        if (recipients.Length != 1)
            throw new LamellaException(ErrorCodes.UsageWrong, "The test message needs one recipient.", "Give one e-mail address.");

        var text = LetterText.Of("Lamella can send e-mail", "A test message", "No action is needed.", folder.Settings.Federation);
        var letter = new Letter(RandomNumberGenerator.GetHexString(16), recipients[0], text);
        using var server = new MailServer(settings, folder);
        var refusal = await server.TryConnectAsync(password, cancellation) ?? await server.TrySendAsync(letter, cancellation);
        if (refusal is not null)
        {
            throw new LamellaException(ErrorCodes.MailFailed,
                $"The test message was not sent through {settings.Host}:{settings.Port}: {PrintableText.Of(refusal.Reason)}",
                $"{refusal.Advice} See docs/guides/administrator/consoles.md#e-mail.");
        }

        await server.DisconnectAsync(cancellation);
    }
}
