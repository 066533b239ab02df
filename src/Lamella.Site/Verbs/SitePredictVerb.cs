using System.CommandLine;

namespace Lamella.Site;

/// <summary><c>site predict FOLDER STUDY</c>: applies a finished model to new slides or a table, as a job of the running site.</summary>
internal static class SitePredictVerb
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    public static Command Create()
    {
        var (folder, study) = (SiteVerb.Folder(), SiteVerb.Study());
        var model = new Option<string?>("--model") { Description = "One of the study's models. Default: the primary one." };
        var table = new Option<string?>("--table") { Description = "Name of a table in the site's data folder, with the study's columns." };
        var slides = new Option<string?>("--slides") { Description = "Slides or features in the data folder by name, or archive:NAME." };
        var column = new Option<string?>("--slide-column") { Description = "The table's column with the slide's file." };
        var contract = new Option<string?>("--contract") { Description = "Name of a contract in the data folder. Default: the study's." };
        var resolution = new Option<double?>("--mpp") { Description = "Micrometres per pixel of slides that do not state them." };
        var adjust = new Option<bool?>("--adjust")
        {
            Description = $"Adjust the risks to this hospital, by the outcomes of {RiskAdjustment.MinPatients} or more new patients. "
                + "--adjust false removes the adjustment.",
        };
        var confirm = new Option<string[]>("--confirm")
        {
            Description = "A check or a variable that has cost a result, although the data are right as they are.",
        };
        var command = new Command("predict", "Apply a finished study's model to new patients. Research only; nothing leaves the hospital.")
        {
            folder, study, model, table, slides, column, contract, resolution, adjust, confirm,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            using var client = SiteVerb.Ask(parsed.GetRequiredValue(folder));
            var request = new PredictionRequest(parsed.GetRequiredValue(study))
            {
                Model = parsed.GetValue(model),
                Table = parsed.GetValue(table),
                Slides = parsed.GetValue(slides),
                SlideColumn = parsed.GetValue(column),
                Contract = parsed.GetValue(contract),
                MicronsPerPixel = parsed.GetValue(resolution),
                Adjusts = parsed.GetValue(adjust) is true,
                Confirmed = parsed.GetValue(confirm) ?? [],
            };
            var output = parsed.InvocationConfiguration.Output;
            if (parsed.GetValue(adjust) is false)
            {
                var isRemoved = await client.RemoveAdjustmentAsync(request.Study, request.Model, cancellation);
                output.WriteLine(isRemoved ? AdjustmentStore.Removed : "No adjustment is in force for this model.");
                if (request is { Table: null, Slides: null })
                    return;
            }

            var job = await client.PredictAsync(request, cancellation);
            await FollowAsync(client, job.Id, output, cancellation);
            var models = await client.GetModelsAsync(request.Study, cancellation);
            var used = models.Find(usable => usable.Name == request.Model) ?? models[0];
            if (used.Adjustment is null)
                return;
            const string Advice = "An adjustment is in force for this model. To remove it";
            var removal = AdjustmentStore.DescribeRemoval(Advice, request.Study, used.Name);
            output.WriteLine(CommandFolder.Fill(removal.ToString(), "site", parsed.GetRequiredValue(folder)));
        });
        return command;
    }

    /// <summary>Waits for a prediction, and says where its results are.</summary>
    /// <exception cref="LamellaException">It failed, or was cancelled.</exception>
    public static async Task FollowAsync(LocalClient client, string id, TextWriter output, CancellationToken cancellation)
    {
        output.WriteLine($"Prediction {id} has started. It continues if you stop this command.");
        SiteJob? job;
        string? stage = null;
        while ((job = (await client.GetPredictionsAsync(cancellation)).Find(j => j.Id == id)) is { State: SiteJobState.Running })
        {
            if (job.Stage != stage)
                output.WriteLine(stage = job.Stage);
            await Task.Delay(Interval, TimeProvider.System, cancellation);
        }

        if (job is not { State: SiteJobState.Done })
            throw job?.Fault is { } fault ? new LamellaException(fault.Code, fault.Fault, fault.Remedy)
                : new LamellaException(ErrorCodes.RequestRefused, "The prediction was cancelled.", "Repeat the command.");
        output.WriteLine(job.Outcome);
        output.WriteLine($"Results: {(await client.GetPredictionWorkAsync(id, cancellation)).FileOf(ModelJob.Predictions)}");
        output.WriteLine(StudyLimits.Research);
    }
}
