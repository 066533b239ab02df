namespace Lamella.Evidence;

/// <summary>Shows true classes by predicted class, shaded by share of the true class.</summary>
internal static class ConfusionTable
{
    /// <param name="subject">What has predicted.</param>
    public static XElement Draw(MulticlassTask task, ImmutableArray<ImmutableArray<int?>> counts, string subject)
    {
        var caption = $"Test patients by true class (rows) and predicted class (columns); {subject}. Shade and percentage: share of the "
            + "true class.";
        var rows = counts.Select((row, trueClass) => BuildRow(task.Classes[trueClass], row, trueClass));
        return El("div", Class("confusion"), Table(caption, ["True \\ predicted", .. task.Classes, "All"], rows));
    }

    private static object?[] BuildRow(string name, ImmutableArray<int?> known, int trueClass)
    {
        if (known.Contains(null))
            return [name, .. known.Select(count => count is null ? ReportFormat.Dash : $"{count:#,0}"), ReportFormat.Dash];

        var counts = known.OfType<int>().ToList();

        var total = counts.Sum();
        return [name, .. counts.Select((count, predicted) => BuildCell(count, total, isRight: predicted == trueClass)), $"{total:#,0}"];
    }

    private static XElement BuildCell(int count, int total, bool isRight)
    {
        var share = total == 0 ? 0 : (double)count / total;
        var percent = total == 0 ? ReportFormat.Dash : $"{100 * share:0} %";
        return El(
            "td",
            Class(isRight ? "right" : "wrong"),
            At("style", $"--share:{Math.Round(100 * share)}%"),
            El("b", $"{count:#,0}"),
            El("span", Class("sub"), percent));
    }
}
