using System.Xml.Linq;

namespace Lamella.Evidence.Tests;

/// <summary>A study for which dossiers are written, and what was written read back.</summary>
internal sealed class DossierExample : IDisposable
{
    private readonly TemporaryFolder folder = new();

    public static StudyProtocol Protocol { get; } = SampleStudy.Of("relapse", [], rounds: 3) with
    {
        Title = "Relapse from biopsies",
        Question = "Does a federated model predict relapse?",
        Seeds = [1, 2],
        Sites = [new(new SiteId("north"), SiteRole.Train, "Hospital <North>"), new(new SiteId("port"), SiteRole.Train),
            new(new SiteId("river"), SiteRole.External)],
        Dictionary =
        [
            new Variable
            {
                Name = "age",
                Meaning = "age at diagnosis",
                Type = VariableType.Number,
                Unit = "years",
                KnownAt = KnownAt.Diagnosis
            },
            new Variable { Name = "relapse", Type = VariableType.Code, Codes = ["no", "yes"], KnownAt = KnownAt.Later },
        ],
        Task = new BinaryTask("relapse", "yes"),
        Inputs = new InputSpec { Clinical = ["age"] },
        Strategies = [new FedAvgSpec { Name = "fedavg" }, new ScaffoldSpec { Name = "scaffold" }],
        Reporting = new ReportingSpec { MinimumCell = 5 },
    };

    public static SitePolicy Policy { get; } = new()
    {
        Coordinators = ["hub.example:7443"],
        Studies = ["relapse"],
        Purposes = ["*"],
        Approvers = ["Dr North"],
        Accounts = ["steward"],
        Metrics = [SiteMetrics.TestMetrics],
        WorkFrom = new TimeOnly(18, 0),
        WorkUntil = new TimeOnly(6, 0),
    };

    public static DossierSubject Draft { get; } = new()
    {
        Protocol = Protocol,
        Metrics = SiteMetrics.AskedBy(Protocol),
        Status = "A draft",
        WrittenAt = new DateTimeOffset(2026, 3, 1, 8, 0, 0, TimeSpan.Zero),
    };

    public static DossierSubject AtNorth { get; } = Draft with
    {
        Purpose = "To find relapse early",
        ProposedBy = "Dr Study",
        Hospital = new DossierHospital(new SiteId("north"), "hub.example:7443", Policy, "biopsies", "30 patients", null,
            new string('a', 64), null, null, "The worker is confined.", true),
    };

    /// <summary>Writes one and reads both its files.</summary>
    public (JsonElement Document, XDocument Page, string Text) Write(DossierSubject subject)
    {
        var (page, document) = DossierWriter.Write(subject, folder.File("out"));
        var text = File.ReadAllText(page);
        return (JsonElement.Parse(File.ReadAllText(document)),
            XDocument.Parse(text[(text.IndexOf('\n') + 1)..]), text);
    }

    public void Dispose() => folder.Dispose();
}
