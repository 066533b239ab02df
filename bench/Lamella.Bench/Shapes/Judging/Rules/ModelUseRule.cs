namespace Lamella.Bench;

/// <summary><c>predict</c> gives each patient a score, the same as in the study, and <c>explain</c> shows cases.</summary>
internal sealed class ModelUseRule : IShapeRule
{
    public IEnumerable<string> Judge(StudyTrail trail)
    {
        bool HasRun(string verb) => trail.Commands.Any(command => command.Is(verb) && command.Exit == 0);
        if (HasRun("explain") && !File.Exists(Path.Combine(trail.Explained, "case-0.js")))
            yield return "The page of cases has no case.";
        if (!HasRun("predict") || trail.ReadResults() is not { } results)
            yield break;
        var table = PlainCsv.Read(Path.Combine(trail.Predicted, "predictions.csv"));
        var scores = table
            .Where(row => row.GetAt(1).Value.Length > 0)
            .ToDictionary(row => row["patient"], row => double.Parse(row.GetAt(1).Value));
        var hospital = trail.Patients.First(patient => scores.ContainsKey(patient.Id)).Hospital;

        // A slide under two ids serves neither.
        var patients = trail.Patients.Where(patient => patient.Hospital == hospital && patient is { IsEligible: true, HasCopy: false })
            .ToList();
        if (patients.Exists(patient => !double.IsFinite(scores.GetValueOrDefault(patient.Id, double.NaN))))
            yield return "An eligible patient gets no score.";

        // The released model did not test the patients of a fold, and it fills gaps in another way than a hospital does.
        var complete = patients.Where(patient => patient.IsComplete).Select(patient => patient.Id).ToHashSet();
        var comparable = results.SelectLowestSeed()
            .FindAll(row => complete.Contains(row.Id) && (row.Fold.Length == 0 || results.GetGroup(row) != StatedFigure.Overall));
        if (table.First().GetAt(1).Key.StartsWith("rank", StringComparison.Ordinal))
        {
            // A private model whose calibration was refuted gives the highest score the rank 1.
            var ranked = comparable.OrderBy(row => scores[row.Id]).Select(row => row.Scores[0]).ToList();
            if (ranked.Zip(ranked.Skip(1)).Any(pair => pair.Second > pair.First + AllowedError.Rounding))
                yield return "The ranks have another order than the scores in the study.";
            yield break;
        }

        if (comparable.Find(row => Math.Abs(scores[row.Id] - row.Scores[0]) > AllowedError.Rounding) is { } other)
            yield return $"{other.Id} gets {scores[other.Id]:0.0000}, but had {other.Scores[0]:0.0000} in the study.";
    }
}
