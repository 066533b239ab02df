using Spectre.Console;

namespace Lamella.Cli;

/// <summary>Writes a table of the study's sites with patients by split and class.</summary>
internal static class SiteTable
{
    private const int Width = 120, MaxRows = 12;

    /// <summary>Writes the table; for many sites only one line, unless <paramref name="isVerbose"/>.</summary>
    /// <returns>Whether it was the table.</returns>
    public static bool Write(StudyProtocol protocol, IReadOnlyList<SiteCheckResult> sites, bool isVerbose, TextWriter output)
    {
        if (!isVerbose && sites.Count > MaxRows)
        {
            var read = sites.Select(s => s.Cohort?.Patients.ToList()).OfType<List<CohortPatient>>().ToList();
            if (read.Count > 0)
                output.WriteLine($"{read.Sum(s => s.Count):N0} patients ({Outcomes(protocol, [.. read.SelectMany(s => s)])}) at "
                    + $"{read.Count} "
                    + $"hospitals, from {read.Min(s => s.Count)} to {read.Max(s => s.Count):N0} at each. For each hospital, add: "
                    + "--verbose");
            return false;
        }

        var console = StyledOutput.For(output);
        console.Profile.Width = Math.Max(console.Profile.Width, Width);
        var table = new Table().AddColumns("site", "role", "train", "test", "outcome (train)", "outcome (test)");
        foreach (var site in sites)
        {
            var train = site.Cohort?.Train ?? [];
            var test = site.Cohort?.Test ?? [];
            if (protocol.Split is CrossValidation { TestSet: true } && site.Cohort is { } cohort)
                test = [.. cohort.Patients.ExceptBy(train.Select(patient => patient.Id), patient => patient.Id)];
            table.AddRow(
                new Text(site.Site.Id.Value),
                new Text(site.Site.Role == SiteRole.Train ? "train" : "external"),
                new Text(site.Cohort is null ? "?" : train.Length.ToString()),
                new Text(site.Cohort is null ? "?" : test.Length.ToString()),
                new Text(Outcomes(protocol, train)),
                new Text(Outcomes(protocol, test)));
        }

        console.Write(table);
        return true;
    }

    private static string Outcomes(StudyProtocol protocol, IReadOnlyCollection<CohortPatient> patients) => protocol.Task switch
    {
        _ when patients.Count == 0 => "",
        BinaryTask t => $"{t.PositiveName}: {patients.Count(p => p.OutcomeValue == 1)}, "
            + $"{new StudyWords(protocol).NegativeClass}: {patients.Count(p => p.OutcomeValue != 1)}",
        MulticlassTask t => string.Join(", ", t.Classes.Select((c, i) => $"{c}: {patients.Count(p => (int)p.OutcomeValue == i)}")),
        SurvivalTask => $"{patients.Count(p => p.OutcomeValue == 1)} events",
        _ => $"mean {patients.Average(p => p.OutcomeValue):G4}",
    };
}
