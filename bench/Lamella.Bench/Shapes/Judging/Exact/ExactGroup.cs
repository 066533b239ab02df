using System.Text.Json.Nodes;

namespace Lamella.Bench;

/// <summary>Compares what findings.json says about a group with exact totals with that group's predictions.</summary>
/// <param name="group">The group's entry in <c>groups</c>.</param>
/// <param name="effects">Its entry in <c>effects</c>.</param>
internal sealed class ExactGroup(JsonNode group, JsonNode effects, List<TestedPatient> patients)
{
    private const int MinPatients = 60, MinEvents = 15, ManyPatients = 120, MinAtRisk = 10;

    private readonly JsonNode curves = group["curves"]!;

    private bool IsSurvival => patients[0].Time is not null;

    private int Classes => Math.Max(2, patients[0].Scores.Count);

    /// <summary>Lists the counts that are not those of the predictions.</summary>
    public IEnumerable<string> FindFalseCounts() => ListCounts()
        .Where(count => count.Stated is not null && (double)count.Stated != count.True)
        .Select(count => $"{count.Name} is given as {count.Stated}, but is {count.True}.");

    /// <summary>Measures the errors for which the group is large enough. A withheld figure counts as a miss.</summary>
    /// <param name="figure">The stated AUC or C-index.</param>
    public IEnumerable<ExactError> Measure(double? figure, bool isPrimary)
    {
        var events = IsSurvival ? CountOutcome(1) : Enumerable.Range(0, Classes).Min(CountOutcome);
        if (patients.Count < MinPatients || events < MinEvents)
            yield break;

        var isLarge = patients.Count >= ManyPatients;
        var size = $"from {(isLarge ? ManyPatients : MinPatients)} patients";
        var error = figure - PlainMetrics.Concordance([patients], isStratified: false);
        if (IsSurvival)
            yield return ExactError.Of($"C-index {size}", error, isLarge ? 0.01 : 0.025);
        else
            yield return ExactError.Of($"AUC {size}", error, isLarge ? 0.005 : 0.02);
        if (!isPrimary)
            yield break;

        if (!IsSurvival)
        {
            var area = List(curves["classes"]).Average(one => (double?)GetArea(List(one["roc"])));
            yield return ExactError.Of($"ROC area {size}", area - figure, isLarge ? 0.015 : 0.04);
            yield break;
        }

        foreach (var distance in ListRiskGroups().Select(one => GetDistance(one.Curve, one.Members)).DefaultIfEmpty(null))
            yield return ExactError.Of("survival curve", distance, 0.02);
    }

    private static List<JsonNode> List(JsonNode? array) => [.. array?.AsArray().OfType<JsonNode>() ?? []];

    /// <summary>Lists a curve's points after its start. Of two at one time, the first is only the corner before the step.</summary>
    private static IEnumerable<JsonNode> ListSteps(JsonNode curve) =>
        List(curve["points"]).Skip(1).GroupBy(point => (float)point["time"]!, (_, points) => points.Last());

    private static double GetArea(List<JsonNode> roc) =>
        roc.Zip(roc.Skip(1), (a, b) => ((double)b["x"]! - (double)a["x"]!) * ((double)a["y"]! + (double)b["y"]!) / 2).Sum();

    /// <summary>Gets a curve's largest distance from the estimate of Kaplan and Meier; null if it has no step to compare.</summary>
    private static double? GetDistance(JsonNode curve, List<TestedPatient> members) => ListSteps(curve)
        .Where(point => (double)point["atRisk"]! >= MinAtRisk)
        .Max(point => (double?)Math.Abs((double)point["survival"]! - GetSurvival(members, (float)point["time"]!)));

    private static double GetSurvival(List<TestedPatient> members, float end)
    {
        var survival = 1.0;
        foreach (var (time, events) in members.Where(one => one.Outcome == 1 && (float)one.Time! <= end).CountBy(one => one.Time!.Value))
            survival *= 1 - ((double)events / members.Count(one => one.Time >= time));
        return survival;
    }

    private static int Predict(TestedPatient patient) => patient.Scores.Index().MaxBy(score => score.Item).Index;

    /// <summary>At the end of all follow-up, those who have reached it count, unless the curve has a step for every patient.</summary>
    private bool IsAtRisk(TestedPatient patient, float time, JsonNode curve)
    {
        var own = (float)patient.Time!;
        var hasCorners = ListSteps(curve).Count() < List(curve["points"]).Count - 1;
        if (own != time || hasCorners)
            return own > time;
        return patients.TrueForAll(other => (float)other.Time! <= time);
    }

    private int CountOutcome(int outcome) => patients.Count(patient => patient.Outcome == outcome);

    private IEnumerable<(JsonNode Curve, List<TestedPatient> Members)> ListRiskGroups()
    {
        var rest = patients.OrderBy(patient => patient.Scores[0]).ToList();
        foreach (var curve in effects["hasExactCurves"] is null ? [] : List(effects["curves"]))
        {
            var size = (int)curve["size"]!["patients"]!;
            yield return (curve, rest[..size]);
            rest = rest[size..];
        }
    }

    private IEnumerable<(string Name, JsonNode? Stated, int True)> ListCounts()
    {
        yield return ("The number analysed", group["flow"]?["analysed"], patients.Count);
        foreach (var (outcome, count) in List(group["outcomes"]).Index())
            yield return ($"The number with outcome {outcome}", count, CountOutcome(outcome));

        foreach (var (i, rates) in List(curves["rates"]).Index())
        {
            var positive = Classes > 2 ? i : 1;
            bool IsCalled(TestedPatient one) => Classes > 2 ? Predict(one) == i : (float)one.Scores[0] >= float.Parse($"{rates["name"]}");

            var cells = patients.ToLookup(one => (Has: one.Outcome == positive, Called: IsCalled(one)));
            yield return ("A number of true positives", rates["counts"]?["truePositives"], cells[(true, true)].Count());
            yield return ("A number of false positives", rates["counts"]?["falsePositives"], cells[(false, true)].Count());
            yield return ("A number of false negatives", rates["counts"]?["falseNegatives"], cells[(true, false)].Count());
            yield return ("A number of true negatives", rates["counts"]?["trueNegatives"], cells[(false, false)].Count());
        }

        foreach (var (curve, members) in ListRiskGroups())
        {
            yield return ("A risk group's number of events", curve["size"]!["events"], members.Count(one => one.Outcome == 1));
            foreach (var point in ListSteps(curve))
                yield return ("A number at risk", point["atRisk"], members.Count(one => IsAtRisk(one, (float)point["time"]!, curve)));
        }
    }
}
