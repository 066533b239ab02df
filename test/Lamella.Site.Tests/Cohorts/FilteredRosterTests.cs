using Lamella.Pathology;
using Lamella.Protocols;

namespace Lamella.Site.Tests;

/// <summary>The roster of a study whose map selects slides by a filter.</summary>
public sealed class FilteredRosterTests : FolderTests
{
    private const string Protocol = """
        study: cores
        title: Cores
        seeds: [1]
        sites: [{id: north}]
        dictionary: [{name: response, type: code, codes: ["no", "yes"], knownAt: later}]
        task: {kind: binary, outcome: response, positive: "yes"}
        inputs: {bags: {dimension: 4}}
        split: {kind: seeded, testShare: 0.25}
        model: {head: meanpool}
        training: {rounds: 1, roundSteps: 1, batch: 2, optimiser: {kind: sgd, learningRate: 0.1}}
        strategies: [{kind: fedavg}]
        """;

    [Theory]
    [InlineData("core", 8)]
    [InlineData("core, excision", 0)]
    public async Task It_counts_the_slides_that_are_left_out_and_loses_a_patient_who_withdraws(string wanted, int lost)
    {
        var rows = Enumerable.Range(0, 16).Select(i => $"p{i / 2},s{i},{(i % 2 == 0 ? "core" : "excision")},{(i < 8 ? "no" : "yes")}");
        await File.WriteAllLinesAsync(PathOf("t.csv"), rows.Prepend("id,slide,taken,response"));
        var contract = new FeatureContract { EncoderSha256 = "e", MicronsPerPixel = 1, TileSize = 224, Preprocessing = "p", Dimension = 4 };
        foreach (var i in Enumerable.Range(0, 16))
            BagFile.Write(PathOf($"s{i}.h5"), new FeatureBag($"s{i}", 2, new float[] { i, 1, 2, 3, 4, 5, 6, i }, contract));
        await File.WriteAllTextAsync(PathOf("map.yaml"), $$"""
            tables: [{file: t.csv, patient: id}]
            slides: {file: t.csv, slide: slide, patient: id}
            where: {taken: [{{wanted}}]}
            bags: .
            """);
        var study = SampleStudy.StateOf(ProtocolReader.ParseOrThrow(Protocol, "study.yaml"));
        var folder = new SiteFolder(Directory.CreateDirectory(PathOf("site")).FullName);
        var cohorts = new TestCohorts(folder);
        var cohort = cohorts.Add("all", PathOf("map.yaml"), Folder, null, null, DateTimeOffset.UnixEpoch);
        var fingerprint = cohorts.Fingerprint(cohort);
        JsonFile.Replace(Path.Combine(folder.Studies, study.Study + ".json"), new { cohort = "all", fingerprint });
        Task<StoredRoster?> BeginAsync() => cohorts.Service.RequireRosterAsync(study, new SiteId("north"), cohort, fingerprint, default);

        Assert.Equal(lost, (await BeginAsync())!.Roster.CountLeftOut());

        // A patient who took part can withdraw after the hospital has deleted the rows.
        cohorts.AddOrigin(new RunId(study.Study, "FedAvg", 1), "update", study.Protocol, new SiteId("north"), cohort);
        await File.WriteAllLinesAsync(PathOf("t.csv"), rows.Skip(2).Prepend("id,slide,taken,response"));
        cohorts.Exclude("all", new CohortExclusion("p0", "Steward", "withdrawn", DateTimeOffset.UnixEpoch));
        Assert.Equal(14, new StudyRosters(folder).Find(study.Study)!.Roster.Slides.Length);
    }
}
