using Lamella.Pathology;

namespace Lamella.Site.Tests;

/// <summary>A cohort as 0.1.0 stored it. That release read ids letter by letter, and recorded its withdrawals in that spelling.</summary>
public sealed class EarlyCohortTests : FolderTests
{
    private const string Padded = "003\u00a0", Composed = "\u00e94", Decomposed = "e\u03014";

    private readonly SiteFolder folder;
    private readonly TestCohorts cohorts;

    public EarlyCohortTests()
    {
        folder = new SiteFolder(PathOf("site"));
        cohorts = new TestCohorts(folder);
        File.WriteAllText(PathOf("table.csv"), $"""
            id;y;part;centre
            001;1;train;North
            002;0;train;North
            {Padded};1;train;North
            {Composed};0;train;North
            {Decomposed};0;train;North
            005;1;train;north
            006;0;test;North
            007;1;test;North
            008;1;test;North
            """);
        File.WriteAllText(PathOf("values.csv"), "id;x\n1;1\n2;2\n3;3\n5;5\n6;6\n7;7\n8;8\n");
        File.WriteAllText(PathOf("map.yaml"), """
            tables: [{file: table.csv, patient: id}, {file: values.csv, patient: id}]
            where: {centre: [North]}
            codes: {y: {"1": "yes", "0": "no"}}
            split: {column: part, train: train, test: test}
            """);
    }

    [Theory]
    [InlineData("")]
    [InlineData("\"judgesCells\": false,")]
    public void Withdrawn_patients_stay_out_however_their_ids_are_read(string mark)
    {
        // 005 was outside the filter, and 007 had no values, as long as letter case and leading zeros counted.
        Store(mark, Padded, Composed, "005", "007");

        Assert.Equal(["001", "002", "006", "008"], ReadPatients(cohorts.Require("all")));
        Assert.Equal(["001", "002", "006", "008"], ReadPatients(Add("all")));
        Assert.Equal(["001", "002", "006", "008"], ReadPatients(Add("other")));
    }

    [Fact]
    public void Its_studies_keep_their_approval_and_further_patients_can_withdraw()
    {
        Store(mark: "", Padded);
        var study = new string('1', 64);
        new StudyCohorts(folder).Bind(study, "all", cohorts.Fingerprint(cohorts.Require("all")));

        cohorts.Exclude("all", new CohortExclusion("002", "Dr North", "consent withdrawn", DateTimeOffset.UnixEpoch));

        Assert.Equal(["001", "005", "006", "007", "008", Decomposed], ReadPatients(cohorts.Of(study)));
    }

    [Fact]
    public void A_stored_job_with_its_way_of_reading_opens()
    {
        var table = JsonSerializer.Deserialize<TableMap>("""{"file": "a.csv", "patient": "id", "isLiteral": true}""", JobFolder.Json);

        Assert.Equal(new TableMap("a.csv", "id"), table);
    }

    private static IEnumerable<string> ReadPatients(SiteCohort cohort) =>
        NewCohortReader.Read(EgressStudy.Protocol, site: default, cohort.ToMap()).Test.Select(patient => patient.Id);

    private SiteCohort Add(string name) => cohorts.Add(name, PathOf("map.yaml"), Folder, null, null, DateTimeOffset.UnixEpoch);

    private void Store(string mark, params string[] withdrawn)
    {
        var exclusions = withdrawn.Select(patient => new { patient, by = "Dr North", reason = "", at = DateTimeOffset.UnixEpoch });
        Directory.CreateDirectory(folder.Cohorts);
        File.WriteAllText(Path.Combine(folder.Cohorts, "all.json"), $$"""
            {
              {{mark}}
              "name": "all",
              "mapText": {{JsonSerializer.Serialize(File.ReadAllText(PathOf("map.yaml")))}},
              "mapFile": {{JsonSerializer.Serialize(PathOf("map.yaml"))}},
              "folder": {{JsonSerializer.Serialize(Folder)}},
              "salt": "{{new string('a', 64)}}",
              "added": "2026-03-01T08:00:00+00:00",
              "exclusions": {{JsonSerializer.Serialize(exclusions)}}
            }
            """);
    }
}
