namespace Lamella.Evidence.Tests;

/// <summary>Takes the tally on made-up predictions, as the hospitals of a finished study have.</summary>
internal static class ExampleTallies
{
    /// <summary>Adds the totals to the report about a yes/no outcome, if its protocol asks for any.</summary>
    public static ReportModel AddTo(ReportModel report)
    {
        if (report.Protocol.Plan.Methods[0].Tally is not { } plan)
            return report;

        var hospitals = report.Protocol.Sites.Select(site => Describe(report, site.Id)).ToList();
        return report with { Tally = report.Protocol.Plan.HasTotals ? SumTogether(plan, hospitals) : SumAlone(plan, hospitals) };
    }

    private static StudyTally SumTogether(TallyPlan plan, List<Hospital> hospitals)
    {
        var totals = ImmutableArray<TallyTotal>.Empty;
        for (var round = 0; round < plan.Rounds; round++)
        {
            var attempt = new AttemptOrder(1, hospitals.Count, [], KeepsState: false) { Tally = totals };
            var files = hospitals.ConvertAll(hospital => plan.Sum(round, hospital.Patients, attempt, hospital.Draws, "example"));
            var sums = files[0].Select((_, cell) => files.Sum(file => (double)file[cell]));
            totals = totals.AddRange(plan.Read(round, [.. sums]));
        }

        return new StudyTally(totals, hospitals.Count, [.. hospitals.Select(hospital => hospital.Sign([]))], External: []);
    }

    private static StudyTally SumAlone(TallyPlan plan, List<Hospital> hospitals)
    {
        var signed = hospitals.Select(h => h.Sign(plan.SumAlone(h.Patients, trains: true, [], h.Draws, "example")!.Value));
        return new StudyTally(Totals: [], Summed: 0, [.. signed], External: []);
    }

    private static Hospital Describe(ReportModel report, SiteId site)
    {
        var tested = ListTested(ArmNames.Federated);
        float[] scores = [.. tested.SelectMany(row => row.Scores)];
        var analysed = report.Protocol.Analyses!.ListVariables();
        var patients = new TalliedPatients(new ScoredPatients([.. tested.Select(row => row.Outcome)], scores))
        {
            Own = [.. ListTested(ArmNames.Local(site)).SelectMany(row => row.Scores)],
            OfSlides = scores,
            Covariates = [.. tested.Select(_ => new float[CovariateLayout.Columns(report.Protocol).Length])],
            Analysed = [.. tested.Select((_, i) => MakeValues(analysed, i))],
            Rows = [.. tested.Select((row, i) => MakeValues(report.Protocol.Inputs.Clinical, i).Append(row.Outcome).ToArray())],
        };
        return new Hospital(site, patients, new Blur(site, site, 1, tested.Select(row => row.Id)));

        List<PredictionRow> ListTested(string arm) =>
            [.. report.Predictions.First(table => table.Arm == arm).TestRows(ScopeNames.Site(site))];
    }

    private static ImmutableArray<double> MakeValues(ImmutableArray<string> variables, int patient) =>
        [.. variables.Select(name => name == "age" ? 42.0 + (patient % 37) : patient / 7 % 2)];

    private sealed record Hospital(SiteId Site, TalliedPatients Patients, Blur Draws)
    {
        public TalliedHospital Sign(ImmutableArray<TallyTotal> totals) => new(Site, Patients.Scored.Count, totals);
    }
}
