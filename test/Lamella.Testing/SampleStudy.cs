namespace Lamella.Testing;

/// <summary>
/// A small valid study that tests change by <c>with</c>: a logistic head on numbers, with masks and without perturbation.
/// </summary>
internal static class SampleStudy
{
    /// <summary>Gets the variable that the study predicts.</summary>
    public static Variable Outcome { get; } =
        new() { Name = "y", Type = VariableType.Code, Codes = ["no", "yes"], KnownAt = KnownAt.Later };

    /// <summary>Creates the study of these training sites.</summary>
    /// <param name="name">Name and title.</param>
    /// <param name="sites">The training sites.</param>
    /// <param name="rounds">Rounds of training.</param>
    /// <param name="variables">Number of variables: x, or x0, x1 and so on where there are several.</param>
    public static StudyProtocol Of(string name, IEnumerable<SiteId> sites, int rounds = 2, int variables = 1)
    {
        string[] names = variables == 1 ? ["x"] : [.. Enumerable.Range(0, variables).Select(i => $"x{i}")];
        return new()
        {
            Study = name,
            Title = name,
            Seeds = [1],
            Sites = [.. sites.Select(s => new SiteSpec(s, SiteRole.Train))],
            Dictionary =
            [
                .. names.Select(n => new Variable { Name = n, Type = VariableType.Number, KnownAt = KnownAt.Diagnosis }),
                Outcome,
            ],
            Task = new BinaryTask("y", "yes"),
            Inputs = new InputSpec { Clinical = [.. names] },
            Split = new ColumnSplit(),
            Model = HeadPresets.Create("logistic"),
            Training =
                new TrainingSpec { Rounds = rounds, RoundSteps = 10, Batch = 4, Optimiser = new OptimiserSpec { LearningRate = 0.1 } },
            Strategies = [new FedAvgSpec { Name = "fedavg" }],
            Baselines = new BaselineSpec(),
            SecureAggregation = new SecureAggregationSpec { Blur = false },
            Analyses = new AnalysesSpec { Version = AnalysesSpec.NewestVersion },
        };
    }

    /// <summary>Gets a study's state after its proposal: no site has answered.</summary>
    public static StudyState StateOf(StudyProtocol protocol)
    {
        var hash = ProtocolEncoding.Hash(protocol);
        return new StudyState(hash, protocol, new StudyProposed(hash, "", "research", SiteMetrics.AskedBy(protocol), "Dr Study"));
    }
}
