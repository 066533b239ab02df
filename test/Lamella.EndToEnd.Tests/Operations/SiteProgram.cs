using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Lamella.EndToEnd.Tests;

/// <summary>A site in this process, composed as <c>site run</c> does.</summary>
internal sealed class SiteProgram : IAsyncDisposable
{
    private readonly WebApplication app;
    private readonly TestLog log;

    private SiteProgram(WebApplication app, TestLog log) => (this.app, this.log) = (app, log);

    /// <summary>The production host.</summary>
    public SiteHost Host => app.Services.GetRequiredService<SiteHost>();

    /// <summary>What it has logged: level, number and message.</summary>
    public IReadOnlyList<(LogLevel Level, int Number, string Message)> Log => log.Messages;

    /// <summary>Starts a site that has joined.</summary>
    /// <param name="executor">Where its jobs run; null: as the program does.</param>
    public static async Task<SiteProgram> StartAsync(SiteFolder folder, TimeProvider time, IExecutor? executor = null, string? data = null)
    {
        var (builder, log) = (LocalServer.CreateBuilder(folder.Socket), new TestLog());
        builder.Logging.AddFilter("Microsoft", LogLevel.Warning).AddFilter("Grpc", LogLevel.Warning).AddProvider(log);
        builder.Services.AddSingleton(time);
        if (executor is not null)
            builder.Services.AddSingleton(executor);
        builder.Services.AddSite(options =>
        {
            options.Folder = folder.FullName;
            options.Data = data;
        });
        var app = builder.Build();
        app.UseLocalFaults();
        app.MapSite();
        await app.StartLocalAsync(folder.Socket, CancellationToken.None);
        return new SiteProgram(app, log);
    }

    public async ValueTask DisposeAsync()
    {
        await app.StopLocalAsync();
        await app.DisposeAsync();
    }
}
