namespace Lamella.EndToEnd.Tests;

/// <summary>From painted slides to what tissue decides the results, by readers who do not know which tiles do.</summary>
public sealed class ReviewTilesTests : FolderTests
{
    private const string Canary = "Canary-1970";

    private static readonly string[] Hospitals = ["alder", "birch"];

    private static readonly string[] Settings = ["title=Lesions", "question=Which slides show a lesion?", "seeds=[42]",
        "reporting.minimumCell=2", "reporting.tileCategories=[tumour, stroma]", "models.network.training.rounds=6"];

    [Fact]
    [Trait("Tier", "long")]
    public async Task Readers_see_tissue_and_neither_patients_nor_scores()
    {
        await BuildStudyAsync();
        await DoAsync(["simulate", PathOf("study.yaml"), "--data", PathOf("data"), "--out", PathOf("out"), "--set", .. Settings]);
        foreach (var hospital in Hospitals)
        {
            await DoAsync("review-tiles", "make", PathOf("out"), "--data", PathOf("data"), "--site", hospital, "--out", PathOf(hospital),
                LamellaCommand.Unconfined);
            AssertPageTellsNothing(PathOf(hospital));
            await ImportAsync(hospital);
        }

        var text = await DoAsync("review-tiles", "stats", PathOf("alder"), PathOf("birch"));
        Assert.DoesNotContain(Canary, text);
        Assert.Contains("All 2 hospitals", text);
        var tissue = ReportFindings.Read(PathOf("out"), ResultsProtocol.Read(PathOf("out"))).Tissue!.Answer;
        Assert.Contains("at 2 hospitals", tissue.Sentences[^1]);
        Assert.Contains(tissue.Headline, await File.ReadAllTextAsync(PathOf("out", ReportWriter.FileName)));
    }

    [Fact(Explicit = true)]
    public async Task Counts_come_from_real_hospitals_into_the_studys_report()
    {
        await BuildStudyAsync();
        await using var consortium = new DeployedConsortium(PathOf("study.yaml"), PathOf("data"))
        {
            Processes = [],
            Name = "study",
            Hospitals = Hospitals,
            Set = Settings,
        };
        await consortium.BeginAsync();
        await consortium.FetchAsync();
        Assert.DoesNotContain("id=\"tissue\"", Report());
        foreach (var hospital in Hospitals)
        {
            var site = consortium.PlaceOf(hospital);
            Assert.Contains("own process", await File.ReadAllTextAsync(consortium.PathOf("dossiers", hospital, DossierWriter.PageName)));

            // The site's own records say who the test patients are, whatever its last job was.
            File.Delete(Assert.Single(Directory.GetFiles(new SiteFolder(site).Jobs, "job.json", SearchOption.AllDirectories)));
            await DoAsync("review-tiles", "make", consortium.PathOf("fetched"), "--site-folder", site, "--out", PathOf(hospital),
                LamellaCommand.Unconfined);
            AssertPageTellsNothing(PathOf(hospital));
            await ImportAsync(hospital);

            // Nobody at a terminal, and nobody has said yes.
            var (exit, _, _) = await LamellaCommand.RunAsync("site", "review-tiles", "send", site, "study", PathOf(hospital));
            Assert.Equal(1, exit);
            await DoAsync("site", "review-tiles", "send", site, "study", PathOf(hospital), "--yes");
        }

        await Eventually.HoldsAsync(async () =>
        {
            await consortium.FetchAsync();
            return Report().Contains("patients, at 2 hospitals");
        });
        Assert.DoesNotContain(Canary, Report());
        Assert.DoesNotContain(Canary, await File.ReadAllTextAsync(consortium.PathOf("fetched", "ledger.txt")));
        await AssertPurgeDeletesPagesAsync(consortium);

        string Report() => File.ReadAllText(consortium.PathOf("fetched", ReportWriter.FileName));
    }

    /// <summary>Page and review show the same test patients, and go with the study, at a running and at a stopped site.</summary>
    private async Task AssertPurgeDeletesPagesAsync(DeployedConsortium consortium)
    {
        var (alder, birch) = (consortium.PlaceOf("alder"), consortium.PlaceOf("birch"));
        await DoAsync("site", "explain", alder, consortium.PathOf("fetched", StudyDownload.Passport), "--cohort", "all", "--slides",
            PathOf("data", "alder", "slides"), "--cases", "1", "--out", PathOf("cases"));
        var key = new ReleaseRegister(new SiteFolder(alder)).NameKey;
        var tested = File.ReadLines(PathOf("cases", ModelJob.Predictions)).Skip(1).Select(row => row.Split(',')[0]);
        Assert.Equal(tested.Select(id => PatientPseudonym.Of(key, id)).Order(),
            new TileReviewFolder(PathOf("alder")).ReadKey().Patients.Order());
        Assert.NotEmpty(Directory.GetFiles(PathOf("cases", "slides"), "*.jpg", SearchOption.AllDirectories));
        File.Copy(PathOf("alder.json"), PathOf("alder", "tiles-Dr-Silva.json"));

        Assert.Contains($"Deleted the tissue page in {PathOf("cases")}", await DoAsync("site", "purge", alder, "study"));
        Assert.Empty(Directory.GetFileSystemEntries(PathOf("cases")));
        Assert.Equal([PathOf("alder", "tiles-Dr-Silva.json")], Directory.GetFileSystemEntries(PathOf("alder")));

        await consortium.EndSitesAsync();
        StudyTiles SourceAt(string site) => new(consortium.PathOf("fetched"), null, null, site);
        Assert.ThrowsCode(ErrorCodes.FileMissing, () => SourceAt(alder).CreateJob(PathOf("late")));
        var job = SourceAt(birch).CreateJob(PathOf("birch"));
        Assert.Equal(File.ReadAllBytes(Assert.Single(Directory.GetFiles(new SiteFolder(birch).Studies, "*.secret"))), job.Study.Secret);
        await DoAsync("site", "purge", birch, "study");
        Assert.Empty(Directory.GetFileSystemEntries(PathOf("birch")));
    }

