using System.Runtime.InteropServices;
using Lamella.Protocols;

namespace Lamella.Worker.Tests;

/// <summary>What a hospital sends keeps the promises of the dossier, whatever the coordinator orders.</summary>
public sealed class GuaranteeTests : FolderTests
{
    [Fact]
    public void A_model_that_overflows_for_some_patients_makes_no_round_fail()
    {
        var study = TrainingWays.Of("private", "task={kind: regression, outcome: days}");

        // The output overflows for patients who are more than about 11 years from the typical age.
        var sums = Send(study, Load(study, 40), weights => weights[0] = 3e38f);

        Assert.All(sums, sum => Assert.InRange(sum, -100, 100));
    }

    [Theory]
    [InlineData("private")]
    [InlineData("perturbed-folds")]
    public void Two_models_of_one_round_get_different_noise(string way)
    {
        var study = TrainingWays.Of(way);
        var data = Load(study, 40);

        var (first, next) = (Send(study, data, _ => { }), Send(study, data, weights => weights[0] = 1e-6f));

        Assert.Equal(first, Send(study, data, _ => { }));
        Assert.True(first.Zip(next, (a, b) => Math.Abs(a - b)).Max() > 0.01);
    }

    [Fact]
    public void One_more_patient_does_not_decide_the_reported_number()
    {
        var study = TrainingWays.Of("private");
        var loader = new SiteDataLoader(study, study.Sites[0], TrainingWays.WriteHospital(PathOf("data"), "north", 160));
        var cohort = loader.ReadCohort(1);
        double ShareAbove100(int patients) => Enumerable.Range(0, 200).Average(secret =>
            new SiteDataLoader(study, study.Sites[0], new SiteSource(null!, "", "", SHA256.HashData([(byte)secret])))
                .GetReportedCounts(cohort with { Drawn = cohort.Drawn[..patients] }).Train > 100 ? 1 : 0);

        Assert.InRange(ShareAbove100(100), 0.35, 0.6);
        Assert.InRange(ShareAbove100(101) - ShareAbove100(100), 0, 0.15);
        Assert.Equal(0, ShareAbove100(75));
    }

    [Fact]
    public void Privacy_sends_no_sums_for_scaling()
    {
        var study = TrainingWays.Of("several-private", "inputs.standardise=federated");

        Assert.Equal((false, Standardisation.Declared, null), (study.NeedsSums, study.Inputs.Standardise, study.Inputs.Bags!.Standardise));
        var unscaled = ProtocolReader.Read(TrainingWays.TextOf("private").Replace("typical: 60, spread: 10, ", ""),
            ["inputs.standardise=federated", "privacy={epsilon: 5}"]);
        Assert.Contains("needs the size of these numbers: age", Assert.Single(unscaled.Faults).Wrong);
    }

    /// <summary>Google's dp_accounting gives 11.5 for a replaced record.</summary>
    [Fact]
    public void The_guarantee_names_its_neighbouring_relation() => Assert.Contains(
        "with and without one patient; for a changed record of a known participant it is 11.5.",
        Disclosure.DescribeGuarantee(TrainingWays.Of("private")));

    [Fact]
    public void The_hash_of_an_own_model_confirms_no_guessed_table()
    {
        var (study, hash) = (TrainingWays.Of("steps"), new string('a', 64));
        var data = Load(study, 10);
        var tested = new TestedModel(hash, new SeedScores(["a", "b"], new ScoredPatients([0, 1], [0.2f, 0.7f], 1)));
        List<string> Sign(ulong seed, byte secret) => [.. new SiteScoring(study,
            new RunId(hash, study.Strategies[0].Name, seed), data with { Draws = new DrawSource("north", SHA256.HashData([secret])) })
            .Score(_ => tested).Select(score => score.Model)];

        Assert.Equal(hash, Sign(1, 0)[0]);
        Assert.Equal(Sign(1, 0), Sign(1, 0));
        Assert.Distinct([hash, Sign(1, 0)[1], Sign(2, 0)[1], Sign(1, 1)[1]]);
    }

    private SiteData Load(StudyProtocol study, int patients, int features = 8) => new SiteDataLoader(study, study.Sites[0],
        TrainingWays.WriteHospital(PathOf("data"), "north", patients, features)).Load(study.Seeds[0]);

    /// <summary>Gets what the worker gives the site to mask in the first round, at weights of the coordinator's choice.</summary>
    private float[] Send(StudyProtocol study, SiteData data, Action<float[]> choose, int sites = 3)
    {
        var (run, shape) = (new RunId("", study.Strategies[0].Name, study.Seeds[0]), UpdateLayout.ShapeOf(study));
        var fits = study.Plan[run.Strategy].Layout.Fits!;
        var state = fits.Start(run.Seed);
        choose(state.Weights);
        var files = fits.Encode(state);
        var order = new RoundOrder(run, 1, RoundKind.Training, Hash(files[0]), Hash(files[1]), null, 40, [])
        {
            Attempt = new AttemptOrder(1, sites, [], KeepsState: false),
        };
        using var trainer = new LocalTrainer(shape, study.Task, study.Training);
        var (_, path) = new SiteRoundHandler(SiteRunPlan.Create(study, run, data, shape), trainer, new SiteStateStore(PathOf("state")))
            .Handle(order, new RoundInputs(new MemoryStream(files[0]), new MemoryStream(files[1])), null, default);
        return MemoryMarshal.Cast<byte, float>(File.ReadAllBytes(path).AsSpan(^(int)(4 * fits.Format.Count)..)).ToArray();

        static string Hash(byte[] file) => Convert.ToHexStringLower(SHA256.HashData(file));
    }
}
