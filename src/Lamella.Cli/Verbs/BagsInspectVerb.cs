namespace Lamella.Cli;

/// <summary><c>bags inspect FILE|DIR</c>: describes bags without reading their features.</summary>
internal static class BagsInspectVerb
{
    public static Command Create()
    {
        var path = new Argument<string>("path") { Description = "A bag, a folder of bags, or a store of slides." };
        var command = new Command("inspect", "Show a bag's tiles, features, contract and coordinates.") { path };
        command.SetAction(parsed => Inspect(parsed.GetRequiredValue(path)));
        return command;
    }

    private static int Inspect(string path)
    {
        if (!Directory.Exists(path))
        {
            var header = BagFile.ReadHeader(path);
            Console.WriteLine(
                $"{path}: patient {header.PatientId}, {header.Count} tiles of {header.Dimension} features ({header.Layout} layout)");
            var coordinates = header.HasCoordinates ? "level-0 pixels"
                : header.HasPlaces ? "not in level-0 pixels (usable for heatmaps, but not for regions)"
                : "unknown (usable for training, but not for heatmaps)";
            Console.WriteLine($"coordinates: {coordinates}; tile labels: {(header.HasTileLabels ? "yes" : "no")}");
            PrintContract(header);
            PrintArithmetic([header]);
            return 0;
        }

        path = SlideStoreFolder.BagsIn(path);
        var faults = new List<LamellaException>();
        var headers = new List<BagHeader>();
        foreach (var file in BagFiles.List(path))
        {
            try
            {
                headers.Add(BagFile.ReadHeader(file));
            }
            catch (LamellaException fault)
            {
                faults.Add(fault);
            }
        }

        if (headers.Count + faults.Count == 0)
            throw new LamellaException(ErrorCodes.FileMissing, $"'{path}' contains no bags (*.h5, *.pt or *.npy).",
                SlideStoreFolder.FindConversionAdvice(path)
                    ?? "Check the path, or create bags: ./lamella slides extract SLIDES --out STORE");
        Console.WriteLine($"{path}: {headers.Count} bags, {headers.Sum(header => (long)header.Count)} tiles");
        var groups = headers.GroupBy(header => header.Contract?.Hash() ?? header.Encoder).ToList();
        foreach (var group in groups)
        {
            var counts = group.Select(header => header.Count).Order().ToArray();
            Console.WriteLine($"{counts.Length} bags: {counts[0]} to {counts[^1]} tiles, median {counts[counts.Length / 2]}; with "
                + $"coordinates: {group.Count(header => header.HasPlaces)}, with tile labels: "
                + $"{group.Count(header => header.HasTileLabels)}");
            PrintContract(group.First());
            PrintArithmetic(group);
        }

        if (groups.Count > 1)
            Console.WriteLine("These bags have different contracts and cannot be used in the same study.");
        foreach (var fault in faults)
            Console.WriteLine($"{fault.Code} {fault.Fault}");
        return faults.Count == 0 ? 0 : 1;
    }

    private static void PrintArithmetic(IEnumerable<BagHeader> headers)
    {
        var words = headers.Select(header => PrintableText.Of(header.Arithmetic)).Where(word => word.Length > 0).Distinct().ToList();
        if (words.Count > 0)
            Console.WriteLine($"computed in: {string.Join(", ", words)}");
    }

    private static void PrintContract(BagHeader header) => Console.WriteLine(header.Contract is not { } contract
        ? $"contract: missing; declare it in map.yaml (declaredContract){(header.Encoder.Length > 0 ? $"; encoder {header.Encoder}" : "")}"
        : $"contract: {Readable.Hash(contract.Hash())}{(contract.Declared ? " (declared)" : "")}, "
            + $"encoder {Readable.Hash(contract.EncoderSha256)}, "
            + $"{(contract.MicronsPerPixel > 0 ? $"{contract.MicronsPerPixel:R} um/px" : "um/px unknown")}, "
            + $"{(contract.TileSize > 0 ? $"tile {contract.TileSize} px" : "tile size unknown")}, "
            + $"{contract.Preprocessing}, {contract.Dimension} features");
}
