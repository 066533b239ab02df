namespace Lamella.Cli;

/// <summary>
/// <c>explain RESULTS --data DIR --site SITE --out DIR</c>: shows on slides what a simulated study's models look at.
/// <c>explain MODEL --map FILE --out DIR</c>: shows it for a model with its passport.
/// </summary>
internal static class ExplainVerb
{
    public static Command Create()
    {
        var results = new Argument<string>("model")
        {
            Description = "Folder of a model with its passport, of a pilot, or of a finished 'simulate'."
        };
        var arguments = new ModelArguments();
        var site = new Option<string?>("--site") { Description = "After 'simulate': the hospital whose test patients are shown." };
        var seed = new Option<ulong?>("--seed") { Description = "Seed of the models. Default: the first that was trained." };
        var (page, policy) = (new PageArguments(), new PolicyOption());
        var command = new Command("explain",
            "Draw heatmaps that show which tissue each prediction depends on, and test them.") { results, site, seed, policy };
        page.AddTo(command);
        arguments.AddTo(command);
        command.SetAction((parsed, cancellation) => Task.Run(async () =>
        {
            var named = new FinishedPatients(parsed.GetRequiredValue(results), parsed.GetValue(arguments.Data), parsed.GetValue(site));
            var hasOtherPatients = arguments.HasMap(parsed) || arguments.ReadBags(parsed) is not null;
            var (folder, data, hospital) = hasOtherPatients ? named : FinishedPatients.Find(named.Results, named.Data, named.Site);
            if (hospital is null ? data is not null && !arguments.HasMap(parsed) : data is null)
                throw new LamellaException(ErrorCodes.UsageWrong, "Only one of --data and --site is given.",
                    "For the test patients of a simulation give both; for other patients, --map FILE or --bags FOLDER.");
            var builder = hospital is not null && Study.LoadResults(folder, data!) is var study
                ? ExplainJobBuilder.From(StudyExplainer.CreateJob(study, folder, study.FindSite(hospital), parsed.GetValue(seed),
                    parsed.GetRequiredValue(arguments.Output)))
                : arguments.StartJob(parsed, folder);
            var (cases, regions, choices) = page.Read(parsed);
            var job = builder.WithPage(cases, regions, choices).Build();
            var applied = await ConfinedWorker.ApplyAsync(job, policy.Read(parsed), parsed.GetValue(arguments.Unconfined), cancellation);
            if (job.Models is PassportModel)
                ModelSummary.Write(applied, job.Output, Console.Out);
            else
                ModelSummary.WritePage(applied, job.Output, Console.Out);
        }, cancellation));
        return command;
    }
}
