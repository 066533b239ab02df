namespace Lamella.Pathology.Tests;

public sealed class SplitTests : CohortTests
{
    public SplitTests() => WritePatients(Enumerable.Range(0, 40));

    [Fact]
    public void A_seeded_split_holds_the_share_in_every_class_and_the_order_of_the_file_changes_nothing()
    {
        var cohort = Read();
        WritePatients(Enumerable.Range(0, 40).Reverse());
        var reversed = Read();

        Assert.Equal((30, 10), (cohort.Train.Length, cohort.Test.Length));
        Assert.InRange(cohort.Test.Count(p => p.OutcomeValue == 1), 2, 3);
        Assert.Empty(cohort.Train.Select(p => p.Id).Intersect(cohort.Test.Select(p => p.Id)));
        Assert.Equal(cohort.Train.Select(p => p.Id), reversed.Train.Select(p => p.Id));
    }

    [Fact]
    public void The_seed_of_the_run_draws_the_split_unless_the_protocol_fixes_it()
    {
        Assert.NotEqual(Ids(Read(1).Test), Ids(Read(2).Test));
        Protocol = Protocol with { Split = new SeededSplit(0.25, 9) };
        Assert.Equal(Ids(Read(1).Test), Ids(Read(2).Test));
    }

    [Fact]
    public void Folds_cover_every_patient_once_and_are_stratified()
    {
        Protocol = Protocol with { Split = new CrossValidation(5) };
        var cohort = Read();

        var dealt = cohort.DealFolds!(3);

        Assert.Equal(40, dealt.Count);
        var folds = cohort.Test.GroupBy(p => dealt[p.Id]);
        Assert.All(folds, fold => Assert.Equal((8, 2), (fold.Count(), fold.Count(p => p.OutcomeValue == 1))));
    }

    [Fact]
    public void A_limit_draws_training_patients_of_each_class_and_says_so()
    {
        Map = Map with { Limit = new TrainingLimit(8, 6) };
        var cohort = Read();

        Assert.Equal((8, 6), (cohort.Train.Length, cohort.Train.Count(p => p.OutcomeValue == 1)));
        Assert.Equal(10, cohort.Test.Length);
        Assert.Contains(cohort.Notes, n => n.Contains("8 of 30"));

        Map = Map with { Limit = new TrainingLimit(20, 20) };
        Assert.ThrowsCode(ErrorCodes.MapInvalid, () => Read());
    }

    [Fact]
    public void The_negative_control_permutes_training_outcomes_only()
    {
        var plain = Read();
        Protocol = Protocol with { Reporting = new ReportingSpec { PermuteOutcome = true } };
        var permuted = Read();

        Assert.Equal(Ids(plain.Train), Ids(permuted.Train));
        Assert.NotEqual(plain.Train.Select(p => p.OutcomeValue), permuted.Train.Select(p => p.OutcomeValue));
        Assert.Equal(plain.Train.Sum(p => p.OutcomeValue), permuted.Train.Sum(p => p.OutcomeValue));
        Assert.Equal(plain.Test.Select(p => p.OutcomeValue), permuted.Test.Select(p => p.OutcomeValue));
    }

    private static string[] Ids(IEnumerable<CohortPatient> patients) => [.. patients.Select(p => p.Id)];

    private void WritePatients(IEnumerable<int> numbers)
    {
        var text = new StringBuilder("id,age,grade,relapse\n");
        foreach (var i in numbers)
            text.Append($"p{i:00},{40 + i},G{1 + (i % 3)},{(i % 4 == 0 ? "yes" : "no")}\n");
        Write("patients.csv", text.ToString());
    }
}
