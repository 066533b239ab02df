using System.Diagnostics;
using MimeKit;

namespace Lamella.Consoles.Tests;

/// <summary>A real mail server on loopback, which requires STARTTLS and a password.</summary>
internal sealed class SmtpServer : IDisposable
{
    private readonly string password = RandomNumberGenerator.GetHexString(24);
    private readonly int port = Ports.FindFree();
    private readonly string folder;
    private readonly LoopbackCertificate certificate;
    private Process? process;
    private int seen;

    public SmtpServer(string folder)
    {
        if (!Directory.Exists("/usr/lib/python3/dist-packages/aiosmtpd"))
            throw new SkipTestException("needs aiosmtpd (Debian's package python3-aiosmtpd)");
        this.folder = Directory.CreateDirectory(folder).FullName;
        certificate = LoopbackCertificate.Write(folder);
        File.WriteAllText(Settings.PasswordFile!, password + "\n");
    }

    public MailSettings Settings => new()
    {
        Host = "127.0.0.1",
        Port = port,
        From = "Lamella <lamella@hub.test>",
        User = "lamella",
        PasswordFile = Path.Combine(folder, "password"),
        AuthorityFile = certificate.Chain,
    };

    public Task StartAsync() => StartAsync(password);

    /// <summary>Starts it as a relay that needs no account.</summary>
    public Task StartRelayAsync() => StartAsync(required: "");

    /// <summary>Counts the logins and messages that were tried, by the start of their lines in mail_server.py.</summary>
    public int CountAttempts(string start) => File.ReadLines(Path.Combine(folder, "attempts.txt")).Count(line => line.StartsWith(start));

    /// <summary>Names this server to a coordinator.</summary>
    public void Serve(string coordinator, MailSettings? changed = null) =>
        JsonFile.Replace(Path.Combine(coordinator, "mail.json"), changed ?? Settings, LocalJson.Options);

    public List<MimeMessage> Read() => [.. Directory.GetFiles(folder, "*.eml").Order().Select(file => MimeMessage.Load(file))];

    /// <summary>Waits for new messages, and checks that they are exactly these, by recipient and start of the subject.</summary>
    public async Task ExpectAsync(params string[] expected)
    {
        List<string> ListNew() => [.. Read().Skip(seen).Select(mail => $"{mail.Headers["X-Recipients"]} {mail.Subject!.Split(':')[0]}")];
        await Eventually.HoldsAsync(() => ListNew().Count >= expected.Length, otherwise: () => string.Join('\n', ListNew()));
        Assert.Equal(expected.Order(), ListNew().Order());
        seen += expected.Length;
    }

    public void Dispose()
    {
        process?.Kill();
        process?.Dispose();
    }

    private async Task StartAsync(string required)
    {
        var script = Path.Combine(SharedData.RepositoryRoot, "test", "Lamella.Consoles.Tests", "Fixtures", "mail_server.py");
        string[] arguments = [script, $"{port}", certificate.Chain, certificate.Key, required, folder];
        process = Process.Start(new ProcessStartInfo("/usr/bin/python3", arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        process.BeginErrorReadLine();
        Assert.Equal("ready", await process.StandardOutput.ReadLineAsync().WaitAsync(Eventually.Longest));
    }
}
