namespace Lamella.Worker.Tests;

/// <summary>Columns that mislead a study, each with its fault, and plain ones without any.</summary>
public class VariableLookTests
{
    private const int Patients = 60;

    private static readonly SiteId North = new("north"), South = new("south"), West = new("west");

    /// <summary>A value of each patient, from the site, the patient's number and the outcome.</summary>
    private static readonly (string Name, VariableType Type, Func<SiteId, int, int, double> Value, (VariableFault,
        SiteId?)[] Faults)[] Columns =
    [
        ("age", VariableType.Number, (_, i, _) => 40 + (i * 7 % 41), []),
        ("age of few", VariableType.Number, (_, i, _) => i % 5 == 0 ? double.NaN : 40 + (i * 7 % 41), []),
        ("nodes", VariableType.Number, (_, i, _) => i % 4 == 0 ? 0 : i % 9, []),
        ("grade", VariableType.Code, (_, i, _) => i % 3, []),
        ("rare", VariableType.Number, (site, i, _) => site == North && i == 3 ? 1 : 0, []),
        ("cholesterol", VariableType.Number, (site, i, _) => site == South ? 0 : 150 + (i * 11 % 130), [(VariableFault.Outlier, null)]),
        ("pressure", VariableType.Number, (_, i, _) => i % 20 == 0 ? 999 : 110 + (i * 3 % 50), [(VariableFault.Outlier, null)]),
        ("weight", VariableType.Number, (_, i, _) => i % 20 == 0 ? 99999 : 50 + (i * 3 % 50), [(VariableFault.Outlier, null)]),
        ("unit", VariableType.Number, (site, i, _) => (site == West ? 10 : 1) * (20 + (i * 7 % 10)), [(VariableFault.Shift, West)]),
        ("stain", VariableType.Code, (site, i, _) => site == West ? 2 : i % 2, [(VariableFault.Constant, West)]),
        ("side", VariableType.Code, (site, i, _) => site == West ? (i % 20 == 0 ? 1 : 0) : i % 2, [(VariableFault.Shift, West)]),
        ("grade in words", VariableType.Code, (site, i, _) => (site == West ? 3 : 0) + (i % 3), [(VariableFault.OtherCodes, null)]),
        ("type", VariableType.Code, (site, i, _) => i % 10 == 0 ? 6 : (site == West ? 3 : 0) + (i % 3), [(VariableFault.Shift, West)]),
        ("ward", VariableType.Number, (_, _, _) => 7, [(VariableFault.Constant, null)]),
        ("score after", VariableType.Number, (_, i, y) => (10 * y) + (i * 3 % 11), [(VariableFault.PredictsOutcome, null)]),
        ("therapy", VariableType.Code, (_, i, y) => y == 0 ? 0 : 1 + (i % 2), [(VariableFault.PredictsOutcome, null)]),
        ("days to relapse", VariableType.Number, (_, i, y) => y == 0 ? double.NaN : i * 13 % 90,
            [(VariableFault.MissingValues, null), (VariableFault.PredictsOutcome, null)]),
        ("therapy of some", VariableType.Code, (site, i, _) => site == West && i % 5 != 0 ? double.NaN : i % 2,
            [(VariableFault.MissingValues, null)]),
        ("marker of some", VariableType.Number, (site, i, _) => site == West && i % 9 < 4 ? double.NaN : i * 7 % 41,
            [(VariableFault.MissingValues, null)]),
    ];

    [Fact]
    public void Each_column_has_its_faults_and_no_other()
    {
        var protocol = Protocol();
        var cohorts = new[] { North, South, West }.Select(CohortOf).ToList();
        for (var i = 0; i < Columns.Length; i++)
        {
            var found = new VariableReview(protocol, cohorts, i).Find().ToList();
            Assert.True(Columns[i].Faults.SequenceEqual(found.Select(f => (f.Fault, f.Site))),
                $"{Columns[i].Name}: {string.Join("; ", found)}");
        }
    }

    [Fact]
    public void Advice_says_where_to_write_it_and_in_full_digits()
    {
        var found = new VariableReview(Protocol(), [.. new[] { North, South, West }.Select(CohortOf)],
            Array.FindIndex(Columns, c => c.Name == "weight")).Find().Single();
        Assert.Contains("missing: [99999]", found.Words);
    }

    private static Cohort CohortOf(SiteId site)
    {
        var all = Enumerable.Range(0, Patients).Select(i =>
            new CohortPatient($"{site}-{i}", [.. Columns.Select(c => c.Value(site, i, OutcomeOf(i)))], OutcomeOf(i))).ToImmutableArray();
        return new Cohort(site, all[..40], all[40..], []) { Drawn = [], DrawnTests = [], Summed = [] };
    }

    private static int OutcomeOf(int patient) => patient * 7 % 10 < 4 ? 1 : 0;

    private static StudyProtocol Protocol() => SampleStudy.Of("look", [North, South, West], rounds: 1) with
    {
        Dictionary = [.. Columns.Select(c => new Variable
        {
            Name = c.Name,
            Type = c.Type,
            Codes = c.Type == VariableType.Code ? ["a", "b", "c", "d", "e", "f", "g"] : [],
            KnownAt = KnownAt.Diagnosis
        })],
        Inputs = new InputSpec { Clinical = [.. Columns.Select(c => c.Name)] },
    };
}
