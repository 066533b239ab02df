using System.CommandLine;

namespace Lamella.Coordinator;

/// <summary><c>coordinator assume-format FOLDER SITE FORMAT</c>: enters the ledger format of a site that does not report it.</summary>
internal static class CoordinatorAssumeFormatVerb
{
    public static Command Create()
    {
        var folder = CoordinatorVerb.Folder();
        var site = new Argument<string>("site") { Description = "The site." };
        var format = new Argument<int>("format") { Description = "2 if the site's './lamella site --help' lists review-tiles, else 1." };
        var command = new Command("assume-format",
            "Record which ledger format a site with Lamella 0.1.0 reads. If it reads less, a study can stop it until it is upgraded.")
        {
            folder, site, format,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            using var client = CoordinatorVerb.CreateClient(parsed.GetRequiredValue(folder));
            var request = new FormatRequest(parsed.GetRequiredValue(site), parsed.GetRequiredValue(format));
            await client.PostAsync<bool>("formats", request, cancellation);
            parsed.InvocationConfiguration.Output.WriteLine(
                $"The coordinator assumes that {request.Site} reads ledger format {request.Format}, until the site reports its format.");
        });
        return command;
    }
}
