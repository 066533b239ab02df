namespace Lamella.Bench;

/// <summary>A draft passes its check, or the refusal has a remedy that works when it is pasted.</summary>
internal sealed class RemedyRule : IShapeRule
{
    /// <summary>The refusal for which no setting is a remedy.</summary>
    public const string Hopeless = "No hospital would be left to train";

    /// <summary>The remedy for copied slides under the guarantee.</summary>
    public const string OneIdEach = "Keep each person under one id";

    /// <summary>The training patients that earlier starting policies demand of each hospital.</summary>
    private const int EarlierMinPatients = 10;

    public IEnumerable<string> Judge(StudyTrail trail)
    {
        var mayBeHopeless = !trail.Shape.Has(Trait.StartingPolicy) && CountLargestHospital(trail) < EarlierMinPatients;
        if (mayBeHopeless && trail.Commands[^1].Output.Contains(Hopeless))
            yield break;

        // By chance, no patient may have a rare outcome. No setting is a remedy for that.
        var outcomes = trail.Patients.Select(patient => patient.Cells.GetValueOrDefault("outcome", "")).Where(cell => cell.Length > 0);
        if (outcomes.Distinct().Count() == 1 && trail.Commands[^1].Output.Contains("has the same value"))
            yield break;

        var refusals = trail.Commands.Where(command => command.Exit == 1 && (command.Is("study new") || command.Is("study check")));

        // A remedy that drafts another model, or from another table, starts again, so the new draft may need a remedy of its own.
        var ofLastDraft = refusals.SkipWhile(refusal => refusal.Output.Contains("--head") || refusal.Output.Contains(OneIdEach)).ToList();
        if (ofLastDraft.Count > 1)
            yield return $"The pasted remedy is refused: {ofLastDraft[1].Error}";
        else if (!trail.Commands.Any(command => command.Is("study check") && command.Exit == 0))
            yield return $"The refusal has no remedy to paste: {trail.Commands[^1].Error}";
    }

    /// <summary>Counts the training patients of the hospital that has most.</summary>
    private static int CountLargestHospital(StudyTrail trail) => trail.Patients
        .Where(patient => patient.Hospital.StartsWith(ShapedHospital.TrainingPrefix))
        .Where(patient => patient.IsEligible && patient.Mark != "test")
        .CountBy(patient => patient.Hospital)
        .Max(hospital => hospital.Value);
}
