namespace Lamella.Fetcher.Tests;

/// <summary>The real command, with six slides of five patients.</summary>
[Trait("Tier", "long")]
public sealed class ArchiveExtractionTests : FolderTests
{
    private const int Patients = 5;

    public ArchiveExtractionTests()
    {
        for (var number = 1; number <= Patients; number++)
            ArchiveSlides.Write(Slides, number);
        ArchiveSlides.Write(Slides, 1, series: 2);
        ArchiveSlides.WriteTable(Table, Patients);
        ArchiveSlides.CreateStore(Store);
    }

    private string Slides => PathOf("buckets", "slides");

    private string Table => PathOf("table.csv");

    private string Store => PathOf("store");

    private string Policy => PathOf("policy.yaml");

    [Fact]
    public async Task Orthanc_gives_the_bags_of_local_files_after_a_cut_and_a_kill()
    {
        using var server = await ArchiveServer.StartOrthancAsync(PathOf("orthanc"), Slides);
        await CompareAsync(server, ArchiveServer.NameOrthanc, lastId: ArchiveSlides.StudyOf(Patients));
    }

    [Fact]
    public async Task Orthanc_gives_each_glass_once_to_its_current_patient_and_finds_single_slides()
    {
        var misfiled = $"{ArchiveSlides.StudyOf(1)}.2";
        var single = $"{ArchiveSlides.StudyOf(4)}.2";
        ArchiveSlides.Write(Slides, 3, glass: new("GLASS-31"));
        ArchiveSlides.Write(Slides, 3, series: 2, glass: new("GLASS-31") { Scanned = "20200102" });
        ArchiveSlides.Write(Slides, 4, series: 2, glass: new("GLASS-42") { Dyes = ["CD3"], Collection = "Biopsy" });
        using var server = await ArchiveServer.StartOrthancAsync(PathOf("orthanc"), Slides);
        await File.WriteAllTextAsync(Policy, ArchiveServer.NameOrthanc(server.Port));
        ArchiveSlides.WriteTable(Table, 3, $"PAT-0004,{single}", "PAT-0050,ACC-0005");
        const string First = "PAT-0001,ACC-0001,H&E,,", Second = "PAT-0002,ACC-0002,H&E,,";
        string[] others = ["PAT-0003,ACC-0003,H&E,,GLASS-31", $"PAT-0004,{single},CD3,Biopsy,GLASS-42"];

        Assert.Matches("(?s)rescan: .*other-patient: ", await ExtractAsync());
        Assert.Equal([First, First, Second, .. others], ArchiveSlides.ReadTable(Store));

        ArchiveSlides.Write(PathOf("moved"), 2, series: 2, seriesUid: misfiled);
        await server.ReplaceAsync(misfiled, Directory.GetFiles(PathOf("moved", "ACC-0002")));
        Assert.Contains("no longer lists", await ExtractAsync());
        Assert.Equal([First, Second, Second, .. others], ArchiveSlides.ReadTable(Store));

        await File.AppendAllTextAsync(Policy, "    match: ContainerIdentifier");
        await File.WriteAllTextAsync(Table, "patient,barcode\nPAT-0004,GLASS-42\n");
        Assert.Contains("created: 0, kept: 1; slides refused: 0", await ExtractAsync());
        Assert.Equal([First, Second, Second, others[0], "PAT-0004,GLASS-42,CD3,Biopsy,GLASS-42"], ArchiveSlides.ReadTable(Store));
    }

    [Fact]
    public async Task S3_gives_the_bags_of_local_files_after_a_cut_and_a_kill()
    {
        using var server = await ArchiveServer.StartS3Async(PathOf("buckets"));
        await CompareAsync(server, port => ArchiveServer.NameBucket(port, "slides"), lastId: "ACC-0005");
    }

    [Fact]
    public async Task Corrections_of_the_table_and_exclusions_apply_and_fetch_only_what_they_must()
    {
        await File.WriteAllTextAsync(Policy, ArchiveServer.NameCommand("/bin/sh", "-c",
            $"echo $1 >> {PathOf("asked")}; cp {Slides}/$1/* . || exit 3", "sh", "{id}"));
        await File.WriteAllTextAsync(PathOf("overrides.csv"), "slide,exclude\nACC-0001,yes\nACC-0005,yes\n");
        Directory.CreateSymbolicLink(Path.Combine(Slides, "COPY"), "ACC-0002");
        await File.WriteAllTextAsync(Table,
            "patient,accession\nPAT-0001,ACC-0001\nPAT-0002,ACC-0002\nPAT-0002,COPY\nPAT-0003,ACC-0004\nPAT-0005,ACC-005\n");
        Assert.Contains("created: 4, kept: 0; slides refused: 2", await ExtractAsync());

        File.Delete(PathOf("asked"));
        await File.WriteAllTextAsync(Table, File.ReadAllText(Table).Replace("ACC-0004", "ACC-0003").Replace("ACC-005", "ACC-0005"));
        await ExtractAsync("--overrides", PathOf("overrides.csv"));
        await ExtractAsync();

        Assert.Equal(["ACC-0003"], File.ReadAllLines(PathOf("asked")));
        var rows = ArchiveSlides.ReadRows(Store);
        Assert.Equal(["PAT-0002", "PAT-0003", ""], rows.Where(row => row.TilesInBag > 0).Select(row => row.Patient));
        Assert.Equal(["excluded", "duplicate"], rows.Where(row => row.TilesInBag == 0).Select(row => row.Findings[0].Code).Distinct());
        Assert.Equal(3, ArchiveSlides.HashBags(Store).Count);
    }

