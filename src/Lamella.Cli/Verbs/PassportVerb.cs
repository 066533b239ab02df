namespace Lamella.Cli;

/// <summary><c>passport check MODEL</c>: checks a model's signature and files.</summary>
internal static class PassportVerb
{
    public static Command Create()
    {
        var model = new Argument<string>("model") { Description = "Folder of a model with its passport, or of a study's results." };
        var map = new Option<string?>("--map") { Description = "Map of patients on whom to compare the ONNX file. Default: made-up ones." };
        var check = new Command("check", "Check that a model is as it was signed, and that its ONNX file gives the same results.")
        {
            model, map
        };
        check.SetAction(parsed =>
        {
            var folder = ResultsPassport.Find(parsed.GetRequiredValue(model));
            var passport = PassportFolder.Open(folder);
            var facts = passport.Passport;
            Console.WriteLine(EventDescriber.Plain($"{facts.Title} ({facts.Study}, strategy {facts.Strategy}, seed {facts.Seed})"));
            Console.WriteLine($"All {facts.Files.Count} files are unchanged since signing.");
            Console.WriteLine(passport.ProvesIdentity
                ? EventDescriber.Plain($"Signed with the key {passport.Key}. The model says that it comes from federation "
                    + $"'{facts.Federation}'. Ask its people whether this is their coordinator's key.")
                : $"{ModelPassport.SimulationNotice} Its signature does not prove who made the model.");
            if (!passport.HasOwnPages())
            {
                Console.WriteLine($"{PassportFolder.Card} and {PassportFolder.Onnx} are not what this version of the program writes for "
                    + "the model. Do not open them unless you trust those who signed.");
                return;
            }

            if (passport.ReadOnnx() is { } onnx)
                Compare(TrainedModel.Open(passport), onnx, parsed.GetValue(map));
            Console.WriteLine($"Read before use: {Path.Combine(Path.GetFullPath(folder), PassportFolder.Card)}");
        });
        return new Command("passport", "Check a trained model that came with its passport.") { check };
    }

    private static void Compare(TrainedModel model, byte[] onnx, string? map)
    {
        var patients = map is null ? null : model.Read(ModelArguments.ReadMap(map), map);
        var difference = OnnxCheck.Compare(onnx, model.Protocol, model.Weights, InputScales.FromTotals(model.Protocol, model.Totals),
            patients);
        Console.WriteLine($"{PassportFolder.Onnx} gives the same results{(patients is null ? "" : $" for {patients.Count} patients")}: "
            + $"outputs differ by at most {difference.Output:G1}.");
    }
}
