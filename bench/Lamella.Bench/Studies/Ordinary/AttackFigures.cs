using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>Reads the results of the trial attacks from what <c>study check</c> tells a researcher.</summary>
internal static class AttackFigures
{
    private static readonly (string Name, string Pattern)[] Figures =
    [
        ("recognised-from-sums", @"recognised (\d+) % of the training patients from the sums"),
        ("recognised-from-model", @"(\d+) % from the final"),
        ("outcomes-read", @"read the outcome from the sums for (\d+) %"),
        ("outcomes-guessed", @"guessed it for (\d+) %"),
    ];

    /// <returns>A row for each figure that the output has.</returns>
    public static IEnumerable<BenchmarkRow> Read(string prefix, string output)
    {
        foreach (var (name, pattern) in Figures)
        {
            var match = Regex.Match(output, pattern);
            if (match.Success)
                yield return BenchmarkRow.Plain($"{prefix}/{name}", int.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture), "%");
        }
    }
}
