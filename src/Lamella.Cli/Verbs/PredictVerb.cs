namespace Lamella.Cli;

/// <summary><c>predict MODEL --map FILE --out DIR</c>: applies a trained model to patients.</summary>
internal static class PredictVerb
{
    public static Command Create()
    {
        var model = new Argument<string>("model") { Description = "Folder of a model with its passport, or of a study's results." };
        var arguments = new ModelArguments();
        var command = new Command("predict", "Apply a trained model to patients. Research only.") { model };
        arguments.AddTo(command);
        command.SetAction(async (parsed, cancellation) =>
        {
            var job = arguments.StartJob(parsed, parsed.GetRequiredValue(model)).Build();
            var applied = await ConfinedWorker.ApplyAsync(job, parsed.GetValue(arguments.Unconfined), cancellation);
            ModelSummary.Write(applied, job.Output, Console.Out);
        });
        return command;
    }
}
