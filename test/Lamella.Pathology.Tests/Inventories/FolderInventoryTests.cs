using Lamella.Worker;
using NetVips;
using static Lamella.Testing.TiffWriter;

namespace Lamella.Pathology.Tests;

/// <summary>Every file under a folder of slides has one place.</summary>
public sealed class FolderInventoryTests : ExtractionTests
{
    [Theory]
    [InlineData("@Recycle/K-100.svs", InventoryReasons.InBin)]
    [InlineData("$RECYCLE.BIN/S-1-5-21/K-100.svs", InventoryReasons.InBin)]
    [InlineData("2024/~snapshot/daily.0/K-100.svs", InventoryReasons.InBin)]
    [InlineData("@GMT-2024.01.31-22.00.00/K-100.svs", InventoryReasons.InBin)]
    [InlineData("#Lixo/K-100.svs", InventoryReasons.InBin)]
    [InlineData("Papierkorb/K-100.svs", InventoryReasons.InBin)]
    [InlineData("__MACOSX/K-100.svs", InventoryReasons.InBin)]
    [InlineData(".Trash-1000/files/K-100.svs", InventoryReasons.Hidden)]
    [InlineData("._K-100.svs", InventoryReasons.Hidden)]
    [InlineData("K-200/Slidedat.ini", InventoryReasons.NoMiraxFile)]
    [InlineData("K-200.sdpc", "the format .sdpc is not supported; export it as tiled TIFF")]
    [InlineData("K-200.vsi", "the format .vsi is not supported; export it as tiled TIFF")]
    [InlineData("K-100.xml", InventoryReasons.NoSlide)]
    [InlineData("K-300.svs", InventoryReasons.NoRow)]
    [InlineData("#K-200/HE.svs", "")]
    public void A_further_file_has_its_reason_and_takes_no_patient_her_slide(string path, string reason)
    {
        Touch("K-100.svs");
        Touch(path);

        var files = Take().Files.ToDictionary(file => file.Path, file => file.Reason);

        Assert.Equal(new Dictionary<string, string> { ["K-100.svs"] = "", [path] = reason }, files);
    }

    [Fact]
    public void The_parts_of_a_slide_share_its_place()
    {
        foreach (var path in new[] { "K-100.mrxs", "K-100/Data0000.dat", "K-300.mrxs", "K-300/Data0000.dat" })
            Touch(path);

        var inventory = Take();

        Assert.Equal(["K-100", "K-100", "", ""], inventory.Files.Select(file => file.Patient));
        Assert.Equal([true, true, false, false], inventory.Files.Select(file => file.IsUsed));
        Assert.StartsWith("Used: 1 slide of 1 patient", new InventorySummary(inventory).ListLines(file: null)[1]);
    }

    [Theory]
    [InlineData("K-100.svs", "maps/K-100 attention.png", 2100, true)]
    [InlineData("K-100_A1.svs", "K-100 Uebersicht.jpg", 600, true)]
    [InlineData("K-100.svs", "masks/K-100.tif", 300, true)]
    [InlineData("K-100.jpg", "small/K-100.jpg", 100, true)]
    [InlineData("K-100.jpg", "K-100_2.jpg", 500, false)]
    [InlineData("K-100.svs", "K-200 core.jpg", 500, false)]
    public void A_picture_that_was_made_of_a_slide_is_skipped(string slide, string picture, int side, bool isSkipped)
    {
        if (slide.EndsWith(".jpg", StringComparison.Ordinal))
            Paint(slide, 600);
        else
            Touch(slide);
        Paint(picture, side);

        Assert.Equal(isSkipped ? InventoryReasons.SmallPicture : "", Take().Files.Single(file => file.Path == picture).Reason);
    }

    [Fact]
    public void A_small_picture_is_a_slide_if_the_table_names_it_or_it_states_a_microscopes_resolution()
    {
        Touch("K-100.svs");
        Paint("K-100 core.png", 300);
        Paint("core 8.tif", 300, micronsPerPixel: 0.5);
        Paint("core 8.png", 300);

        var inventory = Take("patient,slide\nK-100,K-100.svs\nK-100,K-100 core.png\nK-300,core 8");

        Assert.Equal(["K-100 core.png", "K-100.svs", "core 8.tif"],
            inventory.Files.Where(file => file.IsUsed).Select(file => file.Path));
    }

