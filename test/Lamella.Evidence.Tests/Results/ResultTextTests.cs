namespace Lamella.Evidence.Tests;

public sealed class ResultTextTests
{
    [Fact]
    public void A_study_that_trains_gets_an_answer_also_without_other_models_and_a_test_of_a_finished_model_gets_none()
    {
        var training = ExampleStudies.Protocol(new BinaryTask("y", "yes"));
        var evaluation = training with
        {
            Start = new StartSpec(new string('a', 64)),
            Training = training.Training with { Rounds = 0 },
            Sites = [.. training.Sites.Select(s => s with { Role = SiteRole.External })],
        };
        Assert.Equal($"{Write(evaluation)}\n{VerdictText.GetHeadline(VerdictKind.Unknown)}\n", Write(training));
    }

    private static string Write(StudyProtocol protocol)
    {
        using var output = new StringWriter { NewLine = "\n" };
        ResultText.Write(output, protocol, new StudyComparisons(protocol.Study, "", MetricNames.Auc,
            [new ArmSummary(ArmNames.Federated, "fedavg", ScopeNames.MeanOfSites, 0.8, 0.01, 0.7, 0.9, 3, 120, Sites: 3)], []));
        return output.ToString();
    }
}
