namespace Lamella.Evidence;

/// <summary>Counts the patients of each hospital, and leaves out what would describe fewer than the smallest cell.</summary>
internal sealed class HospitalPatientsReader(ReportModel model, ImmutableArray<GroupFindings> groups)
{
    private readonly StudyProtocol protocol = model.Protocol;
    private readonly int minimum = model.Protocol.Reporting.MinimumCell;
    private readonly List<SiteSummary> sites = [.. model.Sites.OrderBy(site => site.Site)];
    private readonly bool hasExactTotals = groups.Any(group => group.IsExact);

    private IEnumerable<string> Outcomes => sites.SelectMany(site => site.Outcomes).Select(outcome => outcome.Label).Distinct();

    public HospitalPatients Read()
    {
        var counts = new HospitalPatients
        {
            Training = protocol.TestsEveryPatient ? null : sites.Sum(site => site.TrainPatients),
            Test = protocol.TestsEveryPatient ? null : sites.Sum(site => site.TestPatients),
            SilentHospitals = sites.Count(site => site.CountPatients(protocol) == 0),
        };
        if (model.Course.Deployment is not null)
        {
            var training = Count("Training patients", CountedPatients.Part, site => site.TrainPatients);
            return counts with { Columns = [training, Count("Test patients", CountedPatients.Part, site => site.TestPatients)] };
        }

        return counts with
        {
            All = sites.Sum(site => site.CountPatients(protocol)),
            Columns = [.. ListExclusions(), .. protocol.TestsEveryPatient ? ListCrossValidated() : ListTrainingAndTest()],
            Notes = [.. ListNotes()],
        };
    }

    private HospitalColumn Count(string head, CountedPatients counted, Func<SiteSummary, int?> count) =>
        new(head, counted, [.. sites.Select(count)]);

    private HospitalColumn CountWithTotal(string head, CountedPatients counted, Func<SiteSummary, int?> count) =>
        Count(head, counted, count) with { Total = sites.Sum(count) };

    /// <summary>Counts who was found and excluded. The number found would reveal a small exclusion.</summary>
    private IEnumerable<HospitalColumn> ListExclusions()
    {
        var reasons = sites.SelectMany(site => site.Excluded).Select(group => group.Reason).Distinct().ToList();
        if (reasons.Count == 0 || reasons.Exists(FollowsFromTotals))
            yield break;

        int? Show(SiteSummary site, int count) => site.WithholdsExclusions(minimum) ? null : count;
        int CountFound(SiteSummary site) => site.CountPatients(protocol) + reasons.Sum(site.CountExcluded);
        yield return Count("Found", CountedPatients.Found, site => Show(site, CountFound(site)));
        foreach (var reason in reasons)
            yield return Count($"Excluded: {reason}", CountedPatients.Excluded, site => Show(site, site.CountExcluded(reason)));
    }

    /// <summary>Gets whether a group's exact total, less the hospitals that show their exclusions, would leave a small count.</summary>
    private bool FollowsFromTotals(string reason)
    {
        var withholding = sites.Where(site => site.WithholdsExclusions(minimum));
        var byRole = withholding.GroupBy(site => protocol.Sites.First(spec => spec.Id == site.Site).Role);
        return hasExactTotals
            && byRole.Any(own => HospitalRule.RevealsParts(own.Sum(site => site.CountExcluded(reason)), own.Count(), minimum));
    }

    private IEnumerable<HospitalColumn> ListCrossValidated()
    {
        if (protocol.Split is not CrossValidation { TestSet: true } split)
        {
            var patients = CountWithTotal("Patients", CountedPatients.Whole, site => site.TestPatients);
            return Outcomes.Select(label => CountOutcome(label, label, isTest: true)).Prepend(patients);
        }

        int CountTestSet(SiteSummary site) => site.TrainPatients > 0 ? site.HeldOutPatients : site.TestPatients;
        return
        [
            CountWithTotal("Patients", CountedPatients.Whole, site => site.CountPatients(protocol)),
            CountWithTotal("of them training", CountedPatients.Part, site => site.TrainPatients),
            CountWithTotal("of them test set", CountedPatients.Whole, site => split.HasTestSetAt(site.Site) ? CountTestSet(site) : 0),
        ];
    }

    private IEnumerable<HospitalColumn> ListTrainingAndTest()
    {
        yield return CountWithTotal("Training patients", CountedPatients.Part, site => site.TrainPatients);
        if (sites.Exists(site => site.ValidationPatients > 0))
            yield return CountWithTotal("of them validation", CountedPatients.Part, site => site.ValidationPatients);
        yield return CountWithTotal("Test patients", CountedPatients.Part, site => site.TestPatients);

        foreach (var label in Outcomes)
        {
            foreach (var isTest in new[] { false, true })
            {
                // A total would reveal a withheld count.
                var column = CountOutcome($"{label} (train / test)", label, isTest);
                yield return minimum > 1 ? column : column with { Total = column.Counts.Sum() };
            }
        }
    }

    private HospitalColumn CountOutcome(string head, string label, bool isTest) => Count(head, CountedPatients.Outcome, site =>
    {
        var patients = site.Outcomes.Where(one => one.Label == label).Sum(one => isTest ? one.Test : one.Train);
        return site.WithholdsOutcomes(minimum, isTest) ? null : patients;
    });

    private IEnumerable<DataNote> ListNotes()
    {
        var hidesExclusions = sites.Exists(site => site.WithholdsExclusions(minimum));
        var notes = sites.SelectMany(site => site.Notes.Select(note => new DataNote(site.Site, FullPaths.RemoveFromNote(note))));

        // A withheld exclusion would follow from the patients that a map selects, or from an exact total less the others' exclusions.
        bool TellsExclusion(DataNote note) => hasExactTotals ? note.HasNumber() : note.CountsSelection();
        return notes.Where(note => !note.CountsFew(minimum) && !(hidesExclusions && TellsExclusion(note)));
    }
}
