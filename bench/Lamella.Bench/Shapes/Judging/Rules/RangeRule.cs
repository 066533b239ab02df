using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>A report prints no impossible number.</summary>
internal sealed class RangeRule : IShapeRule
{
    private static readonly string[] AtMostOne =
    [
        "AUC", "C-index", "R\u00B2", "Sensitivity", "Specificity", "Positive predictive value", "Negative predictive value", "Net benefit",
    ];

    public IEnumerable<string> Judge(StudyTrail trail)
    {
        foreach (var report in trail.ReadAllResults().Select(results => results.Report))
        {
            if (Regex.Match(report.Text, @"\bNaN\b|Infinity|about -\d+| -\d+ (patients|hospitals)") is { Success: true } odd)
                yield return $"The report prints '{odd}'.";
            foreach (var heading in AtMostOne)
            {
                foreach (var cell in report.ListColumn(heading).Where(cell => ReportPage.FindNumber(cell, @"^(?=\d)#") > 1))
                    yield return $"{heading} cannot be {cell}.";
            }

            foreach (var figure in report.Figures.Where(figure => figure.Low > figure.Value))
                yield return $"{figure} lies below its own interval.";
        }
    }
}
