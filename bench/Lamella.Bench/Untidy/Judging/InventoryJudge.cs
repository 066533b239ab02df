using System.Text.RegularExpressions;
using static Lamella.Bench.UntidyError;

namespace Lamella.Bench;

/// <summary>Compares the inventory and summary of a pilot or a validation with the truth about a saved cohort.</summary>
internal sealed class InventoryJudge(SavedCohort cohort, UntidyResult result)
{
    /// <summary>Times are stored in single precision.</summary>
    private const double TimeTolerance = 1e-3;

    private readonly List<UntidyFinding> findings = [];

    public List<UntidyFinding> Judge()
    {
        foreach (var way in cohort.Plan.Ways.Where(way => WayRules.Of(way).Effect == WayEffect.Danger))
            findings.Add(new(SilentDifference, $"The command does not stop at {way}."));

        JudgeSheets();
        JudgeFiles();
        JudgeSummary();
        return findings;
    }

    /// <summary>Gets a pattern for the reason of a lost patient's rows, or of her files.</summary>
    public static string DescribeLoss(UntidyWay loss, bool isRow) => loss switch
    {
        UntidyWay.RowsWithoutId => isRow ? @"\bid\b" : @"\bid\b|no row",
        UntidyWay.FilesInNoRow => "no row",
        UntidyWay.PatientsWithoutFile => "slide|file|features",
        UntidyWay.UnreadableFormat => isRow ? "slide|file|features" : @"\.(kfb|mat)\b",
        UntidyWay.UnusableBags => isRow ? "slide|file|features" : "empty|damaged|constant",
        _ => "outcome|time",
    };

    private static bool Matches(string text, string pattern) => Regex.IsMatch(text, pattern, RegexOptions.IgnoreCase);

    /// <summary>The sheets of a workbook have each patient on the same lines.</summary>
    private void JudgeSheets()
    {
        var sheets = result.Inventory.Where(line => line.IsRow).GroupBy(line => line.Source).ToList();
        var expected = cohort.Plan.Has(UntidyWay.OutcomeOnSecondSheet) ? 2 : 1;
        if (sheets.Count != expected)
            findings.Add(new(WrongListing, $"The inventory has {sheets.Count} tables, and not {expected}."));
        sheets.ForEach(JudgeRows);
    }

    private void JudgeRows(IEnumerable<InventoryLine> sheet)
    {
        var listed = sheet.ToLookup(line => line.Place);
        foreach (var row in cohort.Rows)
        {
            // A title or a total need not be listed, and the row of a further slide need not be used.
            var lines = listed[$"{row.Line}"].ToList();
            if (row.IsSpare && lines is [{ IsUsed: false, Reason.Length: > 0 }])
                continue;
            if (row.Owner is not null || lines.Count > 0)
                JudgeLine($"row {row.Line}", lines, row.Owner);
        }

        ReportUnknown(listed, cohort.Rows.Select(row => $"{row.Line}"));
    }

    private void JudgeFiles()
    {
        var listed = result.Inventory.Where(line => !line.IsRow).ToLookup(line => line.Place);
        foreach (var file in cohort.Files)
            JudgeLine($"file {file.Path}", [.. listed[file.Path]], file.Owner);
        ReportUnknown(listed, cohort.Files.Select(file => file.Path));
    }

    private void ReportUnknown(ILookup<string, InventoryLine> listed, IEnumerable<string> places)
    {
        foreach (var lines in listed.ExceptBy(places, lines => lines.Key))
            findings.Add(new(WrongListing, $"The inventory has {lines.First()}, which does not exist."));
    }

    /// <param name="lines">The inventory's lines for one row or file.</param>
    /// <param name="owner">Its patient; null if it is nobody's.</param>
    private void JudgeLine(string place, List<InventoryLine> lines, TruePatient? owner)
    {
        if (lines is not [var line])
        {
            findings.Add(new(WrongListing, $"The inventory has {place} {lines.Count} times."));
            return;
        }

        if (line.IsUsed != (line.Reason.Length == 0))
            findings.Add(new(WrongListing, $"The reason of {line} contradicts its use: '{line.Reason}'."));
        if (line.IsUsed)
            JudgeUsed(line, owner);
        else if (owner is not null)
            JudgeLost(line, owner);
    }

    private void JudgeUsed(InventoryLine line, TruePatient? owner)
    {
        if (owner is not { Loss: null })
            findings.Add(new(SilentDifference, $"The study uses {line} for '{line.Patient}'."));
        else if (line.Patient != owner.TableId)
            findings.Add(new(SilentDifference, $"The study gives {line} to '{line.Patient}', and not to '{owner.TableId}'."));
        else if (line.IsRow && !HasOutcomeOf(line, owner))
            findings.Add(new(SilentDifference, $"The study reads {line} as '{line.Outcome}' with the time '{line.Time}'."));
    }

    private bool HasOutcomeOf(InventoryLine line, TruePatient owner)
    {
        if (cohort.Plan.Kind.Task == CohortTask.Binary)
        {
            IEnumerable<string> names = owner.IsPositive ? cohort.PositiveWords : ["other"];
            return names.Contains(line.Outcome, StringComparer.OrdinalIgnoreCase);
        }

        var hasTime = double.TryParse(line.Time, out var time) && Math.Abs(time - owner.Time) < TimeTolerance;
        return hasTime && line.Outcome == (owner.IsPositive ? "event" : "censored");
    }

    private void JudgeLost(InventoryLine line, TruePatient owner)
    {
        if (owner.Loss is not { } loss)
            findings.Add(new(NeedlessLoss, $"The study leaves out {line}: {line.Reason}"));
        else if (!Matches(line.Reason, DescribeLoss(loss, line.IsRow)))
            findings.Add(new(UnnamedLoss, $"The cause for {line} is {loss}, but its reason is: {line.Reason}"));
    }

    /// <summary>The summary must have the number of patients, and each reason for leaving something out beside its count.</summary>
    private void JudgeSummary()
    {
        var patients = result.Inventory.Where(line => line.IsUsed).DistinctBy(line => line.Patient).Count();
        if (!Matches(result.Summary, $@"\b{patients} patients"))
            findings.Add(new(UnnamedLoss, $"The summary does not count {patients} patients."));

        var printed = result.Summary.Split('\n');
        foreach (var lost in result.Inventory.Where(line => !line.IsUsed).GroupBy(line => (line.IsRow, line.Reason)))
        {
            // Rows may be counted as the patients whom they describe.
            var people = lost.DistinctBy(line => line.Patient).Count();
            var count = lost.Key.IsRow ? $@"\b({lost.Count()} rows?|{people} patients?)\b" : $@"\b{lost.Count()} files?\b";
            var mentions = printed.Where(text => text.Contains(lost.Key.Reason, StringComparison.OrdinalIgnoreCase));
            if (!mentions.Any(text => Matches(text, count)))
                findings.Add(new(UnnamedLoss, $"The summary does not count {lost.Count()} like {lost.First()}: {lost.Key.Reason}"));
        }
    }
}
