using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>The range to which a report's methods say that a numeric outcome and its predictions were clipped.</summary>
internal sealed record ClippedRange(double Low, double High)
{
    private const string Statement = "Outcomes and predictions were clipped at five declared spreads";

    private const double Spreads = 5;

    /// <returns>Null if the report states no such range.</returns>
    public static ClippedRange? Read(string report, string protocol)
    {
        if (!report.Contains(Statement))
            return null;

        var outcome = Regex.Match(protocol, @"\{name: outcome,.*?\}").Value;
        var typical = ReportPage.FindNumber(outcome, "typical: #")!.Value;
        var spread = ReportPage.FindNumber(outcome, "spread: #")!.Value;
        return new ClippedRange(typical - (Spreads * spread), typical + (Spreads * spread));
    }

    public TestedPatient Clip(TestedPatient row) => row with { Outcome = Clip(row.Outcome), Scores = [.. row.Scores.Select(Clip)] };

    private double Clip(double value) => Math.Clamp(value, Low, High);
}
