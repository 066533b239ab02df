namespace Lamella.Bench;

/// <summary>findings.json has the report's answers and figures, and gives each figure a value or a reason for its absence.</summary>
internal sealed class FindingsRule : IShapeRule
{
    public IEnumerable<string> Judge(StudyTrail trail)
    {
        foreach (var results in trail.ReadAllResults())
        {
            if (results.ReadFindings() is not { } findings)
                continue;
            foreach (var answer in results.Report.Answers.Except(findings.Answers))
                yield return $"It lacks the answer: {answer}";
            foreach (var figure in findings.Figures.Where(figure => (figure["value"] is null) == (figure["absence"] is null)))
                yield return $"The figure '{figure["kind"]}' needs either a value or a reason for its absence.";
            foreach (var printed in results.Report.Figures)
            {
                if (!findings.ListFigures().Any(figure => Math.Abs(figure.Value - printed.Value) <= AllowedError.Rounding))
                    yield return $"It lacks the {printed.Value:0.000} of {printed}.";
            }
        }
    }
}
