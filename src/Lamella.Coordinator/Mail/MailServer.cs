using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace Lamella.Coordinator;

/// <summary>One connection to the mail server. It is always encrypted, and the server's certificate is checked.</summary>
internal sealed class MailServer(MailSettings settings, CoordinatorFolder folder) : IDisposable
{
    private const int TlsPort = 465, TimeoutMilliseconds = 30_000;

    private static readonly string[] PreferredMechanisms = ["PLAIN", "LOGIN"];

    // A coordinator often reaches no host but its mail server, and so no list of revoked certificates.
    private readonly TrustingClient client = new(settings.AuthorityFile)
    {
        CheckCertificateRevocation = false,
        Timeout = TimeoutMilliseconds,

        // Strict relays refuse a machine's name without its domain.
        LocalDomain = settings.Greeting ?? new Uri($"https://{folder.Settings.PublicAddress}").DnsSafeHost,
    };

    public bool IsConnected => client.IsConnected;

    /// <param name="password">The account's password; null without an account.</param>
    /// <returns>Null if it is connected.</returns>
    public async Task<MailFailure?> TryConnectAsync(string? password, CancellationToken cancellation)
    {
        try
        {
            var security = settings.Port == TlsPort ? SecureSocketOptions.SslOnConnect : SecureSocketOptions.StartTls;
            await client.ConnectAsync(settings.Host, settings.Port, security, cancellation);
            if (settings.User is { } user)
                await LogInAsync(user, password!, cancellation);
            return null;
        }
        catch (Exception fault) when (MailFailure.Find(fault) is { } failure)
        {
            return failure;
        }
    }

    /// <returns>Null if the server has taken the message.</returns>
    public async Task<MailFailure?> TrySendAsync(Letter letter, CancellationToken cancellation)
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
        catch (Exception fault) when (MailFailure.Find(fault) is { } failure)
        {
            return failure;
        }
    }

    public Task DisconnectAsync(CancellationToken cancellation) => client.DisconnectAsync(quit: true, cancellation);

    public void Dispose() => client.Dispose();

    /// <summary>MailKit would try each mechanism in turn, and a directory counts each as a wrong password.</summary>
    private Task LogInAsync(string user, string password, CancellationToken cancellation)
    {
        if (PreferredMechanisms.FirstOrDefault(client.AuthenticationMechanisms.Contains) is { } preferred)
            client.AuthenticationMechanisms.IntersectWith([preferred]);
        return client.AuthenticateAsync(user, password, cancellation);
    }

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
