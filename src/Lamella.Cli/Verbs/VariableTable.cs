using Spectre.Console;

namespace Lamella.Cli;

/// <summary>Writes a table of the study's predictors by hospital, with range, missing values and possible problems.</summary>
internal static class VariableTable
{
    private const int Width = 160;

    /// <summary>More hospitals do not fit side by side.</summary>
    private const int MaxHospitals = 5;

    /// <summary>More lines do not fit a screen.</summary>
    private const int MaxLines = 40, MaxTables = 2;

    /// <summary>Writes the table; of a long one only the findings, unless <paramref name="isVerbose"/>.</summary>
    public static void Write(IReadOnlyList<VariableReview> rows, IReadOnlyList<Cohort> cohorts, bool isVerbose, TextWriter output)
    {
        if (rows.Count == 0)
            return;
        var findings = rows.SelectMany(row => row.Find()).ToList();
        using var text = new StringWriter { NewLine = "\n" };
        var console = StyledOutput.For(text);
        console.Profile.Width = Width;
        foreach (var some in cohorts.Chunk(MaxHospitals))
        {
            // A finding about all hospitals is in the first table.
            var shown = findings.Where(f => some.Any(c => c.Site == (f.Site ?? cohorts[0].Site))).ToLookup(f => f.Variable, f => f.Words);
            var table = new Table().AddColumns(["variable", .. some.Select(c => Markup.Escape(c.Site.Value)), "check"]);
            foreach (var row in rows)
            {
                table.AddRow([new Text(row.Name), .. some.Select(c => new Text(row.Summary(c))),
                    new Text(string.Join("\n", shown[row.Name]))]);
            }

            console.Write(table);
            if (!isVerbose && (cohorts.Count > MaxTables * MaxHospitals || text.ToString().Count(c => c == '\n') > MaxLines))
            {
                WriteFindings(findings, rows.Count, output);
                return;
            }
        }

        output.Write(text.ToString());
    }

    /// <summary>Writes in full what may be an error in the data, then names the predictors in which hospitals differ.</summary>
    private static void WriteFindings(List<VariableFinding> findings, int predictors, TextWriter output)
    {
        var kinds = findings.ToLookup(f => f.Fault switch
        {
            VariableFault.MissingValues => "Often missing at a hospital",
            VariableFault.Constant => "The same for all patients of a hospital",
            VariableFault.Shift => "Very different between hospitals",
            _ => null,
        });
        foreach (var finding in kinds[null].OrderBy(f => f.Fault != VariableFault.PredictsOutcome))
            output.WriteLine($"{finding.Variable}: {finding.Words}.");
        foreach (var kind in kinds.Where(k => k.Key is not null))
            output.WriteLine($"{kind.Key}: {string.Join(", ", kind.Select(f => f.Variable).Distinct())}.");
        output.WriteLine($"No problems found in {predictors - findings.DistinctBy(f => f.Variable).Count()} of {predictors} predictors. "
            + "For the table of predictors by hospitals, add: --verbose");
    }
}
