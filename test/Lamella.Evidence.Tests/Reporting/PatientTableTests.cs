namespace Lamella.Evidence.Tests;

/// <summary>Tests the table of patients with counts worked by hand.</summary>
public sealed class PatientTableTests
{
    private static readonly SiteId North = new("north"), Port = new("port");

    // Age, grade (low, high), death, days.
    private static readonly StudyPatient[] Patients =
    [
        new(North, "1", false, [50, 0], 1, 100), new(North, "2", false, [60, 1], 0, 200), new(North, "3", true, [70, 1], 0, 300),
        new(North, "4", false, [double.NaN, 1], 0, 400), new(Port, "1", false, [40, 0], 1, 50), new(Port, "2", true, [40, 0], 1, 60),
    ];

    [Fact]
    public void Counts_means_gaps_and_follow_up_are_those_of_the_patients()
    {
        Assert.Equal(
            [
                // Two hospitals; all, training and test patients.
                ["Patients", "4", "2", "6", "4", "2"],
                ["Events", "1 (25.0 %)", "2 (100.0 %)", "3 (50.0 %)", "2 (50.0 %)", "1 (50.0 %)"],
                // Censoring at 200, 300 and 400: half are still followed after 300. Nobody was censored at the other hospital.
                ["Median follow-up, by reverse Kaplan-Meier", "300", "not reached", "300", "200", "300"],
                ["age (years), mean (SD)", "60.0 (10.0)", "40.0 (0)", "52.0 (13.0)", "50.0 (10.0)", "55.0 (21.2)"],
                ["age, missing", "1 (25.0 %)", "0 (0.0 %)", "1 (16.7 %)", "1 (25.0 %)", "0 (0.0 %)"],
                ["grade = low", "1 (25.0 %)", "2 (100.0 %)", "3 (50.0 %)", "2 (50.0 %)", "1 (50.0 %)"],
                ["grade = high", "3 (75.0 %)", "0 (0.0 %)", "3 (50.0 %)", "2 (50.0 %)", "1 (50.0 %)"],
            ],
            Rows(minimumCell: 1));
    }

    [Fact]
    public void A_small_group_is_withheld_with_all_that_would_reveal_it()
    {
        var rows = Rows(minimumCell: 2).ToDictionary(r => r[0], r => r[1..]);

        // One patient of the first hospital has a low grade, and one has no age.
        Assert.Equal(["withheld", "2 (100.0 %)", "withheld", "withheld", "withheld"], rows["grade = low"]);
        Assert.Equal(["withheld", "0 (0.0 %)", "withheld", "withheld", "withheld"], rows["grade = high"]);
        Assert.Equal(["withheld", "0 (0.0 %)", "withheld", "withheld", "withheld"], rows["age, missing"]);

        // Two withheld hospitals together have three events, and their total reveals neither.
        Assert.Equal(["withheld", "withheld", "3 (50.0 %)", "withheld", "withheld"], rows["Events"]);
        Assert.Equal("60.0 (10.0)", rows["age (years), mean (SD)"][0]);
    }

    private static List<string[]> Rows(int minimumCell)
    {
        var protocol = ExampleStudies.Protocol(new SurvivalTask("days", "death"), sites: 2, minimumCell: minimumCell, seeds: 1);
        return [.. new PatientTable(ExampleReports.Model(protocol, testPerSite: 4) with
        {
            Patients = [.. Patients],
            Sites = [Site(North, 1, 3), Site(Port, 2, 0)],
        }).Rows().Select(row => (string[])[row.Label, .. row.Cells, .. row.Totals])];
    }

    private static SiteSummary Site(SiteId site, int events, int censored) =>
        new(site, events + censored, 0, [new OutcomeCount("event", events, 0), new OutcomeCount("censored", censored, 0)]);
}
