namespace Lamella.Site.Tests;

/// <summary>
/// A site with a policy whose limits a study of two rounds and one seed just meets, a cohort, and a ledger that a test tells.
/// </summary>
internal sealed class PolicedSite : IDisposable
{
    private static readonly DateTimeOffset Now = DateTimeOffset.FromUnixTimeMilliseconds(1_790_000_000_000);

    private readonly TemporaryFolder home = new();
    private readonly SqliteEventStore store;

    /// <param name="persons">How many people must approve.</param>
    /// <param name="patients">Patients of the table; two of them are there to test with.</param>
    public PolicedSite(int persons = 1, int patients = 8)
    {
        Folder = new SiteFolder(home.File("site"));
        File.WriteAllText(Folder.Policy, $$"""
            coordinators: ["hub.example:7443"]
            studies: [egress]
            purposes: [research]
            approval: {names: [Dr North, Dr Ost], accounts: [steward, officer], persons: {{persons}}}
            metrics: [training-loss, test-metrics, analyses, exact-totals]
            smallestCell: 5
            privacy: {agreement: Made-up agreement}
            updates:
              minimumPatients: 6
              maximumParameters: {{UpdateLayout.Parameters(Protocol)}}
              roundBytes: 100000
              studyBytes: {{RunLength.BytesOfSite(Protocol)}}
            """);
        File.WriteAllText(Table, string.Join('\n', Enumerable.Range(1, patients)
            .Select(i => $"{i:000};{i};{(i % 2 == 0 ? "no" : "yes")};{(i > patients - 2 ? "test" : "train")}").Prepend("id;x;y;part")));
        File.WriteAllText(home.File("map.yaml"),
            "tables:\n  - {file: table.csv, patient: id}\nsplit: {column: part, train: train, test: test}\n");
        var cohorts = new TestCohorts(Folder);
        cohorts.Add("all", home.File("map.yaml"), home.FullName, null, null, Now);
        var policies = new SitePolicies(Folder.Policy, "hub.example:7443", Hands);
        Approvals = new StudyApprovals(Folder, EgressStudy.Me, policies, cohorts.Service, Hands);
        store = new SqliteEventStore(Folder.Ledger);
        Agent = Hands.AgentOf(home.FullName, store, policies);
    }

    public static StudyProtocol Protocol { get; } = EgressStudy.Protocol with
    {
        Reporting = EgressStudy.Protocol.Reporting with { MinimumCell = 5 },
    };

    public SiteFolder Folder { get; }

    /// <summary>The hospital's table.</summary>
    public string Table => home.File("table.csv");

    public StudyApprovals Approvals { get; }

    public SiteHands Hands { get; } = new() { Now = Now };

    public SiteAgent Agent { get; }

    public LedgerBuilder Ledger { get; } = new("test", EgressStudy.Me, EgressStudy.Other);

    public static StudyAnswer Approval(StudyProtocol protocol) => new()
    {
        Study = ProtocolEncoding.Hash(protocol),
        Kind = StudyAnswerKind.Approve,
        By = "Dr North",
        Role = "data steward",
        Metrics = [SiteMetrics.Analyses, SiteMetrics.ExactTotals, SiteMetrics.TestMetrics, SiteMetrics.TrainingLoss],
        Cohort = "all",
    };

    /// <summary>What an approval of a study rests on now.</summary>
    public StudyReview Review(string study, string cohort = "all") =>
        Approvals.ReviewAsync(Approvals.Find(Agent, study), cohort, CancellationToken.None).GetAwaiter().GetResult();

    /// <summary>Answers a study as a person who has read its review.</summary>
    public bool Answer(StudyAnswer answer, string account)
    {
        var review = answer.Kind == StudyAnswerKind.Approve ? Review(answer.Study, answer.Cohort) : null;
        return Approvals.Submit(Agent, answer with { Dossier = review?.Hash ?? "" }, review, account);
    }

    /// <summary>The site hears what the ledger has been told since.</summary>
    public void Hear() => Agent.Receive(Ledger.Entries.Skip((int)Agent.Head.Index + 1).ToList());

    public void Dispose()
    {
        store.Dispose();
        home.Dispose();
    }
}
