namespace Lamella.Site.Tests;

/// <summary>A purge deletes what Lamella wrote into a study's tissue pages, wherever they are, and nothing else.</summary>
public sealed class TissuePageTests : FolderTests
{
    private static readonly string Study = EgressStudy.Run.ProtocolSha256, Another = LedgerBuilder.CreateBlobName("another study");

    private static readonly string[] CaseBook =
    [
        "cases.js", "index.html", "viewer.js", "predictions.csv", "case-0.js", "case-1.js.part", "slides/A7-2/9/0_0.jpg",
        "tiles/A7-448-224/0-448.jpg", "qupath/A7.pgw", "qupath/A7.png", "qupath/A7.geojson", "qupath/show-map.groovy",
        "figures/heatmap-01.svg", "figures/heatmap-01.pdf", "figures/decisive-tiles.pdf.part", "figure-patients.csv",
    ];

    private static readonly string[] Review =
    [
        "readers/review.html", "readers/tiles.js", "readers/tiles/0001.jpg", "readers/tiles/0001-around.jpg", "features.json",
        "tissues.json", "answers.json", "source.json",
    ];

    private readonly SiteFolder site;

    public TissuePageTests() => site = new SiteFolder(PathOf("site"));

    [Fact]
    public void Pages_go_and_the_files_of_people_stay()
    {
        WriteCases("cases", Study);
        WriteReview("tiles", Study);
        string[] notes = ["figures/figure-2.pdf", "notes.txt", "qupath/my-regions.geojson", "slides/talk.pptx"];
        string[] answers = ["readers/tiles-Dr-Silva.json", "tiles-Dr-Costa.json"];
        Put("cases", notes);
        Put("tiles", answers);

        var proof = Purge();

        Assert.True(proof.IsComplete);
        Assert.Equal(notes, FilesIn("cases"));
        Assert.Equal(answers, FilesIn("tiles"));
        Assert.False(Directory.Exists(PathOf("cases", "slides", "A7-2")));
        Assert.Equal([(PathOf("cases"), CaseBook.Length + 1), (PathOf("tiles"), Review.Length + 1)],
            proof.Pages.Select(page => (page.Folder, page.Files)));
        Assert.Contains(proof.Words, line => line.StartsWith($"Deleted the tissue page in {PathOf("tiles")}", StringComparison.Ordinal));
        Assert.Equal(proof.Pages, new PurgeRecords(site).Find(Study)!.Pages);
        Assert.Equal(proof.Pages, Purge().Pages);
    }

    [Fact]
    public void Folders_that_now_have_another_study_or_a_users_files_of_the_same_names_stay()
    {
        WriteCases("cases", Another);
        WriteReview("tiles", Another);
        Record("site-map", TissuePageKind.Cases);
        Put("site-map", "index.html", "predictions.csv");
        Record("survey", TissuePageKind.TileReview);
        Put("survey", "answers.json", "features.json");
        string[] folders = ["cases", "tiles", "site-map", "survey"];
        var before = folders.SelectMany(FilesIn).ToList();

        var proof = Purge();

        Assert.Equal(before, folders.SelectMany(FilesIn));
        Assert.Equal([0, 0, 0, 0], proof.Pages.Select(page => page.Files));
    }

    [Fact]
    public void Predictions_without_a_page_go_alone()
    {
        Record("cases", TissuePageKind.Cases);
        Put("cases", "index.html", "predictions.csv");
        new CaseBookFiles(PathOf("cases")).MarkFor([Another, Study]);

        Purge();

        Assert.Equal(["index.html"], FilesIn("cases"));
    }

    [Fact]
    public void The_pictures_of_an_interrupted_draw_go()
    {
        Record("tiles", TissuePageKind.TileReview);
        Put("tiles", "readers/tiles/0001.jpg", "readers/tiles/0002.jpg.part");

        Assert.Equal(2, Assert.Single(Purge().Pages).Files);
        Assert.Empty(Directory.GetFileSystemEntries(PathOf("tiles")));
    }

