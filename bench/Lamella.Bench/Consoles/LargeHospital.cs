namespace Lamella.Bench;

/// <summary>Writes one hospital with 10,000 painted slides, eight of them large, and the protocols of its studies.</summary>
internal static class LargeHospital
{
    public const int Slides = 10_000;

    /// <summary>How the names of patients with a large slide begin.</summary>
    public const string Large = "large";

    private const string Common = """
        runs: deployed
        seeds: [1]
        sites: [{id: large}]
        dictionary:
          - {name: age, type: number, typical: 60, spread: 12, knownAt: diagnosis}
          - {name: response, type: code, codes: ["no", "yes"], knownAt: later}
        task: {kind: binary, outcome: response, positive: "yes"}
        split: {kind: seeded, testShare: 0.3}
        reporting: {minimumCell: 5, bootstrap: 20}
        strategies: [{kind: fedavg}]
        training: {rounds: 12, roundSteps: 8, batch: 16, optimiser: {kind: adam, learningRate: 0.001}}
        """;

    public static SiteId Site { get; } = new("large");

    /// <summary>Gets the protocol of the study with an attention network.</summary>
    public static string Network => $$$"""
        study: network
        title: An attention network
        inputs: {clinical: [age], standardise: declared, bags: {dimension: 64, standardise: noisy}, fusion: late}
        model: {head: deepmil}
        {{{Common}}}
        """;

    public static string CreateTableStudy(int number) => $$"""
        study: table-{{number}}
        title: Study {{number}} of a table
        inputs: {clinical: [age], standardise: declared}
        model: {head: logistic}
        {{Common}}
        """;

    /// <summary>Writes slides, table, map and store. Outcomes are arbitrary.</summary>
    public static void Write(string folder, string scratch)
    {
        var slides = Directory.CreateDirectory(Path.Combine(folder, "slides")).FullName;
        List<string> rows = ["patient,slide,age,response"];
        foreach (var (size, count, width) in new[] { (Large, 8, 8500), ("small", Slides - 8, 512) })
        {
            var options = new SyntheticOptions { PatientsPerSite = count / 4, SlideWidth = width };
            foreach (var file in Demo.SyntheticConsortium.Write(Path.Combine(scratch, size), options)
                .SelectMany(site => Directory.GetFiles(site.SlideFolder).Order(StringComparer.Ordinal)))
            {
                var name = $"{size}{rows.Count:00000}";
                File.Move(file, Path.Combine(slides, name + ".tif"));
                rows.Add($"{name},{name},{30 + (rows.Count % 50)},{(rows.Count % 3 == 0 ? "yes" : "no")}");
            }
        }

        var table = Path.Combine(folder, "clinical.csv");
        File.WriteAllLines(table, rows);
        File.WriteAllText(Path.Combine(folder, "map.yaml"), """
            tables: [{file: clinical.csv, patient: patient}]
            bags: store/bags
            slides: {file: store/slides.csv, slide: slide, patient: patient}
            """);
        var contract = DemoHospital.Contract with { TileSize = 56 };
        using var encoder = new BuiltInEncoder(contract.TileSize, contract.MicronsPerPixel);
        using var store = SlideStore.OpenForWriting(Path.Combine(folder, "store"), contract);
        var patients = SlidePatients.Read(table, "patient", "slide");
        Extractor.Run(new ExtractionJob { SlideFolder = slides, Contract = contract, Encoder = encoder, Patients = patients }, store);

        // Quality control refuses a few of the small slides.
        var refused = store.Catalogue.Slides().Where(s => s.TilesInBag == 0).Select(s => Path.GetFileNameWithoutExtension(s.File)).ToList();
        File.WriteAllLines(table, rows.Where(row => !refused.Contains(row.Split(',')[0])));
    }
}
