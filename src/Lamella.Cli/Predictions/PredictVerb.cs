namespace Lamella.Cli;

/// <summary><c>predict MODEL --slides DIR --table FILE --out DIR</c>: applies a trained model to patients.</summary>
internal static class PredictVerb
{
    public static Command Create()
    {
        var model = new Argument<string>("model") { Description = "Folder of a passport, a study's results, a pilot, or a validation." };
        var command = new Command("predict", "Apply a trained model to patients. Research only.") { model };
        var patients = new NewPatientOptions(command);
        var arguments = new ModelArguments();
        arguments.AddTo(command);
        command.SetAction(async (parsed, cancellation) =>
        {
            var passport = ResultsPassport.Find(parsed.GetRequiredValue(model));
            var job = (await StartJobAsync(passport, patients.Read(parsed), arguments, parsed, cancellation)).Build();
            job = job with { Adjustment = AdjustmentFile.Read(AdjustmentFile.Beside(passport), passport) };
            var applied = await ConfinedWorker.ApplyAsync(job, parsed.GetValue(arguments.Unconfined), cancellation);
            ModelSummary.Write(applied, job.Output, Console.Out);
            if (ValidationFolder.Find(parsed.GetRequiredValue(model))?.WarnOfNewerModel() is { } warning)
                Console.Out.WriteLine(warning);
        });
        return command;
    }

    private static async Task<ExplainJobBuilder> StartJobAsync(string model, NewPatientFiles files, ModelArguments arguments,
        ParseResult parsed, CancellationToken cancellation)
    {
        var bags = arguments.ReadBags(parsed);
        if (files is { Slides: null, Table: null } && (arguments.HasMap(parsed) || bags is not null))
            return arguments.StartJob(parsed, model);
        if (arguments.HasMap(parsed) || (bags is not null && files.Slides is not null))
            throw new LamellaException(ErrorCodes.UsageWrong, "The patients are named twice.", "Give --slides and --table, or --map "
                + "alone.");

        var output = parsed.GetRequiredValue(arguments.Output);
        CaseBook.RequireFolder(output);
        var workers = ConfinedWorker.CreateJobs(parsed.GetValue(arguments.Unconfined));
        var map = await JobProgressBar.ShowAsync("slides", progress =>
        {
            var mapper = new NewPatientMapper(model, output, workers, progress)
            {
                OnInventory = (inventory, file) => InventoryWriter.Write(inventory, file, hasMap: false, Console.Out),
            };
            return mapper.MapAsync(files with { Slides = files.Slides ?? bags }, cancellation);
        });
        var passport = new PassportModel(Path.GetFullPath(ResultsPassport.Find(model)));
        return new ExplainJobBuilder(passport, map, NewPatientMapper.MapName, output);
    }
}
