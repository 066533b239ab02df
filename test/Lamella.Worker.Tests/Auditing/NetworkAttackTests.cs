namespace Lamella.Worker.Tests;

public sealed class NetworkAttackTests : FolderTests
{
    [Fact]
    public void The_audit_reports_the_network_where_the_regression_reveals_little()
    {
        var study = TrainingWays.Of("several", "inputs.bags={dimension: 48, standardise: noisy}");
        var source = TrainingWays.WriteHospital(Folder, "north", patients: 80, features: 48);
        var risk = PrivacyAudit.MeasureMembership(study, [(study.Sites[0], source.Shared())])!;
        Assert.InRange(risk.Outcomes!.GetRevealed(), 0, 10);
        Assert.InRange(risk.WorstOutcomes!.OfMembers, 90, 100);
        Assert.InRange(risk.WorstOutcomes.GetRevealed(), 25, 65);
        Assert.InRange(risk.FromSums!.Value, 80, 100);
        Assert.InRange(risk.FromModel!.Value, 50, 100);
    }

    [Theory]
    [InlineData("binary", 90)]
    [InlineData("classes", 90)]
    [InlineData("number", 80)]
    [InlineData("survival", 70)]
    public void Many_columns_reveal_outcomes_of_every_kind(string kind, int minRead)
    {
        var risk = Measure(kind, columns: 200, patients: 60);
        Assert.InRange(risk.FromModel!.Value, 50, 100);
        Assert.InRange(risk.ModelOutcomes!.OfMembers, minRead, 100);
        var read = risk.WorstOutcomes!;
        Assert.InRange(read.OfMembers, minRead, 100);
        Assert.InRange(read.OfOthers, 15, 65);
    }

    [Fact]
    public void Prediction_alone_does_not_count_as_revealed()
    {
        var risk = Measure("binary", columns: 2, patients: 300);
        Assert.InRange(risk.FromModel!.Value, 5, 20);
        Assert.InRange(risk.ModelOutcomes!.GetRevealed(), 0, 8);
        var read = risk.WorstOutcomes!;
        Assert.InRange(read.OfOthers, 60, 85);
        Assert.InRange(read.GetRevealed(), 0, 8);
    }

    [Fact]
    public void The_outcome_of_a_single_patient_is_read() =>
        Assert.Equal(100, Measure("binary", columns: 5, patients: 1).WorstOutcomes!.OfMembers);

    private static MembershipRisk Measure(string kind, int columns, int patients)
    {
        var study = MadeUpRegression.Study(columns);
        study = study with
        {
            Strategies = [new FedAvgSpec { Name = "steps" }],
            Training = TrainingWays.Of("steps", "training.optimiser.learningRate=0.01").Training,
            Model = study.Model with { OutcomeScale = kind == "number" ? new OutcomeScale(50, 2) : null },
            Task = kind switch
            {
                "classes" => new MulticlassTask("y", ["a", "b", "c"]),
                "number" => new RegressionTask("y"),
                "survival" => new SurvivalTask("t", "e"),
                _ => study.Task,
            },
        };
        var madeUp = MadeUpRegression.Create(study, patients);
        return NetworkAttack.TryMeasure(madeUp.Method, [.. madeUp.Hospitals.SelectMany(hospital => hospital)])!;
    }
}
