namespace Lamella.Cli;

/// <summary><c>study evaluate MODEL --sites SITE... --out STUDY</c>: writes the study that tests a finished model at hospitals.</summary>
internal static class StudyEvaluateVerb
{
    public static Command Create()
    {
        var model = new Argument<string>("model")
        {
            Description = "Folder of a model with its passport; or a safetensors file of weights, with --protocol."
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
        var force = new Option<bool>("--force") { Description = "Replace an existing protocol and its model." };
        var command = new Command("evaluate", "Write a study in which hospitals test a finished model on their patients; "
            + "nothing is trained.")
        {
            model, sites, output, protocol, force
        };
        command.SetAction(parsed =>
        {
            var file = Path.GetFullPath(parsed.GetRequiredValue(output));
            if (Path.GetExtension(file) is not (".yaml" or ".yml"))
                throw new LamellaException(ErrorCodes.UsageWrong, $"'{file}' does not end like a protocol.",
                    "Add .yaml to the name that you give with --out.");
            if (File.Exists(file) && !parsed.GetValue(force))
                throw new LamellaException(ErrorCodes.OutputNotEmpty, $"'{file}' exists.",
                    "Add --force to replace it, or choose another file with --out.");
            var terminal = parsed.InvocationConfiguration.Output;
            var given = Read(parsed.GetRequiredValue(model), parsed.GetValue(protocol), terminal);
            Write(given, parsed.GetRequiredValue(sites), file, terminal);
        });
        return command;
    }

    /// <summary>Reads a model and the strategy that trained it.</summary>
    private static (TrainedModel Model, string Strategy) Read(string path, string? protocolFile, TextWriter output)
    {
        if (!Path.Exists(path))
            throw new LamellaException(ErrorCodes.FileMissing, $"'{path}' does not exist.", "Check the path of the model.");
        if (Directory.Exists(path))
        {
            var passport = PassportFolder.Open(ResultsPassport.Find(path));
            if (!passport.ProvesIdentity)
                output.WriteLine(ModelPassport.SimulationNotice);
            return (TrainedModel.Open(passport), passport.Passport.Strategy);
        }

        if (protocolFile is null)
            throw new LamellaException(ErrorCodes.UsageWrong, $"'{path}' is no folder with a passport, so it does not say what it reads.",
                "Describe the model in a protocol, and add: --protocol FILE");
        var protocol = ProtocolReader.ReadOrThrow(protocolFile);
        if (protocol.Models is not null)
            throw new LamellaException(ErrorCodes.UsageWrong,
                $"'{protocolFile}' has several models, and '{path}' does not say which it is.",
                $"Give the folder of the results instead of the file: RESULTS for the primary model, or "
                    + $"RESULTS/{StudyFiles.ByModelName}/NAME.");
        using var file = File.OpenRead(path);
        var weights = PublishedWeights.Read(file, UpdateLayout.ShapeOf(protocol).Manifest, $"'{path}'");
        return (new TrainedModel(protocol, protocol.Seeds[0], weights, ReadScaling(path, protocol)), protocol.Strategies[0].Name);
    }

    /// <summary>Reads the sums that scale the model's inputs, from beside its weights.</summary>
    private static ColumnSums? ReadScaling(string weights, StudyProtocol protocol)
    {
        if (!protocol.Inputs.UsesSums)
            return null;
        var path = Path.Combine(Path.GetDirectoryName(Path.GetFullPath(weights))!, StartSpec.ScalingName);
        if (!File.Exists(path))
            throw new LamellaException(ErrorCodes.FileMissing, "The protocol scales inputs by sums over the patients of the "
                + $"model's study, but '{path}' is missing.",
                "Give the folder 'passport' of the study's results in place of the file of weights.");
        using var file = File.OpenRead(path);
        return ColumnSums.Read(file, protocol, $"'{path}'");
    }

    private static void Write((TrainedModel Model, string Strategy) given, string[] sites, string file, TextWriter output)
    {
        var name = Path.GetFileNameWithoutExtension(file);
        foreach (var wrong in sites.Append(name).Where(n => !SiteId.IsValid(n)))
            throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid short name: '{wrong}'.",
                "Use lower-case letters, digits and hyphens for sites and for the protocol's file.");
        var (model, manifest) = (given.Model, UpdateLayout.ShapeOf(given.Model.Protocol).Manifest);
        var folder = Path.Combine(Path.GetDirectoryName(file)!, name);
        var start = new StartSpec(
            Save(Path.Combine(folder, StartSpec.ModelName), stream => Safetensors.Write(stream, manifest, model.Weights)),
            model.Totals is null ? null : Save(Path.Combine(folder, StartSpec.ScalingName), model.Totals.Write));
        var protocol = EvaluationOf(model.Protocol, given.Strategy, name, sites, start);
        DurableFile.ReplaceText(file, ProtocolYaml.Write(protocol, protocol.Seeds));

        // What cannot be tested is said now, with its line.
        ProtocolReader.ReadOrThrow(file);
        output.WriteLine($"Wrote {file}, with the model in {folder}. It is tested at {string.Join(", ", sites)}, and nothing is trained.");
        if (WarningOf(model.Protocol, sites) is { Length: > 0 } warning)
            output.WriteLine($"{warning} Leave these hospitals out, or test new patients there.");
        output.WriteLine($"Try it:      ./lamella simulate {ShellWord.Quote(file)} --data DATA --out RESULTS");
        output.WriteLine($"Propose it:  ./lamella study propose {ShellWord.Quote(file)} --at COORDINATOR --purpose TEXT --by NAME");
    }

    private static string Save(string path, Action<Stream> write)
    {
        DurableFile.Replace(path, write);
        return Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(path)));
    }

    /// <summary>Warns of hospitals that trained the model; empty without any.</summary>
    private static string WarningOf(StudyProtocol trained, IEnumerable<string> sites) =>
        string.Join(", ", sites.Where(s => trained.Sites.Any(t => t.Id.Value == s && t.Role == SiteRole.Train))) is { Length: > 0 } names
            ? $"The model was trained at {names}: results on its training patients are too high. Sites leave out those whom "
                + "their records name; a simulation cannot." : "";

    /// <summary>Keeps what describes the model and its patients, and leaves out what trained it.</summary>
    private static StudyProtocol EvaluationOf(StudyProtocol trained, string strategy, string name, IEnumerable<string> sites,
        StartSpec start) => trained with
        {
            Study = name,
            Title = $"Test of a finished model: {trained.Title}",
            Caution = $"{trained.Caution} {WarningOf(trained, sites)}".Trim(),
            Question = "How well does the model work for the patients of these hospitals?",
            Seeds = [trained.Seeds[0]],
            Sites = [.. sites.Distinct().Select(id => new SiteId(id)).Order().Select(id =>
                new SiteSpec(id, SiteRole.External, trained.Sites.FirstOrDefault(s => s.Id == id)?.Name ?? ""))],
            Split = trained.Split is FoldSplit folds ? new SeededSplit(1.0 / folds.Folds) : trained.Split,
            Training = trained.Training with { Rounds = 0, EarlyStopping = null },
            Strategies = [trained.Strategies.First(s => s.Name == strategy) with { Rounds = null }],
            Baselines = new BaselineSpec { Local = false, Ensemble = false, Pooled = false },
            Tune = null,
            Quorum = new QuorumSpec(),
            Aggregation = null,
            Late = null,
            NormFactor = null,
            Reporting = trained.Reporting with { Verdict = null, TileCategories = null },
            Start = start,
        };
}
