namespace Lamella.Cli;

/// <summary><c>encoder contract ENCODER --out FILE</c>: writes the extraction contract that all hospitals of a study share.</summary>
internal static class EncoderContractVerb
{
    private const string BuiltIn = EncoderSetup.BuiltIn;

    /// <param name="folder">The registry's folder; null for the one in <c>LAMELLA_HOME</c>.</param>
    public static Command Create(string? folder)
    {
        var wanted = new Argument<string>("encoder")
        {
            Description = $"Name or SHA-256 (or its first digits) of the encoder; '{BuiltIn}' for the built-in one. Or a protocol's "
                + "file, whose contract is written as it is."
        };
        var output = new Option<string>("--out") { Description = "The contract, a JSON file to give to all hospitals.", Required = true };
        var defaults = ExtractionContract.Usual;
        var mpp = new Option<double>("--mpp")
        {
            Description = "Resolution of the tiles in micrometres per pixel.",
            DefaultValueFactory = _ => defaults.MicronsPerPixel
        };
        var tileSize = new Option<int?>("--tile-size")
        {
            Description = $"Side of a tile in pixels at that resolution. Default: what the model was made for, if the encoder was "
                + $"added with --like; else {defaults.TileSize}."
        };
        var tissue = new Option<TissueMethod>("--tissue")
        {
            Description = "Method for detecting tissue: gaps leaves out pen, haze and edges. Structure, adaptive, otsu and saturation "
                + "serve existing stores.",
            DefaultValueFactory = _ => defaults.Tissue
        };
        var minimum = new Option<double>("--minimum-tissue")
        {
            Description = "Minimum share of tissue in a tile.",
            DefaultValueFactory = _ => defaults.MinimumTissue
        };
        var most = new Option<int?>("--max-tiles") { Description = "Maximum number of tiles per slide, drawn at random; 0 for all." };
        var budget = new BudgetOption("Sets the tiles instead of --max-tiles.");
        var seed = new Option<ulong>("--seed") { Description = "Seed for drawing tiles.", DefaultValueFactory = _ => defaults.Seed };
        var normalise = new Option<bool>("--normalise-stain") { Description = "Normalise every slide's stain to a reference (Macenko)." };
        var leaveOut = new Option<TileDefect[]>("--leave-out")
        {
            Description = "Leave out tiles with these defects: blur, ink, fold. Without a value, all tiles are kept and only shown.",
            Arity = ArgumentArity.ZeroOrMore,
            AllowMultipleArgumentsPerToken = true,
            DefaultValueFactory = _ => [.. ExtractionContract.UsualDefects]
        };
        var outlines = new Option<string[]>("--outlines")
        {
            Description = "Read slides only inside outlines of these classes, such as Tumor. Default: whole slides.",
            AllowMultipleArgumentsPerToken = true,
        };
        var ignored = new Option<string[]>("--ignore-outlines")
        {
            Description = "Leave out the tissue inside outlines of these classes, such as Artifact.",
            AllowMultipleArgumentsPerToken = true,
        };
        var precision = CreatePrecisionOption();
        var command = new Command("contract", "Write an extraction contract: the encoder and settings that all hospitals of a "
            + "study use.") { wanted, output, mpp, tileSize, tissue, minimum, most, budget, seed, normalise, leaveOut, precision };
        command.Add(outlines);
        command.Add(ignored);
        command.Validators.Add(result =>
        {
            if (result.GetResult(budget) is not null && result.GetResult(most) is { Implicit: false })
                result.AddError("Give either '--budget' or '--max-tiles'.");
        });
        command.SetAction(parsed =>
        {
            var name = parsed.GetRequiredValue(wanted);
            var path = parsed.GetRequiredValue(output);
            if (Path.Exists(path))
                throw new LamellaException(ErrorCodes.OutputNotEmpty, $"'{path}' already exists.", "Choose another file with --out. "
                    + "Hospitals may already use the existing contract.");
            if (ProtocolContract.IsProtocol(name))
            {
                var chosen = command.Options.Where(option => option != output && parsed.GetResult(option) is { Implicit: false });
                ProtocolContract.Write(name, path, [.. chosen.Select(option => option.Name)]);
                Console.WriteLine($"Contract: {path}");
                return;
            }

            var registered = EncoderSetup.IsBuiltIn(name) ? null : new EncoderRegistry(folder).Find(name);
            var usual = EncoderSetup.CreateUsual(registered);
            var contract = usual with
            {
                Precision = parsed.GetValue(precision) ?? registered?.FastestPrecision ?? EncoderPrecision.Float32,
                MicronsPerPixel = parsed.GetValue(mpp),
                TileSize = parsed.GetValue(tileSize) ?? usual.TileSize,
                Tissue = parsed.GetValue(tissue),
                MinimumTissue = parsed.GetValue(minimum),
                Seed = parsed.GetValue(seed),
                NormaliseTo = parsed.GetValue(normalise) ? StainMatrix.Reference : null,
                LeaveOut = parsed.GetResult(leaveOut) is { Implicit: false, Tokens.Count: 0 } ? [] : parsed.GetValue(leaveOut),
                Outlines = parsed.GetResult(outlines) is null ? null : parsed.GetValue(outlines),
                IgnoreOutlines = parsed.GetResult(ignored) is null ? null : parsed.GetValue(ignored),
            };
            contract = parsed.GetValue(most) is { } maxTiles
                ? contract with { MaxTiles = maxTiles, Sampling = TileSampling.Random }
                : contract.WithBudget(budget.Read(parsed) ?? TileBudget.Default);
            contract.Check("these options");
            contract = ContractEncoder.AddReference(contract, folder);
            var dimension = contract.ReferenceFeatures.Count;
            contract.Write(path);
            PrintWarnings(new EncoderRegistry(folder), contract, parsed.InvocationConfiguration.Error);
            Console.WriteLine($"Contract: {path}\nFeature contract (inputs.bags.contractSha256 of a protocol): "
                + $"{contract.ToFeatureContract(dimension).Hash()}, {dimension} features");
        });
        return command;
    }

    public static Option<EncoderPrecision?> CreatePrecisionOption() => new("--precision")
    {
        Description = "How close to float32 the features must be. With fast8, processors compute in 8 bits and GPUs in half precision. "
            + "Default: fast8 for a vision transformer, otherwise float32.",
    };

    /// <summary>Prints what the author of a new contract should know about its encoder.</summary>
    public static void PrintWarnings(EncoderRegistry registry, ExtractionContract contract, TextWriter output)
    {
        foreach (var warning in registry.ListWarnings(contract))
            output.WriteLine(warning);
    }
}