    [Fact]
    public void A_name_in_another_encoding_is_named_as_the_cause()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only Linux allows such names.");
        Touch("K-100.svs");
        using var shell = System.Diagnostics.Process.Start("sh",
            ["-c", "cd \"$0\" && echo x > \"$(printf 'K-200_c\\364lon.svs')\"", Slides]);
        shell.WaitForExit();
        try
        {
            Assert.Equal(["", InventoryReasons.NotUtf8], Take().Files.Select(file => file.Reason));
        }
        finally
        {
            using var remove = System.Diagnostics.Process.Start("rm", ["-r", Slides]);
            remove.WaitForExit();
        }
    }

    [Fact]
    public void Every_line_of_the_table_has_its_place_and_the_summary_counts_them()
    {
        Touch("k-100_a.svs");
        Touch("k-100_b.svs");

        var inventory = Take("Biopsies of 2026,,\npatient,age,size\nK-100,61,20\nK-200,55,14\n,70,31\nTotal,186,65");

        Assert.Equal([1, 3, 4, 5, 6], inventory.Rows.Select(row => row.Line));
        Assert.Equal(
        [
            "Patients are named by column 'patient'.",
            "Used: 2 slides of 1 patient, matched by the ids in their names; for example, k-100_a.svs is of K-100.",
            "Left out: 1 patient (no slide): K-200 in line 4.",
            "Left out: 1 row (skipped above the column names): line 1.",
            "Left out: 1 row (no patient's id): line 5.",
            "Left out: 1 row (skipped as totals or footnotes): line 6.",
        ], new InventorySummary(inventory).ListLines(file: null));
        Assert.DoesNotContain(new InventorySummary(inventory, withNames: false).ListLines(file: null), line => line.Contains("00"));
    }

    [Fact]
    public void A_store_keeps_its_patients_and_a_pilot_encodes_no_slide_without_a_row()
    {
        Write("Trash/K-100.tif", 200);
        Write("K-200 K-300.tif", 210);
        Write("K-400.tif", 220);
        Extract(job => WithTable(job, "patient\nK-100") with { SlideFolder = SlideOf("Trash") });
        Extract(job => WithTable(job, "patient\nK-100\nK-200") with { SkipsUnlinked = true });
        var links = File.ReadAllText(Path.Combine(Store, "slides.csv"));

        Extract(job => WithTable(job, "patient\nK-100\nK-200\nK-300") with { SkipsUnlinked = true });

        Assert.Equal(["K-100", "K-200"], Catalogue().Select(row => row.Patient).Order());
        Assert.Equal(links, File.ReadAllText(Path.Combine(Store, "slides.csv")));
        Assert.Contains("file,K-400.tif,,,,,,no,in no row of the table", File.ReadAllLines(SlideStore.InventoryIn(Store)));
        var doubts = Take("patient\nK-100\nK-200\nK-300").Doubts;
        Assert.Equal([false, false], doubts.Select(doubt => doubt.IsStop));
        Assert.Contains("the store has it for K-200", doubts[0].Words);
        Assert.Contains("from a bin", doubts[1].Words);
    }

    [Fact]
    public void An_extraction_asks_whether_its_guessed_ids_are_people_until_their_column_is_named()
    {
        var rows = Enumerable.Range(0, 45).Select(i => $"E-{700 + i},{(char)('A' + (i / 3))}X{i / 3 * 7},{41 + (i / 3 * 11 % 37)}");
        foreach (var row in rows)
            Touch($"{row[..5]}.svs");
        var table = $"case_id,doente,idade\n{string.Join('\n', rows)}";

        var stop = Assert.ThrowsCode(ErrorCodes.InventoryDoubtful, () => ExtractionInventory.RequirePeople(Take(table)));

        Assert.Contains("--id doente", stop.Remedy);
        Assert.False(Assert.Single(Take(table, id: "case_id").Doubts).IsStop);
        Assert.Equal(15, Take(table, id: "doente").Patients.Count());
    }

    private Inventory Take(string table = "patient\nK-100\nK-200", string id = "")
    {
        File.WriteAllText(PathOf("table.csv"), table + "\n");
        var job = new LinksJob(Slides, [new TableMap(PathOf("table.csv"), id)], SlideColumn: null) { Store = Store };
        return ExtractionInventory.Take(job, CancellationToken.None).Inventory;
    }

    private ExtractionJob WithTable(ExtractionJob job, string table)
    {
        File.WriteAllText(PathOf("table.csv"), table + "\n");
        return job with { Patients = SlidePatients.Read(PathOf("table.csv")) };
    }

    private string Prepare(string path)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(SlideOf(path))!);
        return SlideOf(path);
    }

    private void Touch(string path) => File.WriteAllText(Prepare(path), path);

    private void Write(string path, int margin)
    {
        var page = Scenes.Paint(Scenes.Side, margin, Scenes.Side - margin);
        WriteOme(Prepare(path), Describe("", page), page);
    }

    private void Paint(string path, int side, double micronsPerPixel = 350)
    {
        VipsLibrary.Prepare();
        using var black = Image.Black(side, side, bands: 3);
        using var picture = black.Copy(xres: 1000 / micronsPerPixel, yres: 1000 / micronsPerPixel);
        picture.WriteToFile(Prepare(path));
    }
}
