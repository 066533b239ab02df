namespace Lamella.Evidence.Tests;

/// <summary>Takes the tally on made-up predictions, as the hospitals of a finished study have.</summary>
internal static class ExampleTallies
{
    /// <summary>Sums the test patients of the first strategy under the first seed.</summary>
    public static StudyTally Take(StudyProtocol protocol, ImmutableArray<PredictionTable> predictions)
    {
        var groups = protocol.Plan.Groups;
        var hospitals = new List<Hospital>();
        foreach (var group in groups.Further.Prepend(groups.Main))
            hospitals.AddRange(groups.ListSites(group).Select(site => Describe(protocol, predictions, site, group)));

        var main = ListMembers(hospitals, groups.Main);
        return new StudyTally(Sum(protocol.Plan.Methods[0].Tally!, hospitals), main.Summed, main.Hospitals)
        {
            Further = [.. groups.Further.Select(group => ListMembers(hospitals, group))],
        };
    }

    private static GroupMembers ListMembers(List<Hospital> hospitals, PatientGroup group)
    {
        var members = hospitals.FindAll(hospital => hospital.Group == group);
        return new(group, members.Count, [.. members.Select(one => new TalliedHospital(one.Site, one.Patients.Scored.Count))]);
    }

    private static ImmutableArray<TallyTotal> Sum(TallyPlan plan, List<Hospital> hospitals)
    {
        var totals = ImmutableArray<TallyTotal>.Empty;
        for (var round = 0; round < plan.Rounds; round++)
        {
            var sums = new double[plan.Format.Count];
            foreach (var (_, group, patients, draws) in hospitals)
            {
                var attempt = new AttemptOrder(1, hospitals.Count(other => other.Group == group), [], KeepsState: false)
                {
                    Tally = totals,
                    Exact = new ExactOrder(Consents: true, Exposed: [], IsPrimary: true),
                };
                foreach (var (cell, value) in plan.Sum(round, patients, attempt, draws, "example", group).Index())
                    sums[cell] += value;
            }

            totals = totals.AddRange(plan.Read(round, sums));
        }

        return totals;
    }

    private static Hospital Describe(StudyProtocol protocol, ImmutableArray<PredictionTable> predictions, SiteId site, PatientGroup group)
    {
        var tested = ListTested(ArmNames.Federated)!.Value;
        var scored = PredictionTable.Score(tested);
        var analysed = protocol.Analyses!.ListVariables();
        var patients = new TalliedPatients(scored)
        {
            Own = ListTested(ArmNames.Local(site)) is { } own ? PredictionTable.Score(own).Scores : null,
            OfSlides = scored.Scores,
            Covariates = [.. tested.Select(_ => new float[CovariateLayout.Columns(protocol).Length])],
            Analysed = [.. tested.Select((_, i) => MakeValues(analysed, i))],
            Rows = [.. tested.Select((row, i) => MakeValues(protocol.Inputs.Clinical, i).Append(row.Outcome).ToArray())],
        };
        return new Hospital(site, group, patients, new Blur(site, site, 1, tested.Select(row => row.Id)));

        ImmutableArray<PredictionRow>? ListTested(string arm) =>
            predictions.FirstOrDefault(table => table.Arm == arm)?.TestRows(ScopeNames.Site(site));
    }

    private static ImmutableArray<double> MakeValues(ImmutableArray<string> variables, int patient) =>
        [.. variables.Select(name => name == "age" ? 42.0 + (patient % 37) : patient / 7 % 2)];

    private sealed record Hospital(SiteId Site, PatientGroup Group, TalliedPatients Patients, Blur Draws);
}
