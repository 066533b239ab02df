namespace Lamella.Cli;

/// <summary><c>study rehearse STUDY --out FOLDER</c>: simulates a protocol on made-up patients, to show its report beforehand.</summary>
internal static class StudyRehearseVerb
{
    /// <summary>The patients of all hospitals together, and the limits for one.</summary>
    private const int UsualPatients = 400, MinPatients = 20, MaxPatients = 10_000;

    private const string Caution = "This is a rehearsal on made-up patients. The figures say nothing about the question.";

    public static Command Create()
    {
        var study = new Argument<string>("study") { Description = "The study protocol, YAML or JSON." };
        var output = new Option<string>("--out") { Description = "Folder for the made-up data and the results.", Required = true };
        var patients = new Option<int?>("--patients")
        {
            Description = $"Patients of each hospital. Default: {UsualPatients} in all, or twice as many with differential privacy."
        };
        var command = new Command("rehearse", "Run a protocol on made-up patients who follow its dictionary, to see its report.")
        {
            study, output, patients,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            var terminal = parsed.InvocationConfiguration.Output;
            var report = await RunAsync(parsed.GetRequiredValue(study), parsed.GetRequiredValue(output), parsed.GetValue(patients),
                terminal, cancellation);
            terminal.WriteLine($"{Caution}\nReport: {report}");
        });
        return command;
    }

    /// <inheritdoc cref="Rehearser"/>
    public static Task<string> RunAsync(string file, string folder, CancellationToken cancellation) =>
        RunAsync(file, folder, null, TextWriter.Null, cancellation);

    private static async Task<string> RunAsync(string file, string folder, int? patients, TextWriter progress,
        CancellationToken cancellation)
    {
        if (patients is < MinPatients or > MaxPatients)
            throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid value: --patients {patients}.",
                $"Choose a number from {MinPatients} to {MaxPatients}.");
        var protocol = ProtocolReader.ReadOrThrow(file);
        // With fewer patients, the noise of a guarantee could leave the report without its figures.
        var inAll = protocol.Plan.Recipe.PatientFactor * UsualPatients;
        var count = patients ?? Math.Max(MinPatients, inAll / protocol.Sites.Length);

        // An edited protocol can be rehearsed with the same command, and replaces nothing.
        var own = Path.Combine(folder, $"{Readable.Hash(ProtocolEncoding.Hash(protocol))}-{count}");
        var data = Path.Combine(own, "data");
        foreach (var site in protocol.Sites)
            new MadeUpPatients(protocol, site.Id).Write(Path.Combine(data, site.Id.Value), count);
        string[] anyContract = protocol.Inputs.Bags is null
            ? []
            : ["inputs.bags.contractSha256=~", "inputs.bags.extraction=~", "inputs.bags.declaredContract=~"];
        var options = new SimulationOptions
        {
            Output = Path.Combine(own, "results"),
            SyntheticData = true,
            Progress = new PlainProgress(progress, TimeProvider.System),
        };
        var study = Study.Load(file, data, [$"caution={Caution}", .. anyContract]);
        return (await Lamella.Simulation.Simulation.RunAsync(study, options, cancellation)).ReportFile;
    }
}
