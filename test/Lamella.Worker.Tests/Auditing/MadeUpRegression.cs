namespace Lamella.Worker.Tests;

/// <summary>Makes up a masked regression over three hospitals: independent normal columns, of which two predict the outcome.</summary>
internal static class MadeUpRegression
{
    private static readonly SiteId[] Sites = [new("north"), new("port"), new("river")];

    /// <summary>Gets a blurred study with five seeds of five folds.</summary>
    public static StudyProtocol Study(int columns) => SampleStudy.Of("audit", Sites, LbfgsSpec.MaxRounds, columns) with
    {
        Seeds = [1, 2, 3, 4, 5],
        Split = new CrossValidation(),
        Strategies = [new LbfgsSpec { Name = "lbfgs" }],
        SecureAggregation = new(),
    };

    /// <summary>Gets the study with differential privacy.</summary>
    public static StudyProtocol WithNoise(int columns, double epsilon) =>
        Protocols.GuaranteeSettings.Apply(Study(columns) with { Privacy = new() { Epsilon = epsilon } });

    public static AuditedRegression Create(StudyProtocol study, int patients, ulong seed = 1)
    {
        var random = new RandomStream(seed, "made-up", Purposes.Synthetic, 0);
        var all = Enumerable.Range(0, patients).Select(patient =>
        {
            float[] row = [.. study.Inputs.Clinical.Select(_ => (float)random.NextGaussian())];
            var risk = row[0] + (row[1] / 2) + (1.5 * random.NextGaussian());
            return new Example($"p{patient}", row, null, study.Task switch
            {
                SurvivalTask => new Outcome(random.NextInt(2), (float)Math.Exp(-risk)),
                RegressionTask => new Outcome((float)(50 + risk)),
                MulticlassTask => new Outcome(risk < -1 ? 0 : risk < 1 ? 1 : 2),
                _ => new Outcome(risk > 0 ? 1 : 0),
            })
            {
                // A private regression trains on the patients of its one fold.
                Fold = study.Privacy is null ? null : 0,
            };
        }).ToList();
        return new AuditedRegression(study.Plan.Methods[0], [.. all.Chunk((patients + Sites.Length - 1) / Sites.Length)]);
    }
}
