using Lamella.Commands;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Lamella.Testing;

/// <summary>Starts a site as <c>site run</c> does, but with its worker in this process.</summary>
internal static class InProcessSiteHost
{
    public static async Task<WebApplication> StartAsync(SiteFolder folder, string data)
    {
        var builder = LocalServer.CreateBuilder(folder.Socket);
        builder.Services.AddSingleton<IExecutor>(new InProcessExecutor()).AddSite(options =>
        {
            options.Folder = folder.FullName;
            options.Data = data;
        });
        var app = builder.Build();
        app.UseLocalFaults();
        app.MapSite();
        await app.StartLocalAsync(folder.Socket, CancellationToken.None);
        return app;
    }
}
