namespace Lamella.Cli;

/// <summary><c>study evaluate MODEL --sites SITE... --out STUDY</c>: writes the study that tests a finished model at hospitals.</summary>
internal static class StudyEvaluateVerb
{
    public static Command Create()
    {
        var model = new Argument<string>("model")
        {
            Description = "Folder of a model with its passport, or of a pilot; or a safetensors file of weights, with --protocol."
        };
        var sites = new Option<string[]>("--sites")
        {
            Description = "Short names of the hospitals that test the model.",
            Required = true,
            AllowMultipleArgumentsPerToken = true
        };
        var output = new Option<string>("--out")
        {
            Description = "File for the protocol. The model's files are written to the folder with its name.",
            Required = true
        };
        var protocol = new Option<string?>("--protocol")
        {
            Description = "For a file of weights: protocol with the variables, task, inputs and head of the model."
        };
        var agreement = new Option<bool>("--agreement")
        {
            Description = "The hospitals have recorded the consortium's agreement, and send exact totals. By default, they have "
                + "differential privacy, unless all sent exact totals in the model's study."
        };
        var force = new Option<bool>("--force") { Description = "Replace an existing protocol and its model." };
        var command = new Command("evaluate", "Write a study in which hospitals test a finished model on their patients; "
            + "nothing is trained.")
        {
            model, sites, output, protocol, agreement, force
        };
        command.SetAction(parsed =>
        {
            var hospitals = parsed.GetRequiredValue(sites);
            var drafted = EvaluationDrafter.Draft(parsed.GetRequiredValue(model), parsed.GetValue(protocol), hospitals,
                parsed.GetRequiredValue(output), parsed.GetValue(force), parsed.GetValue(agreement));
            TrainedSlidesFile.Write(parsed.GetRequiredValue(model), drafted.ModelFolder);
            Print(drafted, hospitals, parsed.InvocationConfiguration.Output);
        });
        return command;
    }

    private static void Print(EvaluationDraftResult drafted, string[] sites, TextWriter output)
    {
        var (file, folder, study, isSimulated, warning) = drafted;
        if (isSimulated)
            output.WriteLine(ModelPassport.SimulationNotice);
        output.WriteLine($"Wrote {file}, with the model in {folder}. It is tested at {string.Join(", ", sites)}, and nothing is trained.");
        if (warning.Length > 0)
            output.WriteLine($"{warning} Leave these hospitals out, or test new patients there.");
        output.WriteLine(study.ExternalPrivacy is null
            ? $"The totals are exact, and have no differential privacy. {PrivacyLimits.AgreementNeeded}"
            : $"{TesterForecast.Describe(study)} If all have recorded the consortium's agreement, --agreement gives exact figures.");
        output.WriteLine($"Try it:      ./lamella simulate {ShellWord.Quote(file)} --data DATA --out RESULTS");
        output.WriteLine($"Propose it:  ./lamella study propose {ShellWord.Quote(file)} --at COORDINATOR --purpose TEXT --by NAME");
    }
}
