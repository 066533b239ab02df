namespace Lamella.Bench;

/// <summary>Turns public files into what <c>study new</c> reads, with the program's own commands where it has them.</summary>
/// <param name="source">The folder of the public files; only read.</param>
/// <param name="target">The folder for what is made from them.</param>
internal sealed class RawData(string source, string target, DemoTerminal terminal, CancellationToken cancellation)
{
    public const string HiptEncoder = "hipt-vit4k";
    public const string HiptTable = "clinical.csv";
    public const string HiptBags = "pt_files";

    private static readonly string[] MosaicHospitals = ["north", "south", "west"];

    /// <summary>Copies HIPT's bags beside a changed table, since a map reads from one data folder.</summary>
    /// <returns>The folder of the copies.</returns>
    public static string CopyHiptBags(string source, string target)
    {
        var copies = Directory.CreateDirectory(Path.Combine(target, HiptBags)).FullName;
        foreach (var bag in Directory.GetFiles(Path.Combine(source, HiptBags)))
            File.Copy(bag, Path.Combine(copies, Path.GetFileName(bag)));
        return copies;
    }

    public Task<PreparedData> UseTableAsync(string table) =>
        Task.FromResult(new PreparedData(source, "--table", Path.Combine(source, table)));

    /// <summary>Copies a table without its published split, which a question cannot ask for.</summary>
    public async Task<PreparedData> RemoveSplitAsync(string table)
    {
        var rows = Array.ConvertAll(await File.ReadAllLinesAsync(Path.Combine(source, table), cancellation), line => line.Split(','));
        var copy = Path.Combine(Directory.CreateDirectory(target).FullName, table);
        await File.WriteAllLinesAsync(copy, rows.Select(row => string.Join(',', row.Where((_, i) => rows[0][i] != "split"))), cancellation);
        return new PreparedData(target, "--table", copy);
    }

    /// <summary>Uses the bags that HIPT published, which do not name their encoder.</summary>
    public Task<PreparedData> UseHiptBagsAsync(string table = HiptTable) => Task.FromResult(DescribeHipt(source, table));

    /// <summary>Keeps the patients of HIPT's table who come from some hospitals and have one of some subtypes.</summary>
    public Task<PreparedData> SelectHiptPatientsAsync(string[] hospitals, string[] subtypes)
    {
        var rows = PlainCsv.Read(Path.Combine(source, HiptTable));
        return WriteHiptAsync(rows.FindAll(row => hospitals.Contains(row["hospital"]) && subtypes.Contains(row["oncotree_code"])));
    }

    /// <summary>Gives HIPT's table a split, by a lot for each patient: 60 % train, 10 % val and 30 % test.</summary>
    public Task<PreparedData> AddHiptSplitAsync()
    {
        string[] lots = [.. Enumerable.Repeat("train", 6), "val", .. Enumerable.Repeat("test", 3)];
        var rows = PlainCsv.Read(Path.Combine(source, HiptTable));
        foreach (var row in rows)
            row["split"] = lots[new RandomStream(1, row["case_id"], Purposes.Synthetic, 0).NextInt(lots.Length)];
        return WriteHiptAsync(rows);
    }

    /// <summary>Adds the column <c>region</c> to FLamby's table. Patients outside its published split have no region.</summary>
    public async Task<PreparedData> AddRegionsAsync()
    {
        var split = await File.ReadAllLinesAsync(Path.Combine(source, "dataset_creation_scripts", "train_test_split.csv"), cancellation);
        var regions = split.Skip(1).Select(line => line.Split(',')).ToDictionary(row => row[0], row => "region-" + row[2].Split('_')[1]);
        var lines = await File.ReadAllLinesAsync(Path.Combine(source, "brca.csv"), cancellation);
        var table = Path.Combine(Directory.CreateDirectory(target).FullName, "brca.csv");
        var rows = lines.Skip(1).Select(line => $"{line},{regions.GetValueOrDefault(line.Split(',')[0])}");
        await File.WriteAllLinesAsync(table, [lines[0] + ",region", .. rows], cancellation);
        return new PreparedData(target, "--table", table);
    }

    /// <summary>Encodes the IDC tiles. A patient is positive if a quarter of the tiles show carcinoma.</summary>
    public async Task<PreparedData> MakeIdcBagsAsync()
    {
        await terminal.ShowAsync(cancellation, "bags", "make", "--tiles", source, "--index", Path.Combine(source, "index.csv"),
            "--encoder", Path.GetFullPath(Path.Combine(source, "..", "backbone", "squeezenet1_1_features.onnx")), "--mpp", "4",
            "--label-column", "label", "--positive-share", "0.25", "--carry", "id_block", "--out", target);
        return new PreparedData(target, "--table", Path.Combine(target, "patients.csv"), "--bags", target);
    }

    /// <summary>Assembles slides for three hospitals that share no tile, and extracts them with the built-in encoder.</summary>
    public async Task<PreparedData> BuildMosaicsAsync()
    {
        List<string> tables = [], stores = [];
        foreach (var (index, hospital) in MosaicHospitals.Index())
        {
            var folder = Path.Combine(target, hospital);
            tables.Add(Path.Combine(folder, "slides.csv"));
            stores.Add(Path.Combine(folder, "store"));
            await terminal.ShowAsync(cancellation, "slides", "build", "--from", source, "--source-mpp", ".97", "--seed", "7",
                "--part", $"{index + 1}/{MosaicHospitals.Length}", "--hospital", hospital, "--slides", "70", "--size", "10",
                "--out", folder);
            await terminal.ShowAsync(cancellation, "slides", "extract", Path.Combine(folder, "slides"), "--table", tables[^1],
                "--out", stores[^1]);
        }

        return new PreparedData(target, ["--table", .. tables, "--bags", .. stores]);
    }

    private static PreparedData DescribeHipt(string folder, string table) =>
        new(folder, "--table", Path.Combine(folder, table), "--bags", Path.Combine(folder, HiptBags), "--encoder", HiptEncoder);

    private async Task<PreparedData> WriteHiptAsync(List<OrderedDictionary<string, string>> rows)
    {
        CopyHiptBags(source, target);
        var lines = rows.Select(row => string.Join(',', row.Values)).Prepend(string.Join(',', rows[0].Keys));
        await File.WriteAllLinesAsync(Path.Combine(target, HiptTable), lines, cancellation);
        return DescribeHipt(target, HiptTable);
    }
}
