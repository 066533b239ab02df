using System.CommandLine;

namespace Lamella.Site;

/// <summary><c>site predictions FOLDER</c>: lists the jobs of <c>site predict</c> and the console, or repeats or deletes one.</summary>
internal static class SitePredictionsVerb
{
    public static Command Create()
    {
        var folder = SiteVerb.Folder();
        var repeat = new Option<string?>("--repeat") { Description = "Run this prediction again, with its files as they are now." };
        var delete = new Option<string?>("--delete") { Description = "Stop this prediction, and delete its features and results." };
        var command = new Command("predictions", "List, repeat or delete predictions for new patients.") { folder, repeat, delete };
        command.SetAction(async (parsed, cancellation) =>
        {
            using var client = SiteVerb.Ask(parsed.GetRequiredValue(folder));
            var output = parsed.InvocationConfiguration.Output;
            if (parsed.GetValue(delete) is { } deleted && await client.DeletePredictionAsync(deleted, cancellation))
                output.WriteLine($"Prediction {deleted} is deleted.");
            if (parsed.GetValue(repeat) is { } id)
                await SitePredictVerb.FollowAsync(client, (await client.RepeatPredictionAsync(id, cancellation)).Id, output, cancellation);
            else
                Write(await client.GetPredictionsAsync(cancellation), output);
        });
        return command;
    }

    private static void Write(List<SiteJob> jobs, TextWriter output)
    {
        var lines = jobs.Select(job => $"{job.Id}  {job.State,-9}  {job.Title}. {job.Fault?.Fault ?? job.Outcome}".TrimEnd());
        foreach (var line in lines.DefaultIfEmpty("The site has no predictions."))
            output.WriteLine(EventDescriber.Plain(line));
    }
}
