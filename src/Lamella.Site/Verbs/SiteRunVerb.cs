using System.CommandLine;

namespace Lamella.Site;

/// <summary><c>site run FOLDER</c>: runs the site until it is stopped; interrupted work is repeated later.</summary>
internal static class SiteRunVerb
{
    public static Command Create()
    {
        var folder = SiteVerb.Folder();
        var data = new Option<string?>("--data")
        {
            Description = "Folder with the tables and slides that people may choose in the console. Read only.",
        };
        var command = new Command("run",
            "Run the site until Ctrl-C or SIGTERM. It only opens outgoing connections, and listens on no port.") { folder, data };
        command.SetAction(async (parsed, cancellation) =>
        {
            var place = SiteVerb.Open(parsed.GetRequiredValue(folder));
            var builder = LocalServer.CreateBuilder(place.Socket);
            builder.Logging.AddHostConsole();
            builder.Services.AddSite(options => (options.Folder, options.Data) = (place.FullName, parsed.GetValue(data)));
            await using var app = builder.Build();
            app.UseLocalFaults();
            app.MapSite();
            await app.RunLocalAsync(place.Socket, cancellation);
        });
        return command;
    }
}
