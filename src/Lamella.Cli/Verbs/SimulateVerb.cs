namespace Lamella.Cli;

/// <summary><c>simulate STUDY --data DIR --out DIR</c>: runs a whole study with all its sites in one process.</summary>
internal static class SimulateVerb
{
    public static Command Create()
    {
        var study = new Argument<string>("study") { Description = "The study protocol, YAML or JSON." };
        var data = new Option<string>("--data") { Description = "Folder with the sites' data.", Required = true };
        var output = new Option<string>("--out")
        {
            Description = "Folder for results. Repeat the command to resume an interrupted run.",
            Required = true
        };
        var seeds = new Option<ulong[]>("--seed")
        {
            Description = "Seeds to use instead of the protocol's.",
            AllowMultipleArgumentsPerToken = true
        };
        var set = new Option<string[]>("--set")
        {
            Description = "key=value: override a protocol setting, e.g. training.rounds=3.",
            AllowMultipleArgumentsPerToken = true
        };
        var sites = new Option<string?>("--draws-of")
        {
            Description = "Folder with the folders of sites that ran this study. Uses their splits, batches and released sums, so "
                + "the models are identical."
        };
        var policy = new Option<string?>("--policy")
        {
            Description = $"The policy of every hospital: a file, or '{DefaultPolicy.Name}'. The simulation then refuses what they would."
        };
        var parallel = new Option<int>("--parallel")
        {
            Description = "Number of models to train at the same time, one thread each. Does not affect results.",
            DefaultValueFactory = _ => Math.Max(1, Environment.ProcessorCount)
        };
        parallel.Validators.Add(result =>
        {
            if (result.Tokens.Count > 0 && (!int.TryParse(result.Tokens[0].Value, NumberStyles.Integer, CultureInfo.InvariantCulture,
                out var count) || count is < 1 or > 64))
                result.AddError("--parallel must be a whole number from 1 to 64.");
        });
        var device = new Option<TrainingDevice>("--device")
        {
            Description = "Where models are trained: cpu (the default), cuda (an NVIDIA GPU), or auto: the GPU if its engine is "
                + "installed. See docs/guides/administrator/gpu.md."
        };
        var command = new Command("simulate", "Simulate a study on this machine, and compare federated, "
            + "local and pooled training.") { study, data, output, seeds, set, sites, policy, parallel, device };
        command.SetAction(async (parsed, cancellation) =>
        {
            var options = new SimulationOptions
            {
                Output = parsed.GetRequiredValue(output),
                Seeds = parsed.GetValue(seeds) ?? [],
                Parallel = parsed.GetValue(parallel),
                Policy = parsed.GetValue(policy) is { } name ? DefaultPolicy.Read(name) : null,
                CudaRuntime = TrainingRuntime.Find(parsed.GetValue(device)),
                Command = RerunCommand.Of(parsed.Tokens.Select(t => t.Value)),
            };
            var loaded = Study.Load(parsed.GetRequiredValue(study), parsed.GetRequiredValue(data), parsed.GetValue(set) ?? []);
            if (parsed.GetValue(sites) is { } drawn)
                loaded = loaded.WithDrawsOf(drawn);
            var terminal = parsed.InvocationConfiguration.Output;
            var report = await TrainingProgress.ShowAsync(terminal,
                progress => Lamella.Simulation.Simulation.RunAsync(loaded, options with { Progress = progress }, cancellation));
            foreach (var run in report.Results.Runs.Where(r => r.Status is not null))
                terminal.WriteLine($"{run.Status}: {run.Strategy}, seed {run.Seed}: a site missed at least one round. "
                    + "See the report for details.");
            terminal.WriteLine();
            ResultText.Write(terminal, loaded.Protocol, ReportFindings.ReadOwn(report.Folder, loaded.Protocol));
            terminal.WriteLine();
            foreach (var line in SharingNote.ListReports(report.Folder, loaded.Protocol, "Report"))
                terminal.WriteLine(line);
            terminal.WriteLine($"Results: {report.ResultsFile}");
            terminal.WriteLine(SharingNote.PointTo(report.Folder));
            if (!loaded.Protocol.IsEvaluation)
                terminal.WriteLine(ResultsPassport.Describe(report.Folder, loaded.Protocol.Setting));
        });
        return command;
    }
}
