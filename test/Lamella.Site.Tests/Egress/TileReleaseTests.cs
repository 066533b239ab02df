namespace Lamella.Site.Tests;

/// <summary>What pathologists saw in decisive tiles leaves a site in counts: approved, large enough, and once for a study.</summary>
public sealed class TileReleaseTests : FolderTests
{
    private static readonly SiteId Me = new("north"), Other = new("port");

    private readonly SqliteEventStore store;
    private readonly LedgerBuilder ledger = new("test", Me, Other);
    private readonly SiteHands hands = new();
    private readonly SiteAgent agent;
    private readonly TileReleases releases;
    private readonly TileReviewFolder tiles;
    private readonly string study, model;

    public TileReleaseTests()
    {
        store = new SqliteEventStore(PathOf("copy.db"));
        study = ledger.Propose(SampleStudy.Of("tiles", [Me, Other], rounds: 1) with
        {
            Reporting = new ReportingSpec { MinimumCell = 5, TileCategories = ["tumour", "stroma", "fat"] },
        }, Me, Other);
        model = ledger.CompleteRun(new RunId(study, "fedavg", 1));
        agent = hands.AgentOf(Folder, store);
        hands.Now = DateTimeOffset.FromUnixTimeMilliseconds(ledger.Time);
        agent.Receive(ledger.Entries);
        releases = new TileReleases(new SiteFolder(PathOf("site")), Me);
        tiles = new TileReviewFolder(PathOf("tiles"));
        Draw(patients: 6);
    }

    public override void Dispose()
    {
        store.Dispose();
        base.Dispose();
    }

    [Fact]
    public void Counts_leave_once_and_what_is_asked_again_gets_the_stored_answer()
    {
        Read("Dr Canary", tile => tile % 4 == 0 ? 0 : 1);
        var release = Find();
        Assert.False(release.IsSent);
        Assert.Equal([new("tumour", 6, 0, 0), new("stroma", 0, 6, 12), new("other", 0, 0, 0)],
            release.Counts.Categories.Select(c => c with { DesignEffect = 1 }));
        Assert.True(Send(release.Counts).IsSent);
        var said = Assert.Single(agent.Unsent, s => s.Statement is TilesReviewed);
        Assert.DoesNotContain("Canary", Encoding.UTF8.GetString(said.Body.AsSpan()));

        // The answers change: the study does not get other counts, even if the coordinator lost the first ones.
        Read("Dr Canary", _ => 2);
        Assert.Equal(Text(release.Counts), Text(Find().Counts));
        Assert.True(Send(release.Counts).IsSent);
        Assert.Single(agent.Unsent, s => s.Statement is TilesReviewed);
        while (agent.Unsent is [var first, ..])
            agent.Receive(first.Statement.Number, new StatementReply(StatementReplyKind.Rejected, 0, ErrorCodes.StatementInvalid, "no"));
        Assert.Equal((false, Text(release.Counts)), (Find().IsSent, Text(Find().Counts)));
    }

    [Fact]
    public void Patients_who_were_excluded_since_the_draw_are_not_counted()
    {
        Read("Dr A", _ => 0);
        tiles.Save([new TestedTissue(0, 1, 0, [.. Enumerable.Range(0, 6).Select(p =>
            new PatientChange(true, [0, 1, 2]) { Patient = NameOf(p) })])]);
        Assert.Equal((5, 6), (Find().Counts.Patients, Find().Counts.Categories[0].For));
        Assert.NotNull(Find().Counts.Needs);
        Exclude("3");
        Assert.Equal(5, Find().Counts.Patients);
        Assert.Equal(5, Find().Counts.Categories.Single(c => c.Name == "tumour").For);
        Assert.Equal(5, Assert.Single(Find().Counts.Needs!.Value).Patients);
        Exclude("4");
        Assert.Equal(ErrorCodes.RequestRefused, Assert.Throws<LamellaException>(Find).Code);
    }

    [Fact]
    public void Two_studies_before_and_after_an_exclusion_do_not_tell_a_patients_tissue()
    {
        Draw(patients: 7);
        Read("Dr A", _ => 0);
        Send(Find().Counts);
        var register = new ReleaseRegister(new SiteFolder(PathOf("site")));
        string[] all = [.. Enumerable.Range(0, 7).Select(NameOf)];
        Assert.Equal(all.Order(), register.ListCounted().Order());
        register.RequireUncounted([[NameOf(7), NameOf(8)], []]);
        Assert.ThrowsCode(ErrorCodes.SumsReleased, () => register.RequireUncounted([all[1..], []]));

        // With other kinds of tissue, the same patients would be rounded in another way.
        Assert.ThrowsCode(ErrorCodes.SumsReleased, () => register.RequireUncounted([all, []]));
    }

