using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>What the summary says about the predictions of one group, beside how far they are from the true risks.</summary>
/// <param name="Factor">By which factor the mean risk of an outcome, or of its absence, is off at most; null for a number.</param>
/// <param name="Events">The true risks of the rarest outcome, added up.</param>
/// <param name="IsLevelWarned">Whether the summary calls the predictions too low or too high.</param>
/// <param name="IsFalse">Whether the summary warns of a fault that the predictions do not have.</param>
internal sealed record CalibrationCheck(ulong Seed, string Group, double? Factor, double Events, bool IsLevelWarned, bool IsFalse)
{
    /// <summary>A warning is true only if the predictions are off in its direction, by at least this factor.</summary>
    private const double MinFault = 1.1;

    /// <summary>The same for a number, as a difference. Its outcomes have a standard deviation of at least 14.</summary>
    private const double MinNumberFault = 2;

    public static IEnumerable<CalibrationCheck> Read(StudyTrail trail)
    {
        if (trail.ReadResults() is not { } results || results.ReadFindings() is not { } findings)
            yield break;

        var truths = trail.Patients.ToDictionary(patient => patient.Id, patient => patient.Truth);
        foreach (var (scope, group, _) in findings.ListCountedGroups())
        {
            var patients = results.SelectGroup(scope).ConvertAll(row => (Row: row, Truth: truths[row.Id]!));
            var outcomes = (group["curves"]?["observedExpected"]?.AsArray() ?? []).Select(node => Compare(node!, patients)).ToList();
            if (patients.Count == 0 || outcomes.Count == 0)
                continue;

            var said = results.Report.Summary.Warnings.FindAll(warning => IsAbout(warning, scope));
            var isNumber = trail.Shape.Has(Trait.Number);
            var slope = FitSlope(patients, outcomes, trail.Shape);
            var isFalse = said.Exists(warning => !IsTrue(warning, outcomes, slope, isNumber));
            foreach (var fit in group["calibrationByHospital"]?.AsArray() ?? [])
            {
                var own = patients.FindAll(patient => patient.Row.Hospital == $"{fit!["site"]}");
                var ofHospital = fit!["observedExpected"]!.AsArray().Select(node => Compare(node!, own)).ToList();
                var named = results.Report.Summary.Warnings.Where(warning => warning.Contains($" at {fit["site"]}."));
                isFalse |= named.Any(warning => !IsTrue(warning, ofHospital, FitSlope(own, ofHospital, trail.Shape), isNumber));
            }

            var factor = isNumber ? (double?)null : outcomes.Max(outcome => Math.Max(outcome.TooLow, outcome.TooHigh));
            var isLevelWarned = said.Exists(warning => warning.Contains("too low") || warning.Contains("too high"));
            var events = patients.Count * outcomes.Min(outcome => outcome.True);
            yield return new CalibrationCheck(trail.Shape.Seed, scope, factor, events, isLevelWarned, isFalse);
        }
    }

    private static Outcome Compare(JsonNode stated, List<(TestedPatient Row, TrueOutcome Truth)> patients)
    {
        var name = $"{stated["name"]}";
        var months = (double?)stated["time"] ?? 0;
        var truth = patients.Count == 0 ? 0 : patients.Average(patient => patient.Truth.Expect(name, months));
        return new Outcome(name, (double)stated["expected"]!, truth);
    }

    private static bool IsAbout(string warning, string scope)
    {
        if (!warning.StartsWith("The predict", StringComparison.Ordinal) || Regex.IsMatch(warning, @" at x\d\."))
            return false;
        if (warning.Contains("external hospitals"))
            return scope == StatedFigure.External;
        return scope == (warning.Contains("test set") ? StatedFigure.TestSet : StatedFigure.Overall);
    }

    private static bool IsTrue(string warning, List<Outcome> outcomes, double slope, bool isNumber)
    {
        if (warning.Contains("too cautious"))
            return slope > MinFault;
        if (warning.Contains("too extreme") || warning.Contains("unrelated"))
            return slope < 1 / MinFault;

        var outcome = outcomes.Count == 1 ? outcomes[0] : outcomes.First(one => warning.Contains($"\u201C{one.Name}\u201D"));
        var isLow = warning.Contains("too low");
        if (isNumber)
            return (isLow ? outcome.True - outcome.Expected : outcome.Expected - outcome.True) > MinNumberFault;
        return (isLow ? outcome.TooLow : outcome.TooHigh) > MinFault;
    }

    /// <summary>Fits the true on the predicted values by least squares; for survival, the logarithms of the hazards.</summary>
    private static double FitSlope(List<(TestedPatient Row, TrueOutcome Truth)> patients, List<Outcome> outcomes, StudyShape shape)
    {
        var (products, squares) = (0.0, 0.0);
        foreach (var (output, outcome) in outcomes.Index())
        {
            var mean = patients.Average(patient => patient.Row.Scores[output]);
            foreach (var (row, truth) in patients)
            {
                var deviation = row.Scores[output] - mean;
                products += deviation * (shape.Has(Trait.Survival) ? truth.Risk : truth.Expect(outcome.Name, months: 0));
                squares += deviation * deviation;
            }
        }

        return products / squares;
    }

    /// <param name="Expected">The mean prediction, as the report states it.</param>
    /// <param name="True">The mean of the patients' true risks, or of their expected numbers.</param>
    private sealed record Outcome(string Name, double Expected, double True)
    {
        public double TooLow => Math.Max(True / Expected, (1 - Expected) / (1 - True));

        public double TooHigh => Math.Max(Expected / True, (1 - True) / (1 - Expected));
    }
}
