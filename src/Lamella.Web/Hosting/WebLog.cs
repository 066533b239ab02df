using System.Net;
using Microsoft.Extensions.Logging;

namespace Lamella.Web;

/// <summary>Contains the log messages of consoles and viewer, numbered from 3000.</summary>
internal static partial class WebLog
{
    [LoggerMessage(3000, LogLevel.Information, "The {Program} is running. Open {Address}")]
    public static partial void Serving(this ILogger log, string program, Uri address);

    [LoggerMessage(3001, LogLevel.Warning, "To create the account of the console's {Role}, open this link; it works once: {Link}")]
    internal static partial void FirstLink(this ILogger log, string role, Uri link);

    [LoggerMessage(3002, LogLevel.Warning, "Single sign-on failed: {Reason}")]
    internal static partial void ProviderFailed(this ILogger log, LogText reason);

    [LoggerMessage(3003, LogLevel.Warning, "{Name} has signed in without a role. {Reason}")]
    internal static partial void RoleMissing(this ILogger log, LogText name, string reason);

    [LoggerMessage(3004, LogLevel.Warning,
        "{Sender} forwards requests, so all its clients share one address and its limits. If it is your proxy, name it with --proxy.")]
    internal static partial void ProxyUnknown(this ILogger log, IPAddress sender);

    [LoggerMessage(3010, LogLevel.Information, "The kernel keeps this process from opening network connections.")]
    public static partial void NetworkClosed(this ILogger log);

    [LoggerMessage(3011, LogLevel.Warning, "This system cannot keep the viewer from opening network connections. Use a firewall.")]
    public static partial void NetworkOpen(this ILogger log);
}
