using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>A study uses exactly the wanted slides, warns only of what is there, and stays as it is when its table grows.</summary>
internal sealed class SlideRule : IShapeRule
{
    public IEnumerable<string> Judge(StudyTrail trail) => JudgeWarnings(trail).Concat(JudgeRosters(trail)).Concat(JudgeCases(trail));

    private static IEnumerable<string> JudgeWarnings(StudyTrail trail)
    {
        (string Words, bool IsTrue)[] warnings =
        [
            ("identical (to|copies)", trail.Shape.Has(Trait.CopiedSlides)),
            ("left out: another stain", trail.Shape.Has(Trait.Immunostains)),
            ("left out: (specimen not|not selected)", trail.Shape.HasAny(Trait.IncludedBiopsies, Trait.FilteredBiopsies)),
            ("join slides that differ|name no slides|changed since the study", false),
        ];

        // Before the maps have their filter, the draft's warning of a mixture is true.
        var judged = trail.Commands.Where(command => !(trail.Shape.Has(Trait.FilteredBiopsies) && command.Is("study new")));
        var output = string.Concat(judged.Select(command => command.Output));
        var isChecked = trail.Commands.Any(command => command.Is("study check") && command.Exit == 0);
        foreach (var (words, isTrue) in warnings.Where(warning => isChecked && Regex.IsMatch(output, warning.Words) != warning.IsTrue))
            yield return isTrue ? $"No command says '{words}'." : $"A command falsely says '{words}'.";
    }

    private static IEnumerable<string> JudgeRosters(StudyTrail trail)
    {
        if (trail.ReadResults() is not { } results)
            yield break;
        var rows = Directory.GetFiles(trail.Rosters, "*.csv").SelectMany(PlainCsv.Read).Where(row => row["used"] == "yes")
            .ToLookup(row => row["patient"]);
        var eligible = trail.Patients.Where(patient => patient.IsEligible).ToDictionary(patient => patient.Id);
        if (rows.Any(own => !eligible.TryGetValue(own.Key, out var known) || !own.Select(row => row["slide"]).SequenceEqual(known.Slides)))
            yield return "A roster has a patient or slide that the study should not use, or lacks a slide.";
        if (results.Tested.Any(tested => !rows.Contains(tested.Id)))
            yield return "A tested patient is in no roster.";

        // Predictions number the folds through all hospitals, so only who shares a fold can be compared.
        var folds = results.SelectLowestSeed().Where(tested => tested.Fold.Length > 0).GroupBy(tested => (tested.Hospital, tested.Fold));
        if (folds.Any(fold => fold.SelectMany(tested => rows[tested.Id]).Select(row => row["fold"]).Except([""]).Count() > 1))
            yield return "The roster's folds differ from those of the predictions.";
    }

    private static IEnumerable<string> JudgeCases(StudyTrail trail)
    {
        string Read(string page) => File.ReadAllText(Path.Combine(page, "cases.js"));
        if (Directory.Exists(trail.ExplainedLater) && Read(trail.ExplainedLater) != Read(trail.Explained))
            yield return "The page of cases has other patients or scores after the table has grown.";
    }
}
