namespace Lamella.Bench;

/// <summary>The test patients are those whom the user meant: eligible, each tested once, and marked so if the table has a split.</summary>
internal sealed class SplitRule : IShapeRule
{
    public IEnumerable<string> Judge(StudyTrail trail)
    {
        foreach (var results in trail.ReadAllResults().Where(results => results.Tested.Count > 0))
        {
            var rows = results.SelectLowestSeed();
            var tested = rows.Select(row => row.Id).ToHashSet();
            if (tested.Count < rows.Count)
                yield return "A patient is tested twice under one seed.";
            var hasFolds = rows.Exists(row => row.Fold.Length > 0);
            foreach (var patient in trail.Patients.Where(patient => results.Trains.ContainsKey(patient.Hospital)))
            {
                var isTested = tested.Contains(patient.Id);
                var isMeant = patient.Mark.Length > 0 ? patient.Mark == "test" : hasFolds || !results.Trains[patient.Hospital];
                if (isTested && !patient.IsEligible)
                    yield return "A patient who is not eligible is tested.";
                if (isTested && patient.Mark is "train" or "val")
                    yield return $"A patient who is marked '{patient.Mark}' is tested.";
                if (!isTested && isMeant && patient.IsEligible)
                    yield return "A test patient has no prediction.";
            }
        }
    }
}