    [Fact]
    public void A_slide_that_a_store_has_by_the_order_of_its_file_names_keeps_its_pseudonym()
    {
        var file = Path.Combine(Slides, "ACC-0002", "1-0.dcm");
        using (var store = SlideStore.OpenForWriting(ArchiveSlides.CreateStore(PathOf("local")), ExtractionContract.Usual))
            File.WriteAllText(store.BagOf(store.Pseudonyms.OfSlide(ContentDigest.Of(file))), "");

        var rows = ArchiveSlides.ReadRows(ExtractLocally());

        Assert.Equal(file, Assert.Single(rows, row => row.Digest == ContentDigest.Of(row.File)).File);
    }

    private async Task CompareAsync(ArchiveServer server, Func<int, string> name, string lastId)
    {
        var local = ExtractLocally();
        var (bytes, scratch) = (new FileInfo(Path.Combine(Slides, "ACC-0001", "1-0.dcm")).Length, FetchFolder.For(Store));
        await using var line = new ShapedRelay(new ConnectionShape { EndsInOrder = true }) { Target = server.Port };
        await File.WriteAllTextAsync(Policy, name(line.Port) + "    atOnce: 1");
        ArchiveSlides.WriteTable(Table, Patients - 1, "PAT-0008,ACC-0008", "PAT-0009,ACC-*", $"PAT-0005,{lastId}");

        var stalled = line.StallAfter(bytes * 3 / 4, up: false);
        using (var killed = Start())
        {
            await killed.RunUntilAsync(() => stalled.IsCompleted);
            line.Cut();
            line.Open();
            stalled = line.StallAfter(5 * bytes, up: false);
            await killed.RunUntilAsync(() => stalled.IsCompleted);
            Assert.Contains(ArchiveSlides.ReadRows(Store), row => row is { Patient: "PAT-0005", TilesInBag: > 0 });
            Assert.Single(Directory.GetDirectories(new FetchFolder(scratch).Fetched));
            await killed.KillAsync();
            await killed.WaitAsync();
            Assert.Equal(["lock"], Directory.GetFiles(scratch, "*", SearchOption.AllDirectories).Select(file => Path.GetFileName(file)));
            line.Open();
        }

        Assert.Matches("(?s)not-in-archive: 2 slides.*created: [1-5], kept: [1-5]; slides refused: 2", await ExtractAsync());
        Assert.Equal(ArchiveSlides.HashBags(local), ArchiveSlides.HashBags(Store));
        Assert.Equal(File.ReadAllText(Path.Combine(local, "slides.csv")).Replace("ACC-0005", lastId),
            File.ReadAllText(Path.Combine(Store, "slides.csv")));

        var before = line.BytesDown;
        Assert.Contains("created: 0, kept: 6; slides refused: 2", await ExtractAsync());
        Assert.InRange(line.BytesDown - before, 1, bytes / 2);
        Assert.Equal((1, 8, false), (line.Cuts, ArchiveSlides.ReadRows(Store).Count, Directory.Exists(scratch)));
    }

    private string ExtractLocally()
    {
        var (contract, patients) = (ExtractionContract.Usual, SlidePatients.Read(Table));
        using var encoder = new BuiltInEncoder(contract.TileSize, contract.MicronsPerPixel);
        using var store = SlideStore.OpenForWriting(ArchiveSlides.CreateStore(PathOf("local")), contract);
        var job = new ExtractionJob { SlideFolder = Slides, Contract = contract, Encoder = encoder, Patients = patients };
        Assert.Equal(6, Extractor.Run(job, store).Made);
        return store.Folder;
    }

    private LamellaProcess Start(params string[] more) => LamellaProcess.Start(["slides", "extract", "archive:pacs", "--policy", Policy,
        "--table", Table, "--out", Store, $"--unconfined={!Site.WorkerSandbox.Detect().IsActive}", .. more]);

    private async Task<string> ExtractAsync(params string[] more)
    {
        using var command = Start(more);
        var (exit, output, errors) = await command.WaitAsync();
        Assert.True(exit == 0, output + errors);
        Assert.DoesNotMatch(@"ACC-|PAT-|2\.25\.1", output + errors);
        return output;
    }
}