    /// <summary>Two hospitals with painted slides, whose own names are in their tables and in the names of the slides.</summary>
    private async Task BuildStudyAsync()
    {
        foreach (var hospital in Hospitals)
        {
            var data = PathOf("data", hospital);
            await DoAsync("slides", "build", "--hospital", hospital, "--slides", "12", "--size", "1024", "--out", data);
            var table = Path.Combine(data, "slides.csv");
            await File.WriteAllTextAsync(table, (await File.ReadAllTextAsync(table)).Replace($"{hospital}-", $"{Canary}-{hospital}-"));
            foreach (var file in Directory.GetFiles(Path.Combine(data, "slides")))
                File.Move(file, Path.Combine(Path.GetDirectoryName(file)!, $"{Canary}-{Path.GetFileName(file)}"));
            await DoAsync("slides", "extract", Path.Combine(data, "slides"), "--table", table, "--out", Path.Combine(data, "store"),
                LamellaCommand.Unconfined);
        }

        await DoAsync(["study", "new", "--table", .. Hospitals.Select(h => PathOf("data", h, "slides.csv")), "--bags",
            .. Hospitals.Select(h => PathOf("data", h, "store")), "--out", PathOf("study.yaml")]);

        // Each hospital gets its own map; paths in it start at its folder.
        foreach (var hospital in Hospitals)
        {
            await File.WriteAllTextAsync(PathOf("data", hospital, "map.yaml"),
                (await File.ReadAllTextAsync(PathOf("study", hospital + ".map.yaml"))).Replace($"{hospital}/", ""));
        }
    }

    private static void AssertPageTellsNothing(string folder)
    {
        var key = new TileReviewFolder(folder).ReadKey();
        Assert.NotEmpty(key.Tiles);
        Assert.InRange(key.Tiles.Count(t => t.Kind != TileKind.Random), 1, key.Tiles.Count(t => t.Kind == TileKind.Random));
        var page = Path.Combine(folder, "readers");
        var files = Directory.GetFiles(page, "*", SearchOption.AllDirectories);
        Assert.All(files.Append(Path.Combine(folder, "key.json")), file =>
        {
            Assert.DoesNotContain(Canary, Path.GetRelativePath(folder, file));
            Assert.DoesNotContain(Canary, File.ReadAllText(file, Encoding.Latin1));
        });

        // Names and dates of pictures are the same whatever a tile's kind and patient.
        var pictures = files.Where(f => f.EndsWith(".jpg", StringComparison.Ordinal)).ToList();
        Assert.Equal(Enumerable.Range(1, key.Tiles.Length).SelectMany(i => new[] { $"{i:0000}-around.jpg", $"{i:0000}.jpg" }),
            pictures.Select(f => Path.GetFileName(f)).Order(StringComparer.Ordinal));
        Assert.Single(pictures.Select(File.GetLastWriteTimeUtc).Distinct());
    }

    /// <summary>Imports a reader's answers, by which the hospital also tests which tissue the results need.</summary>
    private async Task ImportAsync(string hospital)
    {
        await DoAsync("review-tiles", "import", PathOf(hospital), Answer(PathOf(hospital)), LamellaCommand.Unconfined);
        Assert.DoesNotContain(Canary, await File.ReadAllTextAsync(PathOf(hospital, "tissues.json")));
    }

    /// <summary>Answers as the page saves them, of a reader who sees what the model does.</summary>
    private static string Answer(string folder)
    {
        var key = new TileReviewFolder(folder).ReadKey();
        var file = folder + ".json";
        File.WriteAllText(file, JsonSerializer.Serialize(new
        {
            reading = key.Id,
            reader = "Dr Silva",
            answers = key.Tiles.Select(t => t.Kind == TileKind.For ? 0 : 1),
        }));
        return file;
    }

    private static async Task<string> DoAsync(params string[] arguments)
    {
        var (exit, output, errors) = await LamellaCommand.RunAsync(arguments);
        Assert.True(exit == 0, $"{string.Join(' ', arguments)}: {errors}");
        return output;
    }
}
