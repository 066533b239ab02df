using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>Terminal, consoles and passport give the report's answers.</summary>
internal sealed class SameAnswerRule : IShapeRule
{
    public IEnumerable<string> Judge(StudyTrail trail)
    {
        if (trail.ReadResults() is not { } results)
            return [];
        var answers = results.Report.Answers;
        var passport = JsonNode.Parse(File.ReadAllText(Path.Combine(trail.Results, "passport", "passport.json")))!;
        var differences = FindMissing("The passport", $"{passport["answer"]}", answers.Take(1)).ToList();

        // Between processes, the terminal only says where the report is.
        if (!trail.Shape.Has(Trait.Processes))
            differences.AddRange(JudgeTerminal(trail.Commands.First(command => command.Is("simulate")).Output, answers));
        foreach (var page in Directory.Exists(trail.ConsolePages) ? Directory.GetFiles(trail.ConsolePages, "*.html") : [])
            differences.AddRange(FindMissing($"The {Path.GetFileNameWithoutExtension(page)}'s console", File.ReadAllText(page), answers));
        return differences;
    }

    /// <summary>A terminal may be shorter than the report, but it has the first answer, and says "Yes" to the same questions.</summary>
    private static IEnumerable<string> JudgeTerminal(string output, List<string> answers)
    {
        var claims = answers.FindAll(answer => answer.StartsWith("Yes", StringComparison.Ordinal));
        if (Regex.Count(output, @"\bYes\b") > claims.Count)
            return ["The terminal has a 'Yes' that the report lacks."];
        return FindMissing("The terminal", output, answers.Take(1).Union(claims));
    }

    private static IEnumerable<string> FindMissing(string place, string text, IEnumerable<string> answers) =>
        answers.Where(answer => !ReportPage.Normalise(text).Contains(answer)).Select(answer => $"{place} lacks the answer: {answer}");
}
