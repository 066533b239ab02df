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
        var terminal = trail.Commands.First(command => command.Is("simulate") || command.Is("study fetch"));
        var passport = JsonNode.Parse(File.ReadAllText(Path.Combine(trail.Results, "passport", "passport.json")))!;
        var differences = FindMissing("The terminal", terminal.Output, answers.Take(1)).ToList();
        differences.AddRange(FindMissing("The passport", $"{passport["answer"]}", answers.Take(1)));

        // A terminal may be shorter than the report, but it says "Yes" to the same questions.
        var claims = answers.FindAll(answer => answer.StartsWith("Yes", StringComparison.Ordinal));
        differences.AddRange(FindMissing("The terminal", terminal.Output, claims));
        if (Regex.Count(terminal.Output, @"\bYes\b") > claims.Count)
            differences.Add("The terminal has a 'Yes' that the report lacks.");
        foreach (var page in Directory.Exists(trail.ConsolePages) ? Directory.GetFiles(trail.ConsolePages, "*.html") : [])
            differences.AddRange(FindMissing($"The {Path.GetFileNameWithoutExtension(page)}'s console", File.ReadAllText(page), answers));
        return differences;
    }

    private static IEnumerable<string> FindMissing(string place, string text, IEnumerable<string> answers) =>
        answers.Where(answer => !ReportPage.Normalise(text).Contains(answer)).Select(answer => $"{place} lacks the answer: {answer}");
}
