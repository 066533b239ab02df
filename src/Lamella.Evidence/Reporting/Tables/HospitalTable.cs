namespace Lamella.Evidence;

/// <summary>Shows the patients of each hospital of a simulated study: found, excluded, and by outcome.</summary>
internal sealed class HospitalTable(ReportView view)
{
    private readonly StudyProtocol protocol = view.Protocol;
    private readonly int minimum = view.Protocol.Reporting.MinimumCell;
    private readonly List<SiteSummary> sites = [.. view.Model.Sites.OrderBy(site => site.Site)];

    private IEnumerable<string> Outcomes => sites.SelectMany(site => site.Outcomes).Select(outcome => outcome.Label).Distinct();

    public static bool HasOneSplit(StudyProtocol protocol) =>
        protocol.Split is CrossValidation || protocol.Split.IsSameForAllSeeds || protocol.Seeds.Length == 1;

    public static string DescribeRole(StudyProtocol protocol, SiteId site) =>
        protocol.Sites.Any(spec => spec.Id == site && spec.Role == SiteRole.External) ? "tests only" : "trains";

    public XElement Build()
    {
        List<Column> columns = [new("Role", site => DescribeRole(protocol, site.Site)), .. ListExclusions()];
        columns.AddRange(view.Setting.TestsEveryPatient(protocol) ? ListCrossValidated() : ListTrainingAndTest());

        var rows = new List<object?[]>();
        foreach (var site in sites)
            rows.Add([view.SiteName(site.Site.Value), .. columns.Select(column => column.GetCell(site))]);
        if (sites.Count > 1)
            rows.Add(["Total", .. columns.Select(column => column.Total)]);
        return Table(GetCaption(), ["Hospital", .. columns.Select(column => column.Head)], rows);
    }

    /// <summary>Gets whether a hospital has so few patients in the test set that no hospital's part of it is public.</summary>
    public static bool HidesTestSets(ReportModel report) => report.Withheld is not null
        && report.Sites.Any(site => ShownCount.IsSmall(site.HeldOutPatients, report.Protocol.Reporting.MinimumCell));

    public static object Show(int count, bool isWithheld) => isWithheld ? El("span", Class("withheld"), "withheld") : $"{count:#,0}";

    private static int Count(SiteSummary site, string label, bool isTest) =>
        site.Outcomes.Where(outcome => outcome.Label == label).Sum(outcome => isTest ? outcome.Test : outcome.Train);

    private string GetCaption()
    {
        var caption = "Hospitals and their patients.";
        if (protocol.Split is CrossValidation { TestSet: not true })
            caption += " In a cross-validation every patient of a training hospital trains and is tested.";
        if (!HasOneSplit(protocol))
            caption += $" Splits differ by seed; counts are those of seed {protocol.Seeds[0]}.";
        if (minimum > 1)
            caption += $" Withheld: a group has fewer than {minimum} patients, or would give such a group away.";
        return caption;
    }

    /// <summary>Shows who was found and excluded. The number found would reveal a small exclusion.</summary>
    private IEnumerable<Column> ListExclusions()
    {
        var reasons = sites.SelectMany(site => site.Excluded).Select(group => group.Reason).Distinct().ToList();
        var withholding = sites.FindAll(site => site.WithholdsExclusions(minimum));
        if (reasons.Count == 0 || reasons.Exists(reason => FollowsFromTotals(withholding, site => site.CountExcluded(reason))))
            yield break;

        int CountFound(SiteSummary site) => site.CountPatients(protocol) + reasons.Sum(site.CountExcluded);

        yield return new("Found", site => Show(CountFound(site), site.WithholdsExclusions(minimum) || HidesWhole(site)));
        foreach (var reason in reasons)
            yield return new($"Excluded: {reason}", site => Show(site.CountExcluded(reason), site.WithholdsExclusions(minimum)));
    }

    private IEnumerable<Column> ListCrossValidated()
    {
        if (protocol.Split is CrossValidation { TestSet: true } split)
        {
            int CountTestSet(SiteSummary site) => site.TrainPatients > 0 ? site.HeldOutPatients : site.TestPatients;
            yield return CreateWhole("Patients", site => site.CountPatients(protocol));
            yield return CreateCount("of them training", site => site.TrainPatients);
            yield return CreateWhole("of them test set", site => split.HasTestSetAt(site.Site) ? CountTestSet(site) : 0);
            yield break;
        }

        yield return CreateWhole("Patients", site => site.TestPatients);
        foreach (var label in Outcomes)
            yield return new(label, site => ShowOutcome(site, label, isTest: true));
    }

    private IEnumerable<Column> ListTrainingAndTest()
    {
        yield return CreateCount("Training patients", site => site.TrainPatients);
        if (sites.Exists(site => site.ValidationPatients > 0))
            yield return CreateCount("of them validation", site => site.ValidationPatients);
        yield return CreateCount("Test patients", site => site.TestPatients);
        foreach (var label in Outcomes)
        {
            // A total would reveal a withheld count.
            var training = sites.Sum(site => Count(site, label, isTest: false));
            var test = sites.Sum(site => Count(site, label, isTest: true));
            var total = minimum > 1 ? "" : $"{training:#,0} / {test:#,0}";
            yield return new($"{label} (train / test)",
                site => El("td", ShowOutcome(site, label, isTest: false), " / ", ShowOutcome(site, label, isTest: true)), total);
        }
    }

    /// <summary>Gets whether a group's exact total, less the hospitals that show their counts, would leave a small count.</summary>
    private bool FollowsFromTotals(List<SiteSummary> withholding, Func<SiteSummary, int> count)
    {
        var byRole = withholding.GroupBy(site => DescribeRole(protocol, site.Site));
        var isRevealed = byRole.Any(own => HospitalRule.RevealsParts(own.Sum(count), own.Count(), minimum));
        return isRevealed && view.Findings.Groups.Any(group => group.IsExact);
    }

    private Column CreateCount(string head, Func<SiteSummary, int> count) =>
        new(head, site => Show(count(site), view.Model.HidesSize(site.Site)), Total: $"{sites.Sum(count):#,0}");

    /// <summary>Creates a column that counts held-out patients too.</summary>
    private Column CreateWhole(string head, Func<SiteSummary, int> count)
    {
        var total = view.Model.Withheld?.UncountedPatients > 0 ? "withheld" : $"{sites.Sum(count):#,0}";
        return new Column(head, site => Show(count(site), HidesWhole(site)), total);
    }

    private bool HidesWhole(SiteSummary site) => view.Model.HidesSize(site.Site) || (site.TrainPatients > 0 && HidesTestSets(view.Model));

    private object ShowOutcome(SiteSummary site, string label, bool isTest) =>
        Show(Count(site, label, isTest), site.WithholdsOutcomes(minimum, isTest));

    private sealed record Column(string Head, Func<SiteSummary, object> GetCell, string Total = "");
}
