namespace Lamella.Cli;

/// <summary><c>passport check MODEL</c>: checks a model's signature and files.</summary>
internal static class PassportVerb
{
    public static Command Create()
    {
        var model = new Argument<string>("model") { Description = "Folder of a model with its passport, a study's results, or a pilot." };
        var map = new Option<string?>("--map") { Description = "Map of patients on whom to compare the ONNX file. Default: made-up ones." };
        var data = new ModelArguments().Data;
        var check = new Command("check", "Check that a model is as it was signed, and that its ONNX file gives the same results.")
        {
            model, map, data
        };
        check.SetAction(parsed =>
        {
            var folder = ResultsPassport.Find(parsed.GetRequiredValue(model));
            var passport = PassportFolder.Open(folder);
            var facts = passport.Passport;
            Console.WriteLine(EventDescriber.Plain($"{facts.Title} ({facts.Study}, strategy {facts.Strategy}, seed {facts.Seed})"));
            Console.WriteLine($"All {facts.Files.Count} files are unchanged since signing.");
            var origin = facts.IsGiven ? passport.ReadProtocol().Setting.Unsigned : ModelPassport.SimulationNotice;
            Console.WriteLine(passport.ProvesIdentity
                ? EventDescriber.Plain($"Signed with the key {passport.Key}. The model says that it comes from federation "
                    + $"'{facts.Federation}'. Ask its people whether this is their coordinator's key.")
                : $"{origin} Its signature does not prove who made the model.");
            if (facts.IsGiven)
                Console.WriteLine($"It says: {EventDescriber.Plain(passport.Passport.Privacy.FirstOrDefault(""))}");
            else if (FileAudiences.WarnOfModel(passport.ReadProtocol(), facts.IsSimulated) is { } warning)
                Console.WriteLine(warning);
            if (passport.HasExactSums)
                Console.WriteLine($"WARNING: {StartSpec.ScalingName} has exact sums, from which patients can be recognised. Do not pass "
                    + "this model on. Those who ran the study get one with noise if they repeat "
                    + (facts.IsSimulated ? "'simulate' with this version." : "'study fetch' at an upgraded coordinator."));
            if (passport.HasFalseGuarantee)
                Console.WriteLine("WARNING: the passport states an epsilon, but a simulation has no privacy guarantee. Do not publish this "
                    + "model as private. Repeating 'simulate' with this version corrects the passport.");
            if (MergedCodes.FindWarning(passport.ReadProtocol(), _ => true) is { } ofCodes)
                Console.WriteLine(EventDescriber.Plain($"Look for rare values in the study's report. {ofCodes}"));
            if (!passport.HasOwnOnnx())
                Console.WriteLine(DescribeOther(PassportFolder.Onnx));
            else if (passport.ReadOnnx() is { } onnx)
                Compare(TrainedModel.Open(passport), onnx, parsed.GetValue(map), parsed.GetValue(data));
            Console.WriteLine(passport.HasOwnCard() ? $"Read before use: {Path.Combine(Path.GetFullPath(folder), PassportFolder.Card)}"
                : DescribeOther(PassportFolder.Card));
        });
        return new Command("passport", "Check a model that came with its passport, or make one to give away.") { check, GiveVerb.Create() };
    }

    private static string DescribeOther(string file) => $"{file} is not what this version writes for the model: another version made "
        + "it, or those who signed changed it. Open it only if you trust them, or ask them to fetch the study again with this version.";

    private static void Compare(TrainedModel model, byte[] onnx, string? map, string? data)
    {
        var patients = map is null ? null : model.Read(ModelArguments.ReadMap(map, data), map).Examples;
        var difference = OnnxCheck.Compare(onnx, model.Protocol, model.Weights, InputScales.FromTotals(model.Protocol, model.Totals),
            patients);
        Console.WriteLine($"{PassportFolder.Onnx} gives the same results{(patients is null ? "" : $" for {patients.Count} patients")}: "
            + $"outputs differ by at most {difference.Output:G1}.");
    }
}
