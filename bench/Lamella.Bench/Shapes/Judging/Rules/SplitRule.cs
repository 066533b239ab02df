namespace Lamella.Bench;

/// <summary>Each eligible patient is tested once, in the group that the user meant.</summary>
internal sealed class SplitRule : IShapeRule
{
    public IEnumerable<string> Judge(StudyTrail trail)
    {
        foreach (var results in trail.ReadAllResults().Where(results => results.Tested.Count > 0))
        {
            var rows = results.SelectLowestSeed();
            var tested = rows.DistinctBy(row => row.Id).ToDictionary(row => row.Id);
            if (tested.Count < rows.Count)
                yield return "A patient is tested twice under one seed.";
            var folds = rows.Where(row => row.IsOutOfFold).Select(row => row.Fold).ToHashSet();
            if (rows.Exists(row => !row.IsOutOfFold && folds.Contains(row.Fold)))
                yield return "A held-out patient is in a fold.";
            foreach (var patient in trail.Patients.Where(patient => results.Trains.ContainsKey(patient.Hospital)))
            {
                if (Judge(patient, tested.GetValueOrDefault(patient.Id), results) is { } breach)
                    yield return breach;
            }

            if (results.SecretShare is { } share && !IsDrawnShare(share, trail, results))
                yield return "The secret test set is far from its share of the patients.";
        }
    }

    /// <summary>Fair lots leave four standard deviations in fewer than one of 10,000 studies.</summary>
    private static bool IsDrawnShare(double share, StudyTrail trail, ResultFolder results)
    {
        var eligible = trail.Patients.Count(patient => patient.IsEligible && results.Trains.GetValueOrDefault(patient.Hospital));
        var drawn = results.SelectLowestSeed().Count(row => results.Trains[row.Hospital]);
        return Math.Abs(drawn - (share * eligible)) <= 4 * Math.Sqrt(eligible * share * (1 - share));
    }

    /// <param name="row">The patient's prediction; null without one.</param>
    private static string? Judge(KnownPatient patient, TestedPatient? row, ResultFolder results)
    {
        if (!patient.IsEligible)
            return row is null ? null : "A patient who is not eligible is tested.";
        if (results.TestsOnlyHeldOut && results.Trains[patient.Hospital] && patient.Mark != "test")
        {
            var isDrawn = results.SecretShare is not null && row is { IsOutOfFold: false };
            return row is null || isDrawn ? null : "A private network is tested on a patient who trained it.";
        }

        if (row is null)
        {
            var isMeant = patient.Mark == "test" || results.Trains[patient.Hospital] || patient.Mark.Length == 0;
            return isMeant ? "A patient who should be tested has no prediction." : null;
        }

        var isInTestSet = results.GetGroup(row) == StatedFigure.TestSet;
        return patient.Mark switch
        {
            "train" or "val" when !row.IsOutOfFold => $"A patient who is marked '{patient.Mark}' is tested.",
            "test" when !isInTestSet => "A patient who is marked 'test' is not in the test set.",
            "" when isInTestSet => "A patient of an external hospital is in the test set.",
            _ => null,
        };
    }
}
