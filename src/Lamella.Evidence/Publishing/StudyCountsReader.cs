namespace Lamella.Evidence;

/// <summary>Reads the <see cref="StudyCounts"/> from the results of all models of a study.</summary>
internal sealed class StudyCountsReader(IReadOnlyList<ReportModel> models)
{
    private readonly ReportModel first = models[0];
    private readonly StudyProtocol protocol = models[0].Protocol;
    private readonly int smallestCell = models[0].Protocol.Reporting.MinimumCell;

    private bool IsSimulated => first.Course.Deployment is null;

    public StudyCounts Read()
    {
        var counts = new StudyCounts(smallestCell, FiguresShowOutcomes: protocol.Task is BinaryTask or MulticlassTask, Groups: []);
        var signsOnlyNoise = !IsSimulated && protocol.IsPrivate;
        if (smallestCell <= 1 || signsOnlyNoise)
            return counts;

        var groups = protocol.Plan.Groups.Further.Concat(first.Sites.Select(FindGroup)).Distinct();
        return counts with { Groups = [.. groups.Select(ReadGroup)] };
    }

    private PatientGroup FindGroup(SiteSummary site)
    {
        var groups = protocol.Plan.Groups;
        if (protocol.MainSites.Contains(site.Site))
            return groups.Main;
        return groups.ListSites(PatientGroup.TestSet).Contains(site.Site) ? PatientGroup.TestSet : PatientGroup.External;
    }

    private GroupCounts ReadGroup(PatientGroup group)
    {
        var hospitals = first.Sites.Where(site => FindGroup(site) == group).Select(ReadHospital).ToImmutableArray();
        var counts = new GroupCounts(group, hospitals.Sum(hospital => hospital.Patients), hospitals);
        var tallied = new List<IEvaluator>();
        foreach (var model in models)
        {
            if (model.ListGroups().Find(one => one.Estimates.Group == group && one.Estimates.IsCountExact) is { } evaluator)
                tallied.Add(evaluator);
        }

        if (tallied.Count > 0)
            counts = AddTotals(counts, tallied);

        // A simulation's other arms give the exact outcomes, also where the totals have noise.
        var isSumOfHospitals = group != PatientGroup.TestSet && counts.Patients == hospitals.Sum(hospital => hospital.Patients);
        if (!IsSimulated || !isSumOfHospitals || hospitals is [] or [{ Outcomes.IsEmpty: true }, ..])
            return counts;
        var outcomes = hospitals[0].Outcomes.Select((_, outcome) => hospitals.Sum(hospital => hospital.Outcomes[outcome].Low));
        return counts with { Outcomes = [.. outcomes] };
    }

    private GroupCounts AddTotals(GroupCounts counts, List<IEvaluator> tallied)
    {
        var totals = tallied[0].Estimates;
        var exact = tallied.SelectMany(one => one.ListExactCounts()).DistinctBy(part => part.Key);
        return counts with
        {
            Patients = totals.Patients,
            UnhiddenPatients = totals.UnhiddenPatients,
            Hospitals = [.. counts.Hospitals.Select(hospital => hospital with { IsInTotals = IsInTotals(hospital) })],
            Outcomes = totals.Outcomes,
            Exact = exact.ToImmutableDictionary(part => part.Key, part => part.Counts),
            Shares = totals.Overall?.ClassSizes.Select(size => (size.With / totals.Patients, size.Without / totals.Patients)).ToArray(),
        };

        bool IsInTotals(HospitalCounts hospital)
        {
            var isLeftOut = totals.UnhiddenPatients > 0 && hospital.Patients < smallestCell;
            return !isLeftOut && totals.Tally.Hospitals.Any(member => member.Site == hospital.Site);
        }
    }

    private HospitalCounts ReadHospital(SiteSummary site)
    {
        var patients = protocol.Split is CrossValidation ? Math.Max(site.TrainPatients, site.TestPatients) : site.TestPatients;
        if (IsSimulated)
        {
            // A site's summary names the event first, and the totals name it last.
            var outcomes = protocol.Task is MulticlassTask ? site.Outcomes : site.Outcomes.Reverse();
            var hasOneOutcome = first.Patients.Where(one => one.Site == site.Site).DistinctBy(one => one.Outcome).Count() == 1;
            var isSmall = patients < smallestCell || hasOneOutcome || site.WithholdsOutcomes(smallestCell, isTest: true);
            var exact = outcomes.Select(outcome => new ShownCount(outcome.Test, outcome.Test));
            return new HospitalCounts(site.Site, patients, HasFigure: !isSmall, [.. exact]) { IsSmall = isSmall };
        }

        var runs = models.SelectMany(model => model.Results.Runs).Where(run => run.Arm == ArmNames.Federated);
        var signed = runs.Select(run => run.FindMetric(ScopeNames.Site(site.Site), first.Figures.Metric)).OfType<MetricResult>();
        var figures = signed.Where(figure => figure.Value is not null).ToList();
        if (figures.Count == 0)
            return new HospitalCounts(site.Site, patients, HasFigure: false, Outcomes: []) { IsSmall = signed.Any() };
        return new HospitalCounts(site.Site, patients, HasFigure: true, InferOutcomes(patients, figures));
    }

    /// <summary>Hospitals sign no counts of outcomes, so the report takes them from the intervals, as a reader could.</summary>
    private ImmutableArray<ShownCount> InferOutcomes(int patients, List<MetricResult> figures)
    {
        var anyCount = new ShownCount(smallestCell, patients - smallestCell);
        if (protocol.Task is MulticlassTask several)
            return [.. several.Classes.Select(_ => anyCount)];
        if (protocol.Task is not BinaryTask)
            return [];

        var possible = Enumerable.Range(0, patients).Where(count => count >= anyCount.Low && count <= anyCount.High).ToList();
        foreach (var figure in figures)
        {
            if (figure is { Value: { } auc, Low: { } low, High: { } high })
                possible.RemoveAll(positives => !AucInterval.FitsSigned(auc, new Interval(low, high), positives, patients - positives));
        }

        if (possible.Count == 0)
            return [anyCount, anyCount];
        return [new ShownCount(patients - possible[^1], patients - possible[0]), new ShownCount(possible[0], possible[^1])];
    }
}
