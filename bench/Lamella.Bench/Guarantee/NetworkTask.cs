using Row = System.Collections.Generic.OrderedDictionary<string, string>;

namespace Lamella.Bench;

/// <summary>A task on the bags of TCGA, which a private network and the draft without noise learn from the same patients.</summary>
/// <param name="Table">The table, below the folder of TCGA.</param>
/// <param name="Columns">The outcome, and then the other columns that the study reads.</param>
/// <param name="Options">What <c>study new</c> is told about the outcome.</param>
internal sealed record NetworkTask(string Name, string Table, string[] Columns, params string[] Options)
{
    private const string Subtype = "oncotree_code", Breast = "breast/clinical.csv", Kidney = "kidney/clinical.csv";
    private const int Hospitals = 4, WideFeatures = 2560, WideTiles = 16;

    public static NetworkTask Lobular { get; } = new("lobular", Breast, [Subtype, "age"], "--outcome", Subtype, "--positive", "ILC")
    {
        Includes = row => row[Subtype] is "IDC" or "ILC",
    };

    /// <summary>Gets the tasks on unchanged bags.</summary>
    public static IReadOnlyList<NetworkTask> Real { get; } =
    [
        Lobular,
        new("tp53", "breast/tp53.csv", ["tp53", "age"], "--outcome", "tp53", "--positive", "mutated"),
        new("kidney subtypes", Kidney, [Subtype, "age", "is_female"], "--outcome", Subtype),
        new("kidney survival", Kidney, ["censorship", "survival_months", "age", "is_female"], "--time", "survival_months", "--censored",
            "censorship"),
        new("age", Breast, ["age"], "--outcome", "age"),
    ];

    /// <summary>Gets the task in which one region of kidney is planted in some breast slides.</summary>
    public static NetworkTask Planted { get; } = new("planted region", Breast, ["planted"], "--outcome", "planted", "--positive", "yes");

    /// <summary>Gets the breast subtypes with hospitals twice the patients' spread apart, and behind a wide random layer.</summary>
    public static IReadOnlyList<NetworkTask> Hard { get; } =
        [Lobular with { Name = "shifted hospitals", Shift = 2 }, Lobular with { Name = "wide features", IsWide = true }];

    private Predicate<Row> Includes { get; init; } = _ => true;

    private double Shift { get; init; }

    private bool IsWide { get; init; }

    /// <summary>Writes a bag for each patient.</summary>
    /// <returns>Their rows, in a random order.</returns>
    public List<Row> WriteBags(string source, string folder)
    {
        var random = new RandomStream(1, Name, Purposes.Synthetic, 0);
        var patients = ReadPatients(source, Table).Where(patient => Includes(patient.Row)).ToArray();
        random.Shuffle(patients.AsSpan());
        var kidneys = Name == Planted.Name ? ReadPatients(source, Kidney).SelectMany(patient => patient.Tiles).ToList() : [];
        var spread = Shift > 0 ? MeasureSpread(patients.Select(patient => patient.Tiles)) : 0;
        var shifts = Draw(ref random, Hospitals).ConvertAll(row => Vectors.Multiply(Vectors.ToUnit(row), Shift * spread));
        var layer = Draw(ref random, IsWide ? WideFeatures : 0);
        Directory.CreateDirectory(Path.Combine(folder, "bags"));
        foreach (var (place, (row, tiles)) in patients.Index())
        {
            var isPlanted = kidneys.Count > 0 && random.NextDouble() < 0.35;
            row["planted"] = isPlanted ? "yes" : "no";
            row["institution"] = row["hospital"];
            row["hospital"] = $"h{place % Hospitals}";
            if (isPlanted)
                tiles[random.NextInt(tiles.Count)] = kidneys[random.NextInt(kidneys.Count)];

            var changed = tiles.ConvertAll(tile => Vectors.Add(tile, shifts[place % Hospitals]));
            if (IsWide)
                changed = [.. changed.Take(WideTiles).Select(tile => layer.Select(unit => Math.Max(0, Vectors.Dot(unit, tile))).ToArray())];

            var contract = PooledBaseline.Contract with { Dimension = changed[0].Length };
            float[] features = [.. changed.SelectMany(tile => tile).Select(value => (float)value)];
            int[] places = [.. Enumerable.Range(0, changed.Count).SelectMany(tile => new[] { 100 * tile, 0 })];
            var bag = new FeatureBag(row["case_id"], changed.Count, features, contract, places);
            BagFile.Write(Path.Combine(folder, "bags", $"{row["case_id"]}.h5"), bag);
        }

        return [.. patients.Select(patient => patient.Row).Where(row => Columns.All(column => row[column].Length > 0))];
    }

    /// <summary>Drafts a study in which the first patients train at four hospitals, and the others are external.</summary>
    public Study Draft(List<Row> rows, int training, string folder, string name, params string[] options)
    {
        var lines = rows.Select((row, place) => string.Join(',',
            [row["case_id"], place < training ? row["hospital"] : "unseen", .. Columns.Select(column => row[column])]));
        var table = Path.Combine(folder, $"{name}.csv");
        File.WriteAllLines(table, lines.Prepend(string.Join(',', ["case_id", "hospital", .. Columns])));
        var draft = new DraftedStudy(Cli.Commands.All, Path.Combine(folder, $"{name}.yaml"), folder);
        draft.Draft(["--table", table, "--bags", Path.Combine(folder, "bags"), "--site", "hospital", "--external", "unseen", .. Options,
            .. options]);
        return Study.Load(draft.File, folder);
    }

    private static List<double[]> Draw(ref RandomStream random, int count)
    {
        var rows = Enumerable.Range(0, count).Select(_ => new double[PooledBaseline.Contract.Dimension]).ToList();
        foreach (var row in rows)
        {
            for (var i = 0; i < row.Length; i++)
                row[i] = random.NextGaussian();
        }

        return rows;
    }

    /// <summary>Measures the mean distance of the patients' mean tiles from their centre.</summary>
    private static double MeasureSpread(IEnumerable<List<double[]>> bags)
    {
        static double[] Average(List<double[]> rows) => Vectors.Multiply(rows.Aggregate(Vectors.Add), 1.0 / rows.Count);

        var means = bags.Select(Average).ToList();
        var opposite = Vectors.Multiply(Average(means), -1);
        return means.Average(mean => Vectors.GetLength(Vectors.Add(mean, opposite)));
    }

    private static List<(Row Row, List<double[]> Tiles)> ReadPatients(string source, string table)
    {
        var file = Path.Combine(source, table);
        IEnumerable<double[]> ReadTiles(Row slide)
        {
            var path = Path.Combine(Path.GetDirectoryName(file)!, RawData.HiptBags, Path.ChangeExtension(slide["slide_id"], "pt"));
            var bag = BagFile.Read(path, new BagReadOptions { Declared = PooledBaseline.Contract });
            return Vectors.Widen(bag.Features.ToArray()).Chunk(bag.Dimension);
        }

        var byPatient = PlainCsv.Read(file).GroupBy(row => row["case_id"]);
        return [.. byPatient.Select(slides => (slides.First(), slides.SelectMany(ReadTiles).ToList()))];
    }
}
