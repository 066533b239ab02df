namespace Lamella.Bench;

/// <summary>Compares what <c>study check</c> says about the final model with what an independent solver finds in real passports.</summary>
internal sealed class PassportLeakBenchmark : IBenchmark
{
    private const int Draws = 10;

    /// <summary>The percentage points by which the solver may exceed the check, as a mean over the draws.</summary>
    private const double MaxExcess = 10;

    private const string Regression = "regression", Network = "network";

    public string Name => "passport-leak";

    public string Summary => "the patients of TCGA whom a passport's weights reveal, against the figures of study check";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        if (RealData.Find("tcga") is not { } source)
            return [];
        var rows = new List<BenchmarkRow>();
        for (var draw = 1; draw <= Draws; draw++)
        {
            foreach (var study in LeakStudy.All)
            {
                var folder = Directory.CreateDirectory(Path.Combine(scratch, $"{study.Name}-{draw}")).FullName;
                var ofDraw = Measure(study, study.DrawCandidates(source, draw), folder);
                Console.WriteLine($"draw {draw}, {study.Name}: {string.Join(' ', ofDraw.Select(row => $"{row.Value:0}"))}");
                rows.AddRange(ofDraw);
                Directory.Delete(folder, recursive: true);
            }
        }

        return [.. rows.GroupBy(row => row.Name).Select(Average)];
    }

    private static BenchmarkRow Average(IEnumerable<BenchmarkRow> draws)
    {
        var first = draws.First();
        var mean = draws.Average(row => row.Value);
        return first with { Value = mean, Met = first.Target is null || mean <= first.Target };
    }

    /// <returns>The folder with the results of each model.</returns>
    private static string Simulate(DraftedStudy draft)
    {
        var results = Path.Combine(draft.Data, "results");
        var run = draft.Run("simulate", draft.File, "--data", draft.Data, "--out", results, "--parallel", "1",
            "--set", "baselines.local=false", "baselines.pooled=false", "baselines.ensemble=false");
        return run.Exit == 0 ? Path.Combine(results, StudyFiles.ByModelName) : throw new InvalidOperationException(run.Output);
    }

    private List<BenchmarkRow> Measure(LeakStudy study, List<LeakCandidate> candidates, string folder)
    {
        var draft = study.Draft(candidates, folder);
        var check = StudyChecker.Check(draft.File, draft.Data, [], policyFile: null);

        // The check states its worst model, which would hide a weak trial of the network.
        var network = check.Reading.Protocol!.ForModel(Network);
        var ofNetwork = PrivacyAudit.MeasureMembership(network, [.. check.Sites.Select(site => (site.Site, site.Source!))]);

        var results = Simulate(draft);
        return [.. Compare(Regression, check.Membership!), .. Compare(Network, ofNetwork!)];

        IEnumerable<BenchmarkRow> Compare(string model, MembershipRisk stated)
        {
            var passport = new PassportWeights(Path.Combine(results, model, ResultsPassport.FolderName));
            var found = PassportSolver.Attack(passport.ReadSlopes(), candidates);
            var recognised = stated.FromModel!.Value;
            var read = stated.ModelOutcomes!.OfMembers;
            var prefix = $"{Name}/{study.Name}/{model}";
            yield return BenchmarkRow.Plain($"{prefix}/members, stated", recognised, "%");
            yield return BenchmarkRow.Plain($"{prefix}/members, found", found.Recognised, "%");
            yield return BenchmarkRow.AtMost($"{prefix}/members, excess", found.Recognised - recognised, "points", MaxExcess);
            yield return BenchmarkRow.Plain($"{prefix}/outcomes, stated", read, "%");
            yield return BenchmarkRow.Plain($"{prefix}/outcomes, found", found.Read, "%");
            yield return BenchmarkRow.AtMost($"{prefix}/outcomes, excess", found.Read - read, "points", MaxExcess);
            yield return BenchmarkRow.Plain($"{prefix}/outcomes of outsiders", found.Guessed, "%");
        }
    }
}
