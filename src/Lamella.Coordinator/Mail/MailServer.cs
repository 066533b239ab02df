using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace Lamella.Coordinator;

/// <summary>One connection to the mail server. It is always encrypted, and the server's certificate is checked.</summary>
internal sealed class MailServer(MailSettings settings) : IDisposable
{
    private const int TlsPort = 465, TimeoutMilliseconds = 30_000;

    // A coordinator often reaches no host but its mail server, and so no list of revoked certificates.
    private readonly TrustingClient client = new(settings.AuthorityFile)
    {
        CheckCertificateRevocation = false,
        Timeout = TimeoutMilliseconds,
    };

    public async Task ConnectAsync(CancellationToken cancellation)
    {
        var security = settings.Port == TlsPort ? SecureSocketOptions.SslOnConnect : SecureSocketOptions.StartTls;
        await client.ConnectAsync(settings.Host, settings.Port, security, cancellation);
        if (settings.User is not { } user)
            return;

        var password = await File.ReadAllTextAsync(settings.PasswordFile!, cancellation);
        await client.AuthenticateAsync(user, password.TrimEnd('\r', '\n'), cancellation);
    }

    /// <returns>Why the server refuses this one message; null if it has taken it.</returns>
    public async Task<string?> TrySendAsync(Letter letter, CancellationToken cancellation)
    {
        var sender = MailboxAddress.Parse(settings.From);
        using var message = new MimeMessage
        {
            Subject = letter.Text.Subject,
            Body = new TextPart("plain") { Text = letter.Text.Body },

            // After a crash between sending and recording, a mailbox can recognise the second copy.
            MessageId = $"{letter.Key}@{sender.Domain}",
        };
        message.From.Add(sender);
        message.Headers.Add("Auto-Submitted", "auto-generated");
        try
        {
            message.To.Add(MailboxAddress.Parse(letter.To));
            await client.SendAsync(message, cancellation);
            return null;
        }
        catch (Exception refusal) when (refusal is SmtpCommandException or ParseException)
        {
            return refusal.Message;
        }
    }

    public Task DisconnectAsync(CancellationToken cancellation) => client.DisconnectAsync(quit: true, cancellation);

    public void Dispose() => client.Dispose();

    private sealed class TrustingClient(string? authorityFile) : SmtpClient
    {
        protected override SslClientAuthenticationOptions GetSslClientAuthenticationOptions(string host,
            RemoteCertificateValidationCallback remoteCertificateValidationCallback)
        {
            var options = base.GetSslClientAuthenticationOptions(host, remoteCertificateValidationCallback);
            if (authorityFile is null)
                return options;

            var policy = new X509ChainPolicy
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
            };
            policy.CustomTrustStore.ImportFromPemFile(authorityFile);
            options.CertificateChainPolicy = policy;
            return options;
        }
    }
}
