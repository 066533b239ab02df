using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>The checks of ids, exclusions and bags stop no honest study, and the inventory has the patients of the report.</summary>
internal sealed partial class InventoryRule : IShapeRule
{
    /// <summary>Gets whether a command warned of the ids, the exclusions or the bags. In a made-up study, that is always false.</summary>
    public static bool HasWarning(StudyTrail trail) => trail.Commands.Any(command => Doubt().IsMatch(command.Output));

    public IEnumerable<string> Judge(StudyTrail trail)
    {
        foreach (var stopped in trail.Commands.Where(command => command.Output.Contains("LML2009")))
            yield return $"The inventory has stopped the study: {stopped.Error}";

        var list = Path.Combine(trail.Results, "inventory.csv");
        if (trail.Shape.Has(Trait.Processes) || trail.ReadResults() is not { } results)
            yield break;

        var rows = PlainCsv.Read(list).Where(row => row["kind"] == "row" && row["used"] == "yes");
        var used = rows.DistinctBy(row => (row["hospital"], row["patient"])).Count();
        if (ReportPage.FindNumber(results.Report.Text, "study included # patients") is { } stated && stated != used)
            yield return $"The inventory has {used} patients, and the report {stated}.";
    }

    [GeneratedRegex("may be one person|Leaving out depends on the outcome|bags are on another scale")]
    private static partial Regex Doubt();
}