    [Fact]
    public void Links_in_a_page_are_not_followed()
    {
        WriteCases("cases", Study);
        Put("elsewhere", "3/0_0.jpg");
        Directory.CreateSymbolicLink(PathOf("cases", "slides", "linked"), PathOf("elsewhere"));

        Purge();

        Assert.Equal(["3/0_0.jpg"], FilesIn("elsewhere"));
    }

    [Fact]
    public void A_page_that_cannot_be_deleted_leaves_the_proof_incomplete_until_a_repeated_purge_deletes_it()
    {
        WriteReview("tiles", Study);
        var key = File.ReadAllText(PathOf("tiles", "key.json"));
        File.WriteAllText(PathOf("tiles", "key.json"), key[..20]);

        var proof = Purge();
        Assert.False(proof.IsComplete);
        Assert.Equal([PathOf("tiles")], proof.Found);
        Assert.Empty(Directory.GetFiles(site.Studies));

        File.WriteAllText(PathOf("tiles", "key.json"), key);
        Assert.True(Purge().IsComplete);
        Assert.Empty(FilesIn("tiles"));
    }

    [Fact]
    public void A_page_that_the_service_does_not_see_is_named_and_the_caller_deletes_it()
    {
        WriteCases("cases", Study);
        Directory.Move(PathOf("cases"), PathOf("hidden"));
        var proof = Purge();
        Assert.Contains(proof.Words, line => line.Contains($"sees no files of the study in {PathOf("cases")}"));
        Assert.Empty(proof.DeleteRemainingPages());

        Directory.Move(PathOf("hidden"), PathOf("cases"));

        Assert.Equal(PathOf("cases"), Assert.Single(proof.DeleteRemainingPages()).Folder);
        Assert.Empty(FilesIn("cases"));
    }

    [Fact]
    public void A_proof_without_pages_opens_and_is_completed()
    {
        Directory.CreateDirectory(site.Purges);
        File.WriteAllText(new PurgeRecords(site).FileOf(Study), $$"""
            {"schema": 1, "study": "{{Study}}", "name": "egress", "by": "steward", "asked": "2026-03-01T08:00:00+00:00", "done": null,
             "deleted": [{"kind": "updates to be sent", "files": 1, "bytes": 6}], "searchedFor": 0, "searchedFiles": 0, "searchedBytes": 0,
             "kept": [], "found": [], "words": []}
            """);

        var proof = Purge();

        Assert.Equal((true, "steward", 1), (proof.IsComplete, proof.By, proof.Schema));
        Assert.Empty(proof.Pages);
    }

    private PurgeProof Purge()
    {
        var purge = new StudyDataDeletion(site, new WorkerIncidentLog(site.WorkerLog), new ManualTime(DateTimeOffset.UnixEpoch));
        var state = new StudyState(Study, EgressStudy.Protocol, new StudyProposed(Study, "", "research", [], "Dr Study"));
        return purge.Complete(purge.Begin(state, null, "Dr North"), new HashSet<string> { Study });
    }

    private void WriteCases(string folder, string study)
    {
        Record(folder, TissuePageKind.Cases);
        Put(folder, CaseBook);
        new CaseBookFiles(PathOf(folder)).MarkFor([study]);
    }

    private void WriteReview(string folder, string study)
    {
        Record(folder, TissuePageKind.TileReview);
        Put(folder, Review);
        new TileReviewFolder(PathOf(folder)).Save(new TileKey(study, Another, EgressStudy.Me, ["tumour"], []));
    }

    private void Record(string folder, TissuePageKind kind) => new PageRecords(site).Add(Study, new TissuePage(PathOf(folder), kind));

    private void Put(string folder, params string[] names)
    {
        foreach (var name in names)
            DurableFile.ReplaceText(PathOf(folder, name), "content");
    }

    private IEnumerable<string> FilesIn(string folder) => Directory.EnumerateFiles(PathOf(folder), "*", SearchOption.AllDirectories)
        .Select(file => Path.GetRelativePath(PathOf(folder), file).Replace('\\', '/')).Order(StringComparer.Ordinal);
}
