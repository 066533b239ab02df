namespace Lamella.Cli;

/// <summary><c>bags make --tiles DIR --index FILE --out DIR</c>: creates one bag per patient; repeating the command resumes it.</summary>
internal static class BagsMakeVerb
{
    /// <summary>A sandbox cannot show thousands of folders one by one.</summary>
    private const int MaxFolders = 100;

    public static Command Create()
    {
        var tiles = new Option<string>("--tiles") { Description = "Folder with the tiles.", Required = true };
        var index = new Option<string>("--index")
        {
            Description = "Table of the tiles with the columns file, patient, x, y (level-0 pixels).",
            Required = true
        };
        var output = new Option<string>("--out") { Description = "Folder for the bags and patients.csv.", Required = true };
        var encoder = new Option<string?>("--encoder")
        {
            Description = "ONNX encoder: a file, or a name from 'encoder list'. Default: the built-in encoder."
        };
        var mpp = new Option<double>("--mpp") { Description = "Resolution of the tiles in micrometres per pixel; 0 if unknown." };
        var scaling = new Option<InputScaling?>("--scaling")
        {
            Description = "How to scale pixels for an encoder's file: raw (0..255, the default), unit (0..1), or mean and sd of imagenet, "
                + "hoptimus or clip. A registered encoder has its own."
        };
        var tileSize = new Option<int?>("--tile-size") { Description = "Side of a tile in pixels. Default: the most common size." };
        var where = new Option<string[]>("--where")
        {
            Description = "column=value: use only these rows of the index.",
            AllowMultipleArgumentsPerToken = true
        };
        var label = new Option<string?>("--label-column") { Description = "Column with each tile's label (0, 1, ...)." };
        var share = new Option<double?>("--positive-share")
        {
            Description = "Set a patient's outcome to 1 if at least this share of the tiles is positive."
        };
        var carry = new Option<string?>("--carry") { Description = "Columns to copy to patients.csv, separated by commas." };
        var batch = new Option<int>("--batch") { Description = "Tiles per call of the encoder.", DefaultValueFactory = _ => 32 };
        var threads = new Option<int>("--threads")
        {
            Description = "Threads for the encoder. Default: one for each core.",
            DefaultValueFactory = _ => Math.Min(Environment.ProcessorCount, 64)
        };
        var device = DeviceOption.Create();
        var unconfined = ConfinedWorker.CreateOption();
        var command = new Command("make", "Encode tiles into one feature bag per patient. Existing bags are kept.")
        {
            tiles, index, output, encoder, mpp, scaling, tileSize, where, label, share, carry, batch, threads, device, unconfined,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            var folder = Path.GetFullPath(parsed.GetRequiredValue(tiles));
            var read = TileIndex.Read(parsed.GetRequiredValue(index), new TileIndexOptions
            {
                LabelColumn = parsed.GetValue(label),
                Where = Filters(parsed.GetValue(where) ?? []),
                Carry = parsed.GetValue(carry)?.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries) ?? [],
            });
            foreach (var note in read.Notes)
                Console.WriteLine(note);
            Bound("--tile-size", parsed.GetValue(tileSize), 32, 4096);
            Bound("--batch", parsed.GetValue(batch), 1, 1024);
            Bound("--threads", parsed.GetValue(threads), 1, 64);
            var (file, scaled) = parsed.GetValue(encoder) is { } wanted ? new EncoderRegistry().Resolve(wanted, parsed.GetValue(scaling))
                : ((string?)null, default);
            var runtime = file is null ? null : EncoderRuntime.Find(parsed.GetValue(device));
            var job = new BagsJob
            {
                Tiles = [folder, .. ListOtherFolders(folder, read)],
                Index = Path.GetFullPath(parsed.GetRequiredValue(index)),
                IndexOptions = JsonSerializer.SerializeToElement(read.Options),
                Output = Path.GetFullPath(parsed.GetRequiredValue(output)),
                Encoder = file is null ? null : Path.GetFullPath(file),
                EncoderFiles = file is null ? [] : [.. EncoderImport.ListSources(file)],
                EncoderOptions = JsonSerializer.SerializeToElement(new OnnxEncoderOptions
                {
                    MicronsPerPixel = parsed.GetValue(mpp),
                    TileSize = parsed.GetValue(tileSize) ?? 0,
                    Scaling = scaled,
                    Batch = parsed.GetValue(batch),
                    Threads = parsed.GetValue(threads),
                }),
                PositiveShare = parsed.GetValue(share),
                CudaRuntime = runtime,
            };
            var (result, made) = await ConfinedWorker.AskAsync(job, WorkerAnswers.Bags, "tiles", parsed.GetValue(unconfined), cancellation);
            Console.WriteLine($"{read.Patients.Count} patients, {read.Patients.Sum(patient => patient.Tiles.Count)} tiles of "
                + $"{made.TileSize} px; {made.Dimension} features per tile ({Encoder(parsed.GetValue(encoder))}).");
            if (read.RowsLeftOut > 0)
                Console.WriteLine($"--where skipped {read.RowsLeftOut} rows of the index.");
            PrintResult(result, parsed.GetRequiredValue(output));
        });
        return command;
    }

    /// <summary>Lists the folders of tiles that an index names by an absolute path, or above its own folder.</summary>
    private static List<string> ListOtherFolders(string folder, TileIndex index)
    {
        var others = index.Patients.SelectMany(patient => patient.Tiles).Select(tile => Path.GetDirectoryName(tile.File) ?? "").Distinct()
            .Select(named => Path.GetFullPath(named, folder))
            .Where(full => Path.GetRelativePath(folder, full).Split(Path.DirectorySeparatorChar)[0] == "..").ToList();
        while (others.Count > MaxFolders)
            others = [.. others.Select(full => Path.GetDirectoryName(full) ?? full).Distinct()];
        return others;
    }

    private static string Encoder(string? file) => file is null ? BuiltInEncoder.Id : Path.GetFileName(file);

    private static Dictionary<string, string> Filters(IEnumerable<string> where)
    {
        var filters = new Dictionary<string, string>();
        foreach (var filter in where)
        {
            if (filter.Split('=', 2) is not [{ Length: > 0 } column, var value] || !filters.TryAdd(column, value))
                throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid or repeated filter: --where '{filter}'.",
                    "Use column=value, once per column. Example: --where id_block=1");
        }

        return filters;
    }

    private static void Bound(string option, int? value, int min, int max)
    {
        if (value < min || value > max)
            throw new LamellaException(ErrorCodes.UsageWrong, $"{option} {value} is out of range.", $"Use a value from {min} to {max}.");
    }

    private static void PrintResult(BagBuildResult result, string output)
    {
        Console.WriteLine($"Created {result.Made} bags and kept {result.KeptCount} existing ones in {output}.");
        if (result.TilesLeftOut > 0)
            Console.WriteLine($"Skipped {result.TilesLeftOut} tiles that are smaller than half the tile size.");
        if (result.PatientsWithoutBag.Count > 0)
            Console.WriteLine($"Patients without usable tiles: {string.Join(", ", result.PatientsWithoutBag)}.");
        Console.WriteLine($"Patients: {Path.Combine(output, Path.GetFileName(result.PatientsFile))}");
    }
}
