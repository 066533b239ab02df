using System.Xml.Linq;
using Lamella.Storage;

namespace Lamella.Evidence.Tests;

/// <summary>A data steward can decide from the dossier's first page.</summary>
public sealed class StudyBriefTests(ITestOutputHelper output)
{
    private const string Members = "What members can learn", Holders = "What holders of the model can learn";

    private static readonly SiteId North = new("north"), Tester = new("tester");
    private static readonly string Hash = new('a', 64);

    private static readonly MembershipRisk Revealing = new(90, 98, 79) { WorstOutcomes = new(100, 50), ModelOutcomes = new(96, 52) };

    private static readonly HospitalTrial?[] Trials =
    [
        null,
        new(90, null, Revealing),
        new(90, new UpdateLeak(7, 90), Revealing),
        new(90, null, Revealing with { WorstOutcomes = new(70, 68) }),
        new(90, null, new MembershipRisk(90, 12, null) { HasUntriedModel = true }),
        new(3, null, new MembershipRisk(3, null, null) { Outcomes = new(60, 50) }),
    ];

    public static TheoryData<string> Ways => [.. TrainingWays.Settings.Keys];

    [Theory]
    [MemberData(nameof(Ways))]
    public void It_has_at_most_400_words_with_its_header_however_long_the_history_is(string way)
    {
        var subjects = from protocol in ListVariants(TrainingWays.Of(way))
                       from site in protocol.Sites.DistinctBy(site => site.Role)
                       from trial in Trials
                       select AtBusyHospital(protocol, site.Id, trial);
        var longest = subjects.MaxBy(subject => CountWords(StudyBrief.Of(subject)))!;

        var most = CountWords(DossierWriter.BuildPage(longest));

        output.WriteLine($"{way}: {most} words");
        Assert.InRange(most, 150, 400);
    }

    [Fact]
    public void A_study_on_slides_opens_with_its_measured_risk_and_says_who_may_have_the_model()
    {
        var brief = Write(TrainingWays.Of("drafted"), Revealing);

        Assert.Equal("Grave risk", brief.Risk.Name);
        Assert.Contains("right for 100 % of the training patients, and for 50 % of others", brief.Risk.Words);
        Assert.Matches("is not anonymous.*only to members.*recognised 79 %.*read 96 %", Read(brief, Holders));
        Assert.Matches("98 % in a trial.*can still calculate those patients' outcomes", Read(brief, Members));
        Assert.DoesNotContain("earlier study", Read(brief, Members));
    }

    [Fact]
    public void A_retraining_tells_what_a_subtraction_reveals() => Assert.Matches(
        "subtract the earlier study's totals.*few new patients.*public report withholds",
        Read(Write(Retrain(TrainingWays.Of("drafted")), Revealing), Members));

    [Fact]
    public void Without_a_smallest_cell_it_promises_no_withholding() =>
        Assert.DoesNotContain("withhold", Read(Write(Retrain(TrainingWays.Of("steps", "reporting.minimumCell=1")), Revealing), Members));

    [Fact]
    public void A_model_that_was_not_tried_gets_no_figure_of_another()
    {
        var brief = Write(TrainingWays.Of("drafted"), new MembershipRisk(90, 12, null) { HasUntriedModel = true });

        Assert.All([brief.Risk.Words, Read(brief, Holders)], words => Assert.Contains("not tried", words));
        Assert.DoesNotContain("12 %", brief.Risk.Words + Read(brief, Members));
    }

    [Fact]
    public void A_small_hospital_reads_why_its_model_has_no_figure() => Assert.Matches(
        "Below 50 training patients.*Assume that the model reveals",
        Read(Write(TrainingWays.Of("drafted"), new MembershipRisk(30, null, null)), Holders));

    [Fact]
    public void With_two_hospitals_that_train_and_one_that_tests_each_reads_its_own_risk()
    {
        var protocol = TrainingWays.Of("drafted-two", "sites=[{id: north}, {id: south}, {id: tester, role: external}]");

        var training = Write(protocol, risk: null);
        var testing = new StudyBrief(protocol, Tester, new HospitalSituation()).Write();

        Assert.Contains("read their outcomes", training.Risk.Words);
        Assert.Contains("The other training hospital, south, sees this hospital's updates", Read(training, Members));
        Assert.Contains("outcome from the test results", testing.Risk.Words);
        Assert.StartsWith("All members can read this hospital's sums", Read(testing, Members));
    }

    [Fact]
    public void A_private_study_opens_with_its_bound_and_says_on_whom_it_relies()
    {
        var brief = Write(TrainingWays.Of("drafted-private"), risk: null);

        Assert.Contains("at most 44 %", brief.Risk.Words);
        Assert.Contains("honest hospitals", Read(brief, Members));
        Assert.Contains("also covers the model", Read(brief, Holders));
    }

    private static DossierBrief Write(StudyProtocol protocol, MembershipRisk? risk) =>
        new StudyBrief(protocol, North, new HospitalSituation()) { Trial = new HospitalTrial(90, null, risk) }.Write();

    private static string Read(DossierBrief brief, string heading) => brief.Lines.Single(line => line.Name == heading).Words;

    private static StudyProtocol Retrain(StudyProtocol protocol) => protocol with
    {
        Updates = Readable.Hash(Hash),
        Analyses = protocol.Analyses is { } analyses ? analyses with { EarlierModel = Hash } : null,
    };

    private static IEnumerable<StudyProtocol> ListVariants(StudyProtocol protocol)
    {
        var withTester = protocol with { Sites = protocol.Sites.Add(new(Tester, SiteRole.External)) };
        yield return withTester;
        yield return Retrain(withTester);
        yield return Retrain(protocol with { Sites = [.. protocol.Sites.Take(2)], Quorum = new() });
        if (protocol is not { NeedsSums: false, Models: null, Privacy: null })
            yield break;
        yield return protocol with
        {
            Start = new StartSpec(Hash),
            Strategies = [protocol.Strategies[0]],
            Training = protocol.Training with { Rounds = 0, EarlyStopping = null },
            Sites = [.. protocol.Sites.Select(site => site with { Role = SiteRole.External })],
        };
    }

    private static DossierSubject AtBusyHospital(StudyProtocol protocol, SiteId site, HospitalTrial? trial)
    {
        ImmutableArray<string> earlier = [.. Enumerable.Range(1, 40).Select(number => $"study-{number}")];

        // The site words its advice on differential privacy. StewardRiskTests holds it to this length.
        var advice = string.Join(' ', Enumerable.Repeat("word", 40));
        var situation = new HospitalSituation
        {
            Attempts = 3,
            StudiesWithoutNoise = earlier,
            Neighbours = [.. earlier.Select(name => new NeighbouringStudy(name, [], HasTrained: false))],

            // A retraining keeps the protection of its study.
            Alternative = protocol.Updates is null ? advice : null,
        };
        var hospital = DossierExample.AtNorth.Hospital! with
        {
            Site = site,
            Trial = trial,
            Situation = situation,
            PatientsInAll = "90 patients, not counting 2 who withdrew consent",
        };
        return DossierExample.AtNorth with { Protocol = protocol, Hospital = hospital };
    }

    private static int CountWords(DossierBrief brief) => brief.Lines.Append(brief.Risk).Sum(line => line.Words.Split(' ').Length);

    private static int CountWords(XElement page)
    {
        XElement[] firstPage = [page.Descendants("header").Single(), page.Descendants("section").First()];
        return firstPage.DescendantNodes().OfType<XText>().Sum(text => text.Value.Split(' ').Length);
    }
}
