using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Lamella.Transport;

internal static class WebServer
{
    /// <summary>
    /// Creates a web server that opens only what its caller names: it reads no settings from files, arguments or the environment.
    /// </summary>
    /// <param name="grace">How long open calls may take to finish when the server stops.</param>
    /// <param name="limits">Limits its connections; null for a socket that only its owner can reach.</param>
    public static WebApplicationBuilder CreateBuilder(TimeSpan grace, ConnectionLimits? limits = null)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions { ContentRootPath = AppContext.BaseDirectory });
        builder.WebHost.UseKestrelCore();
        builder.Services.AddRouting().Configure<HostOptions>(o => o.ShutdownTimeout = grace);
        if (limits is not null)
            builder.Services.AddSingleton<IConnectionListenerFactory>(
                services => new LimitedListeners(ActivatorUtilities.CreateInstance<SocketTransportFactory>(services), limits));
        return builder;
    }
}
