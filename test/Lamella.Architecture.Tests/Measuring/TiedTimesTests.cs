namespace Lamella.Architecture.Tests;

/// <summary>The C-index from patients and from totals, against concordance_index of lifelines 0.30.3 on the same patients.</summary>
public sealed class TiedTimesTests
{
    [Theory]
    [InlineData(12, 0.8033281)]
    [InlineData(1, 0.7702990)]
    [InlineData(0, 0.7662233)]
    public void Every_C_index_counts_tied_times_as_Harrell_does(int months, double expected)
    {
        var patients = TiedTimesBenchmark.Draw(600, months, seed: 7001);
        var exact = TiedTimesBenchmark.Tally(patients, seed: 1);
        var ofPatients = PatientMetric.Measure(SmallStudy.Survival, patients)!;

        Assert.Equal(expected, ofPatients.Value, tolerance: 1e-6);
        Assert.Equal(expected, exact.Overall!.Value, tolerance: 0.006);
        Assert.Equal(expected, exact.Within!.Figure.Value, tolerance: 0.01);
        Assert.Equal(expected, TiedTimesBenchmark.TallyPrivately(patients, seed: 1).Overall!.Value, tolerance: 0.02);
        Assert.Equal(1, exact.Overall.SamplingVariance / ofPatients.SamplingVariance, tolerance: 0.25);
    }

    [Fact]
    public void Held_out_patients_with_tied_times_get_Harrells_figure()
    {
        var study = new HeldOutStudy(SmallStudy.Survival, 600, hospitals: 2, seed: 3);
        var patients = study.Describe(study.Patients).Scored;

        var figures = study.Tally();

        Assert.Equal(ConcordanceIndex.Of(patients.Time, patients.Outcome, patients.Scores)!.Value, figures.Overall!.Value, tolerance: 0.01);
    }
}
