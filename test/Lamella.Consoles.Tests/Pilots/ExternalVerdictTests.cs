namespace Lamella.Consoles.Tests;

/// <summary>The rival and the slides alone are tested on the patients who give the headline.</summary>
[Trait("Tier", "long")]
public sealed class ExternalVerdictTests : ProjectTests
{
    private const int AtHome = 60;

    private static readonly List<int> All = [.. Enumerable.Range(0, 100)];

    private string Results => Path.Combine(Pilot, "results");

    [Fact]
    public async Task A_rival_that_is_perfect_only_at_the_external_hospital_is_compared_there()
    {
        WriteStudy();
        await RunPilotAsync("features", "--outcome", "response", "--predictors", "age", "--external", "cohort=away");

        var output = await RunPilotAsync("features", "--rival", "reader");

        var rival = ReadRival();
        var external = ReadFigure(Pilot, "external").GetProperty("value").GetDouble();
        Assert.Equal((true, 40), (rival.GetProperty("isExternal").GetBoolean(), rival.GetProperty("patients").GetInt32()));
        Assert.Equal(external - 1, rival.GetProperty("difference").GetProperty("mean").GetDouble(), 1e-6);
        Assert.True(rival.GetProperty("differenceInTraining").GetProperty("low").GetDouble() > 0);
        Assert.DoesNotMatch(@"predicts\s+better", output);
    }

    [Fact]
    public async Task A_later_cohort_decides_if_it_has_the_column_and_otherwise_the_verdict_names_its_patients()
    {
        WriteTable(Table, "patient,age,response,reader", All.Take(AtHome), i => $"{DescribePatient(i)},{ReadingOf(i)}");
        WriteBags("features", All.Take(AtHome));
        WriteBags("second", All.Skip(AtHome));
        await RunPilotAsync("features", "--outcome", "response", "--rival", "reader");
        string[] validate = ["validate", Pilot, "--slides", PathOf("second"), "--table", PathOf("second.csv")];

        WriteTable(PathOf("second.csv"), "patient,age,response", All.Skip(AtHome), DescribePatient);
        await RunAsync(typed: null, validate);
        Assert.Contains("This rests on the training patients alone.", ReadReport(Pilot));

        WriteTable(PathOf("second.csv"), "patient,age,response,reader", All.Skip(AtHome), i => $"{DescribePatient(i)},{ReadingOf(i)}");
        await RunAsync(typed: null, validate);
        Assert.True(ReadRival().GetProperty("isExternal").GetBoolean());
    }

    [Theory]
    [InlineData("low,intermediate,high", "low,high", null)]
    [InlineData("low,intermediate,high", "negative,positive", "has 'negative', which the study's own column lacks")]
    [InlineData("1,2,3", "20,80", "another scale")]
    public async Task A_cohort_is_compared_only_on_the_studys_scale(string ofStudy, string ofCohort, string? refusal)
    {
        WriteTable(Table, "patient,age,response,reader", All.Take(AtHome), i => $"{DescribePatient(i)},{ofStudy.Split(',')[i % 3]}");
        WriteTable(PathOf("second.csv"), "patient,age,response,reader", All.Skip(AtHome),
            i => $"{DescribePatient(i)},{ofCohort.Split(',')[1 - (i % 2)]}");
        WriteBags("features", All.Take(AtHome));
        WriteBags("second", All.Skip(AtHome));
        await RunPilotAsync("features", "--outcome", "response", "--rival", "reader");

        var output = await RunAsync(typed: null, "validate", Pilot, "--slides", PathOf("second"), "--table", PathOf("second.csv"));

        Assert.Equal(refusal is null, ReadRival().GetProperty("isExternal").GetBoolean());
        if (refusal is null)
            Assert.False(ReadRival().GetProperty("isReversed").GetBoolean());
        else
            Assert.Contains(refusal, output);
    }

    [Fact]
    public async Task The_slides_alone_get_the_external_scores_of_a_regression_that_never_had_clinical_data()
    {
        WriteStudy();
        await RunPilotAsync("features", "--outcome", "response", "--external", "cohort=away");
        var expected = ReadScores("federated-regression-*");

        var output = await RunPilotAsync("features", "--predictors", "age");

        var scores = ReadScores("slides-alone-*");
        Assert.Equal(40, scores.Count);

        // Only a released model is rescaled, which multiplies and shifts its log odds.
        var pairs = expected.Select(score => (Released: ToLogOdds(score.Value), Alone: ToLogOdds(scores[score.Key]))).ToList();
        var correlation = MathNet.Numerics.Statistics.Correlation.Pearson(pairs.Select(pair => pair.Released),
            pairs.Select(pair => pair.Alone));
        Assert.InRange(correlation, 0.999, 1.001);
        Assert.Matches(@"(?m)^slides alone +\d\.\d{3} \S+ +\d\.\d{3}", output);
    }

    /// <summary>The reader guesses at home, and is always right elsewhere.</summary>
    private static int ReadingOf(int i) => (i / 2 * 13 % 17) + (i >= AtHome && i % 2 == 0 ? 20 : 0);

    private static double ToLogOdds(double risk) => Math.Log(risk / (1 - risk));

    private void WriteStudy()
    {
        WriteTable(Table, "patient,age,response,cohort,reader", All,
            i => $"{DescribePatient(i)},{(i < AtHome ? "home" : "away")},{ReadingOf(i)}");
        WriteBags("features", All);
    }

    private Dictionary<string, double> ReadScores(string pattern) =>
        ReadRows(Directory.GetFiles(Path.Combine(Results, "cohorts", "away"), pattern).Single())
            .ToDictionary(row => row["id"], row => double.Parse(row["score"]));

    private JsonElement ReadRival() =>
        JsonElement.Parse(ReadExact(Pilot, "findings.json")).GetProperty("comparisons").GetProperty("rival");
}
