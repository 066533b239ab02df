using System.Diagnostics;

namespace Lamella.Worker.Tests;

/// <summary>Who is recognised as a training patient: nearly everybody in a wide regression, hardly anybody in a narrow one.</summary>
public sealed class MembershipAttackTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData(30, 8, 18, 8, 15)]
    [InlineData(1000, 95, 100, 95, 100)]
    public void Columns_decide_how_many_of_650_patients_are_recognised(int columns, int minSums, int maxSums, int minModel, int maxModel)
    {
        var risk = Measure(MadeUpRegression.Study(columns), 650);
        Assert.InRange(risk.FromSums!.Value, minSums, maxSums);
        Assert.InRange(risk.FromModel!.Value, minModel, maxModel);
    }

    [Theory]
    [InlineData("multiclass")]
    [InlineData("survival")]
    [InlineData("regression")]
    public void Every_task_is_measured(string kind)
    {
        var outcome = new Variable { Name = "y", Type = VariableType.Number, KnownAt = KnownAt.Later, Spread = 2 };
        TaskSpec task = kind switch
        {
            "multiclass" => new MulticlassTask("y", ["a", "b", "c"]),
            "survival" => new SurvivalTask("t", "y"),
            _ => new RegressionTask("y"),
        };
        StudyProtocol Study(int columns)
        {
            var study = MadeUpRegression.Study(columns);
            var others = study.Dictionary.RemoveAll(variable => variable.Name == outcome.Name);
            return study with { Dictionary = others.Add(outcome), Task = task };
        }

        var (narrow, wide) = (Measure(Study(3), 200), Measure(Study(250), 200));
        Assert.InRange(narrow.FromSums!.Value, 5, 18);
        Assert.InRange(wide.FromSums!.Value, 80, 100);
        Assert.InRange(narrow.Outcomes!.OfMembers - narrow.Outcomes.OfOthers, -5, 8);
        Assert.InRange(wide.Outcomes!.OfMembers, 85, 100);
        Assert.InRange(wide.FromModel!.Value, 80, 100);
        Assert.InRange(wide.ModelOutcomes!.GetRevealed(), 20, 70);
        Assert.InRange(narrow.ModelOutcomes!.GetRevealed(), 0, 8);
    }

    [Fact]
    public void A_large_study_is_tried_on_a_sample_of_every_hospital()
    {
        var sample = MadeUpRegression.Create(MadeUpRegression.Study(2), 3000).Sample(0.25);
        Assert.Equal([250, 250, 250], sample.Hospitals.Select(patients => patients.Count));
    }

    [Fact]
    public void The_mean_of_the_folds_models_still_reveals_members_and_outcomes()
    {
        var blended = new LbfgsSpec { Name = "lbfgs", ChooseRidge = true, BlendRidge = true };
        var risk = Measure(MadeUpRegression.Study(200) with { Seeds = [1], Strategies = [blended] }, 90);
        Assert.InRange(risk.FromModel!.Value, 90, 100);
        Assert.InRange(risk.ModelOutcomes!.OfMembers, 95, 100);
    }

    /// <summary>The rows' mean square is 2, so the system is 3 a + b = 5 and a + 3 b = -1.</summary>
    [Fact]
    public void Shares_solve_the_penalised_system()
    {
        var solver = new ShareSolver(ShareSolver.ComputeGram([[1, 1, 0], [0, 1, 1]]), penalty: 0.5);
        Assert.Equal([2, -1], solver.Solve([5, -1]).Select(share => Math.Round(share, 9)));
    }

    /// <summary>The best possible guess of these outcomes is right for 70 % of the patients.</summary>
    [Theory]
    [InlineData(3, 650, 66, 75, 66, 75)]
    [InlineData(768, 210, 97, 100, 40, 62)]
    [InlineData(100, 20, 97, 100, 20, 80)]
    public void Outcomes_are_read_from_wide_sums_and_only_predicted_from_narrow_ones(int columns, int patients, int minRead, int maxRead,
        int minGuessed, int maxGuessed)
    {
        var outcomes = Measure(MadeUpRegression.Study(columns), patients).Outcomes!;
        Assert.InRange(outcomes.OfMembers, minRead, maxRead);
        Assert.InRange(outcomes.OfOthers, minGuessed, maxGuessed);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void A_hospital_of_very_few_patients_gives_its_outcomes_away(int patients) =>
        Assert.Equal(100, Measure(MadeUpRegression.Study(20), patients).Outcomes!.OfMembers);

    [Fact]
    public void Folds_reveal_more_than_one_fit()
    {
        var folds = MadeUpRegression.Study(120);
        var single = folds with { Split = new ColumnSplit() };
        var found = Measure(single, 300).FromSums;
        Assert.True(Measure(folds, 300).FromSums > found + 10);
    }

    [Fact]
    public void A_hospital_alone_finds_more_than_the_federation()
    {
        var all = MadeUpRegression.Create(MadeUpRegression.Study(60), 450);
        var (together, alone) = (MembershipAttack.Measure(all), MembershipAttack.Measure(all with { Hospitals = [all.Hospitals[0]] }));
        output.WriteLine($"{together}\n{alone}");
        Assert.True(alone.FromSums > together.FromSums);
    }

    [Fact]
    public void Patients_who_are_all_alike_are_found_as_often_as_by_guessing()
    {
        var made = MadeUpRegression.Create(MadeUpRegression.Study(4), 100);
        var risk = MembershipAttack.Measure(made with { Hospitals = [[.. Enumerable.Repeat(made.Hospitals[0][0], 100)]] });
        Assert.Equal(new MembershipRisk(100, 10, 10), risk with { Outcomes = null, RawOutcomes = null, ModelOutcomes = null });
    }

    [Fact]
    public void The_same_patients_give_the_same_figures() =>
        Assert.Equal(Measure(MadeUpRegression.Study(20), 60), Measure(MadeUpRegression.Study(20), 60));

    [Fact]
    public void Bad_luck_with_outsiders_reveals_no_outcome()
    {
        var risks = Enumerable.Range(10, 20).Select(columns => Measure(MadeUpRegression.Study(columns), patients: 20));

        var unlucky = risks.Where(risk => risk.RawOutcomes!.OfOthers < 50).ToList();

        Assert.NotEmpty(unlucky);
        Assert.All(unlucky, risk => Assert.Equal(new OutcomeRisk(risk.RawOutcomes!.OfMembers, 50), risk.WorstOutcomes));
    }

    [Fact]
    public void Too_few_patients_give_no_figure() => Assert.Equal(
        new MembershipRisk(49, null, null), Measure(MadeUpRegression.Study(5), 49) with { Outcomes = null, RawOutcomes = null });

    private MembershipRisk Measure(StudyProtocol study, int patients)
    {
        var (regression, start) = (MadeUpRegression.Create(study, patients), Stopwatch.GetTimestamp());
        var risk = MembershipAttack.Measure(regression);
        output.WriteLine($"{study.Inputs.Clinical.Length} columns: {risk}, {Stopwatch.GetElapsedTime(start).TotalSeconds:0.00} s");
        return risk;
    }
}
