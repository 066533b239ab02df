using System.Diagnostics;

namespace Lamella.Consoles.Tests;

/// <summary>nginx on loopback before one program, with the guide's configuration. Only name, ports and folder differ.</summary>
internal sealed class Nginx : IDisposable
{
    private const string Program = "/usr/sbin/nginx";

    private readonly Process process;
    private readonly string folder;

    private Nginx(string parent, Func<string, string> edit)
    {
        Address = WebAddress.Parse($"127.0.0.1:{Ports.FindFree()}", $"https://localhost:{Ports.FindFree()}");
        folder = Directory.CreateDirectory(Path.Combine(parent, $"nginx-{Address.Url.Port}")).FullName;
        Certificate = LoopbackCertificate.Write(folder);
        var server = Guide.ReadBlock("reverse-proxy.md", "Set it up", "nginx");
        (string Guide, string Here)[] changes = [("listen 443", $"listen 127.0.0.1:{Address.Url.Port}"), ("/etc/ssl/lamella", folder),
            ("site.example.org", Address.Url.Host), ("127.0.0.1:7481", $"{Address.Listen}")];
        Assert.All(changes, change => Assert.Contains(change.Guide, server));
        File.WriteAllText(Path.Combine(folder, "nginx.conf"), $$"""
            daemon off; master_process off; pid pid; error_log errors;
            events {}
            http {
                access_log off;
                client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
                {{edit(changes.Aggregate(server, (text, change) => text.Replace(change.Guide, change.Here)))}}
            }
            """);
        process = Process.Start(Program, ["-p", folder, "-c", "nginx.conf", "-e", "errors"]);
    }

    /// <summary>Gets where the program must listen, and the address that people open.</summary>
    public WebAddress Address { get; }

    public LoopbackCertificate Certificate { get; }

    /// <summary>Gets the program's options.</summary>
    public string[] Options => ["--listen", $"{Address.Listen}", "--address", $"{Address.Url}", "--proxy", "127.0.0.1"];

    /// <param name="edit">Departs from the guide.</param>
    public static async Task<Nginx> StartAsync(string parent, Func<string, string>? edit = null)
    {
        var nginx = File.Exists(Program) ? new Nginx(parent, edit ?? (text => text))
            : throw new SkipTestException("needs nginx (Debian's package nginx)");

        // It writes its id once it listens.
        await Eventually.HoldsAsync(() => nginx.process.HasExited || File.Exists(Path.Combine(nginx.folder, "pid")));
        Assert.False(nginx.process.HasExited, nginx.ReadErrors());
        return nginx;
    }

    public string ReadErrors() => File.ReadAllText(Path.Combine(folder, "errors"));

    public void Dispose()
    {
        process.Kill();
        process.WaitForExit();
        process.Dispose();
    }
}