    [Fact]
    public void From_the_readers_answers_to_the_studys_report()
    {
        Read("Dr Canary", tile => tile % 4 == 0 ? 0 : 1);
        Send(Find().Counts);
        var said = (TilesReviewed)agent.Unsent.Single(s => s.Statement is TilesReviewed).Statement;
        ledger.AppendStatement(Me, (number, seen) => said with { Number = number, Seen = seen });
        DeployedStudy.Write(ledger.Entries, study, PathOf("report"), "again");
        var report = File.ReadAllText(PathOf("report", ReportWriter.FileName));

        // Tumour is in all 6 tiles that raise results, and in none of 12 random ones.
        Assert.Contains("tumour 100 (", report);
        Assert.DoesNotContain("Canary", report);
    }

    [Fact]
    public void Only_counts_that_a_person_has_seen_are_signed()
    {
        Read("Dr A", _ => 0);
        var seen = Find().Counts;
        Read("Dr A", _ => 1);
        Assert.Equal(ErrorCodes.ReviewOutdated, Assert.Throws<LamellaException>(() => Send(seen)).Code);
        Assert.DoesNotContain(agent.Unsent, s => s.Statement is TilesReviewed);
    }

    [Fact]
    public void Without_approval_nothing_leaves_and_nothing_counts_as_released()
    {
        ledger.AppendStatement(Me, (number, seen) => new StudyApproved(Me, number, seen, study, "research", [SiteMetrics.TestMetrics],
            "Dr North", "data steward", null, 1, 1000));
        agent.Receive(ledger.Entries.Skip((int)agent.Head.Index + 1).ToList());
        Assert.ThrowsCode(ErrorCodes.NotApproved, () => releases.RequireSendable(agent, agent.RequireStudy(study)));
        Read("Dr A", _ => 0);
        Assert.Equal(ErrorCodes.NotApproved, Assert.Throws<LamellaException>(() => Send(Find().Counts)).Code);
        Read("Dr A", _ => 1);
        Assert.Equal(18, Find().Counts.Categories.Single(c => c.Name == "stroma").Random + 6);
    }

    [Fact]
    public void Tissue_that_the_study_does_not_name_stays()
    {
        Read("Dr A", _ => 0);
        tiles.Save([new TestedTissue(3, 1, 0, [])]);
        Assert.Equal(ErrorCodes.RequestRefused, Assert.Throws<LamellaException>(Find).Code);
    }

    [Fact]
    public void Tiles_of_few_patients_or_of_another_model_stay()
    {
        Draw(patients: 4);
        Read("Dr A", _ => 0);
        Assert.Equal(ErrorCodes.RequestRefused, Assert.Throws<LamellaException>(Find).Code);
        Draw(patients: 6, LedgerBuilder.CreateBlobName("another"));
        Read("Dr A", _ => 0);
        Assert.Equal(ErrorCodes.RequestRefused, Assert.Throws<LamellaException>(Find).Code);
    }

    private static string Text(TileCounts counts) => JsonSerializer.Serialize(counts);

    private TileRelease Find() => releases.Find(agent, Request());

    private TileRelease Send(TileCounts seen) => releases.Send(agent, Request() with { Seen = seen });

    private TileCountsRequest Request() => new(study, tiles.ReadKey(), tiles.Read().Readers) { Tissues = tiles.Read().Tissues };

    /// <summary>For each patient a tile for the result, one against it, and two at random.</summary>
    private void Draw(int patients, string? of = null) => tiles.Save(new TileKey(study, of ?? model, Me, ["tumour", "stroma", "fat"],
        [.. Enumerable.Range(0, 4 * patients).Select(i => new KeyedTile(i / 4, (TileKind)Math.Min(i % 4, 2)))])
    {
        Patients = [.. Enumerable.Range(0, patients).Select(NameOf)],
    });

    private string NameOf(int patient) =>
        PatientPseudonym.Of(new ReleaseRegister(new SiteFolder(PathOf("site"))).NameKey, $"{patient}");

    private void Exclude(string patient)
    {
        var cohorts = new CohortStore(new SiteFolder(PathOf("site")));
        var cohort = cohorts.Find("all") ?? new SiteCohort
        {
            Name = "all",
            MapText = "",
            MapFile = "",
            Folder = "",
            Salt = "",
            Added = DateTimeOffset.UnixEpoch,
        };
        Directory.CreateDirectory(PathOf("site", "cohorts"));
        var exclusion = new CohortExclusion(patient, "Dr A", "", DateTimeOffset.UnixEpoch);
        cohorts.Save(cohort with { Exclusions = cohort.Exclusions.Add(exclusion) });
    }

    private void Read(string reader, Func<int, int> answer)
    {
        var key = JsonSerializer.Deserialize<JsonElement>(File.ReadAllText(PathOf("tiles", "key.json"))).GetProperty("tiles");
        var reading = tiles.ReadKey().Id;
        File.WriteAllText(PathOf("answers.json"), JsonSerializer.Serialize(new
        {
            reading,
            reader,
            answers = Enumerable.Range(0, key.GetArrayLength()).Select(answer),
        }));
        tiles.Import(PathOf("answers.json"));
    }
}
