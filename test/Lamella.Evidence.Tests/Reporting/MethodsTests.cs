namespace Lamella.Evidence.Tests;

/// <summary>Tests that the methods say what was done, and nothing else.</summary>
public sealed class MethodsTests
{
    private static readonly StudyProtocol Slides = ExampleStudies.Protocol(new BinaryTask("y", "yes"));

    [Fact]
    public void Training_by_steps_names_its_optimiser_and_the_budget_of_the_other_models()
    {
        var text = Methods(Slides with { Baselines = new BaselineSpec { Epochs = 7, Batch = 4 } });

        Assert.Contains("10 rounds of 20 steps at each hospital, with batches of 8 patients", text);
        Assert.Contains("Adam (beta 0.9, 0.999), learning rate 0.001; its state is reset between rounds", text);
        Assert.Contains("proximal term of weight 0.1", text);
        Assert.Contains("7 passes over the training patients, with batches of 4 patients", text);
        // With their biases: embedding 8,320, attention 33,153, hidden layers 16,512 and 8,256, output 65; age and two grades 3.
        Assert.Contains("66,309 parameters", text);
    }

    [Theory]
    [InlineData(10.0, "ridge penalty 10 ")]
    [InlineData(null, "ridge penalty 0.3 ")]
    public void A_regression_has_a_penalty_and_no_learning_rate_or_batches(double? ridge, string penalty)
    {
        var text = Methods(ExampleStudies.Protocol(new SurvivalTask("days", "death")) with
        {
            Inputs = new InputSpec { Clinical = ["age", "grade"] },
            Model = HeadPresets.Create("cox"),
            Strategies = [new LbfgsSpec { Name = "L-BFGS", Ridge = ridge }],
        });

        Assert.Contains("proportional hazards regression with 4 parameters", text);
        Assert.Contains(penalty, text);
        Assert.Contains("without batches or a learning rate", text);
        Assert.DoesNotContain("Adam", text);
        Assert.DoesNotContain("learning rate 0", text);
    }

    [Theory]
    [InlineData(null, "The sums cover all patients of these hospitals")]
    [InlineData(3ul, "The sums cover the training patients")]
    public void Sums_over_hospitals_say_whose_values_they_cover(ulong? seed, string expected)
    {
        var text = Methods(Slides with
        {
            Inputs = Slides.Inputs with { Standardise = Standardisation.Federated },
            Split = new SeededSplit(0.3, seed),
        });
        Assert.Contains(expected, text);
    }

    private static string Methods(StudyProtocol protocol) =>
        FindingsReader.Read(ExampleReports.Model(protocol, testPerSite: 10)) is var view
            ? MethodsSection.Build(view).Value + SupplementSection.Build(view).Value : "";
}
