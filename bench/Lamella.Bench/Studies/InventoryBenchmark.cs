using System.Diagnostics;

namespace Lamella.Bench;

/// <summary>Measures how the time of an inventory grows with the files and rows, in processor time.</summary>
/// <remarks>The slides are no pictures, so an inventory that decoded a tile would refuse them.</remarks>
internal sealed class InventoryBenchmark : IBenchmark
{
    private const int Few = 2_000, Many = 20_000, Repeats = 5;

    public string Name => "inventory";

    public string Summary => "The inventory of 20,000 files and rows, against that of 2,000.";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        var few = WriteData(Path.Combine(scratch, "few"), Few);
        var many = WriteData(Path.Combine(scratch, "many"), Many);
        return [.. Compare("slides", () => ListSlides(few, Few), () => ListSlides(many, Many)),
            .. Compare("study", () => DraftStudy(few, Few), () => DraftStudy(many, Many))];
    }

    /// <summary>Takes the inventory that comes before an extraction.</summary>
    private static void ListSlides(string folder, int count)
    {
        var job = new LinksJob(Path.Combine(folder, "slides"), [new TableMap(Path.Combine(folder, "table.csv"), "")], SlideColumn: null);
        Finish(ExtractionInventory.Take(job, CancellationToken.None).Inventory, folder, count);
    }

    /// <summary>Drafts a study on features, which reads the cohort and checks its ids and exclusions.</summary>
    private static void DraftStudy(string folder, int count)
    {
        var request = Cli.TableOptions.None with { Tables = [Path.Combine(folder, "table.csv")], Bags = [Path.Combine(folder, "bags")] };
        Finish(StudyDrafter.Draft(request, onNote: _ => { }).Inventory!, folder, count);
    }

    private static void Finish(Inventory inventory, string folder, int count)
    {
        inventory.Write(Path.Combine(folder, Inventory.FileName));
        Xunit.Assert.Contains($"Used: {count:N0} slides of {count:N0} patients", new InventorySummary(inventory).ListLines(file: null)[1]);
    }

    /// <summary>Gets the mean seconds of a run. A short one is repeated, because it would end before its garbage is collected.</summary>
    private static double Measure(Action work, int runs)
    {
        GC.Collect();
        using var process = Process.GetCurrentProcess();
        var start = process.TotalProcessorTime;
        for (var run = 0; run < runs; run++)
            work();
        return (process.TotalProcessorTime - start).TotalSeconds / runs;
    }

    private static string WriteData(string folder, int count)
    {
        var slides = Directory.CreateDirectory(Path.Combine(folder, "slides")).FullName;
        var bags = Directory.CreateDirectory(Path.Combine(folder, "bags")).FullName;
        var header = "{'descr': '<f4', 'fortran_order': False, 'shape': (2, 4), }".PadRight(117) + "\n";
        byte[] bag = [0x93, .. "NUMPY"u8, 1, 0, (byte)header.Length, 0, .. Encoding.ASCII.GetBytes(header), .. new byte[32]];
        var random = new RandomStream(1, "inventory", "", 0);
        List<string> rows = ["patient_id,accession,age,response"];
        for (var i = 0; i < count; i++)
        {
            var id = $"LU-{100_000 + i}";
            var name = $"{(i % 5 == 0 ? id.ToLowerInvariant() : id)}_A1_HE";
            File.WriteAllText(Path.Combine(slides, $"{name}.svs"), name);
            File.WriteAllBytes(Path.Combine(bags, $"{name}.npy"), bag);
            rows.Add($"{id},H24-{i},{30 + random.NextInt(50)},{(random.NextInt(3) == 0 ? "yes" : "no")}");
        }

        File.WriteAllLines(Path.Combine(folder, "table.csv"), rows);
        return folder;
    }

    /// <summary>Measures both sizes in turn, and takes the middle time of each.</summary>
    private IEnumerable<BenchmarkRow> Compare(string what, Action few, Action many)
    {
        many();
        var times = Enumerable.Range(0, Repeats).Select(_ => (Few: Measure(few, Many / Few), Many: Measure(many, runs: 1))).ToList();
        var ofFew = times.Select(time => time.Few).Order().ElementAt(Repeats / 2);
        var ofMany = times.Select(time => time.Many).Order().ElementAt(Repeats / 2);
        yield return BenchmarkRow.Plain($"{Name}/{what}/2,000", ofFew, "s");
        yield return BenchmarkRow.Plain($"{Name}/{what}/20,000", ofMany, "s");
        yield return BenchmarkRow.AtMost($"{Name}/{what}/ratio", ofMany / ofFew, "times", most: 12);
    }
}
