using static TorchSharp.torch;

namespace Lamella.Bench;

/// <summary>Attacks all sums of a private network: who took part, and which outcome a known participant has.</summary>
internal sealed class PrivateAttackBenchmark : IBenchmark
{
    private const int Draws = 10, Members = 490;
    private const double MaxRecognised = 35, MaxRead = 15;

    public string Name => "private-attack";

    public string Summary => "the patients and outcomes that a hospital finds in all sums of the other's private network";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        if (RealData.Find("tcga") is not { } source)
            return [];

        var rows = new List<BenchmarkRow>();
        foreach (var task in NetworkTask.Real)
        {
            var folder = Path.Combine(scratch, task.Name);
            var epsilon = $"{PrivacySpec.UsualEpsilon}";
            var draft = new LoadedDraft(task.Draft(task.WriteBags(source, folder), Members, folder, "private", "--epsilon", epsilon));
            var two = draft.Model with { Sites = draft.Model.Sites.RemoveAll(site => site.Id.Value is "h2" or "h3"), Quorum = new() };
            rows.AddRange(Measure(task.Name, draft, (PrivateTraining)two.Plan.Methods[0]));
            if (task == NetworkTask.Lobular)
                rows.AddRange(Measure($"{task.Name}, given away", draft, CreateGiven(draft.Model)));
        }

        return rows;
    }

    /// <summary>Gets the fit of a model to give away at its weakest, with all of the cost. Its recipient sees none of these sums.</summary>
    private static PrivateTraining CreateGiven(StudyProtocol model)
    {
        var alone = (PrivateTraining)(model with { Sites = [model.Sites[0]], Quorum = new() }).Plan.Methods[0];
        return alone.WithEpsilon(PrivacyAccountant.GetEpsilon(alone.Cost / alone.FitShare, PrivacySpec.Delta));
    }

    private static double GetBalancedPercent(IEnumerable<(double Outcome, int Guess)> guesses) =>
        guesses.GroupBy(own => own.Outcome).Average(same => same.Average(own => own.Guess == same.Key ? 100.0 : 0));

    private static List<(string Name, double Value)> Attack(LoadedDraft draft, PrivateTraining method, int draw)
    {
        using var scope = NewDisposeScope();
        var drawn = draft.Draw(Members, draw);
        var members = FitPatients.Read(method, drawn.Training);
        var strangers = FitPatients.Read(method, drawn.Unseen);
        var known = new SumsOfCandidates(method, members, (ulong)draw);
        List<FitPatient> candidates = [.. members, .. strangers.Select(patient => patient with { IsHeldOut = false })];
        var chance = (double)Members / candidates.Count;
        var evidence = SumsOfCandidates.Weigh(known.GetVectors(candidates), known.GetTotals(), [.. candidates.Select(_ => chance)]);
        var threshold = evidence.Skip(Members).Order().ElementAt((int)((1 - PrivacyAccountant.FalseAlarms) * strangers.Count));
        double Recognise(IEnumerable<int> places) => places.Average(place => evidence[place] > threshold ? 100.0 : 0);

        List<(string Name, double Value)> found = [("recognised", Recognise(Enumerable.Range(0, Members)))];
        if (method.Model.Task is RegressionTask)
            return found;

        foreach (var same in Enumerable.Range(0, candidates.Count).GroupBy(place => candidates[place].Outcome).OrderBy(same => same.Key))
        {
            var ofMembers = same.Where(place => place < Members).ToList();
            var others = same.Except(ofMembers).Select(place => evidence[place]).Order().ToList();
            var own = others[(int)((1 - PrivacyAccountant.FalseAlarms) * others.Count)];
            found.Add(($"class {same.Key} recognised", Recognise(ofMembers)));
            var againstOwn = ofMembers.Average(place => evidence[place] > own ? 100.0 : 0);
            found.Add(($"class {same.Key} recognised against its own class", againstOwn));
        }

        var counts = members.CountBy(patient => patient.Outcome).OrderBy(same => same.Key);
        var shares = counts.Select(same => (double)same.Value / Members).ToArray();
        found.Add(("outcomes beyond prediction", Read(known, members, shares) - Predict(method, known.State, strangers, shares)));
        return found;
    }

    /// <summary>Each class but the first is a question of its own. The attacker also knows the time of follow-up.</summary>
    private static double Read(SumsOfCandidates known, List<FitPatient> members, double[] shares)
    {
        List<FitPatient> Assume(int outcome) => members.ConvertAll(patient => patient with { Outcome = outcome });

        var byClass = shares.Select((_, outcome) => known.GetVectors(Assume(outcome))).ToList();
        var changes = cat([.. byClass.Skip(1).Select(vectors => vectors.sub(byClass[0]))], 0);
        double[] chances = [.. shares.Skip(1).SelectMany(share => Enumerable.Repeat(share, Members))];
        var ratios = SumsOfCandidates.Weigh(changes, known.GetTotals().sub(byClass[0].sum(dim: 0)), chances);
        int Guess(int place) =>
            Enumerable.Range(0, shares.Length).MaxBy(outcome => outcome == 0 ? 0 : ratios[((outcome - 1) * Members) + place]);

        return GetBalancedPercent(members.Select((patient, place) => (patient.Outcome, Guess(place))));
    }

    /// <summary>Guesses the class that the model finds most above its share. An event is guessed for a risk above the mean.</summary>
    private static double Predict(PrivateTraining method, float[] state, List<FitPatient> strangers, double[] shares)
    {
        var scored = ReportPatient.Score(method.Schedule, state, strangers);
        var usual = method.Model.Task is SurvivalTask ? scored.Average(own => own.Predicted[0]) : Math.Log(shares[1] / shares[0]);
        int Guess(double[] predicted) => predicted is [var only]
            ? Convert.ToInt32(only > usual)
            : Enumerable.Range(0, shares.Length).MaxBy(outcome => ScoreBins.ToProbability(predicted[outcome]) / shares[outcome]);

        return GetBalancedPercent(scored.Select(patient => (patient.Outcome, Guess(patient.Predicted))));
    }

    private IEnumerable<BenchmarkRow> Measure(string name, LoadedDraft draft, PrivateTraining method)
    {
        TorchEngine.UseThreads(1);
        var draws = AllCores.Select([.. Enumerable.Range(1, Draws)], draw => Attack(draft, method, draw));
        foreach (var figure in draws.SelectMany(found => found).GroupBy(own => own.Name, own => own.Value))
        {
            var row = $"{Name}/{name}/{figure.Key}";
            yield return figure.Key switch
            {
                "recognised" => BenchmarkRow.AtMost(row, figure.Average(), "%", MaxRecognised),
                "outcomes beyond prediction" => BenchmarkRow.AtMost(row, figure.Average(), "points", MaxRead),
                _ => BenchmarkRow.Plain(row, figure.Average(), "%"),
            };
        }
    }
}
