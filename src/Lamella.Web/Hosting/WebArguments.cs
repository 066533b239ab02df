using System.CommandLine;

namespace Lamella.Web;

/// <summary>The options of a verb that serves pages.</summary>
/// <param name="port">The default port.</param>
internal sealed class WebArguments(int port)
{
    private readonly Option<string> listen = new("--listen")
    {
        Description = "ADDRESS:PORT to listen on. Any other than loopback needs --certificate and --address.",
        DefaultValueFactory = _ => $"127.0.0.1:{port}",
    };

    private readonly Option<string?> address = new("--address") { Description = "The https:// address that people open." };
    private readonly Option<string?> certificate = new("--certificate") { Description = "PEM file of the certificate and its chain." };
    private readonly Option<string?> key = new("--key") { Description = "PEM file of the certificate's key." };

    private readonly Option<string[]> proxies = new("--proxy")
    {
        Description = "IP address or network of a reverse proxy that reports clients' addresses; repeatable "
            + "(docs/guides/administrator/reverse-proxy.md).",
    };

    public Command AddTo(Command command)
    {
        foreach (var option in new Option[] { listen, address, certificate, key, proxies })
            command.Add(option);
        return command;
    }

    /// <exception cref="LamellaException">A value is invalid.</exception>
    public WebAddress Read(ParseResult parsed)
    {
        var (url, named) = (parsed.GetValue(address), parsed.GetValue(proxies) ?? []);
        if (named.Length > 0 && url is null)
            throw new LamellaException(ErrorCodes.UsageWrong, "--proxy needs the address that people open.", "Add: --address https://NAME");
        var web = WebAddress.Parse(parsed.GetRequiredValue(listen), url, parsed.GetValue(certificate), parsed.GetValue(key));
        return web with { Proxies = [.. named.Select(ReverseProxies.Parse)] };
    }
}
