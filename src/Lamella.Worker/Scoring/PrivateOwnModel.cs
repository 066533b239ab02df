namespace Lamella.Worker;

/// <summary>
/// The model with which a hospital compares one that has differential privacy. Neither it nor its figure leaves the hospital, so it needs
/// no noise. It is the regression that a draft under an agreement has.
/// </summary>
/// <param name="study">The protocol of the private model.</param>
internal sealed class PrivateOwnModel(StudyProtocol study, SiteData data, SiteSource source, BagCache bags)
{
    private const int Folds = 5;

    /// <summary>Trains it, and scores some patients. One who trains is scored without her fold.</summary>
    /// <returns>Null if the hospital has too few patients for a model, or none to test.</returns>
    public SeedScores? Test(List<string> tested, CancellationToken cancellation)
    {
        if (data.Site.Role != SiteRole.Train || !data.HasOwnModel || tested.Count == 0)
            return null;

        var protocol = Describe();
        var loader = new SiteDataLoader(protocol, data.Site, source);
        loader.OpenBags(data.Cohort!);
        var patients = loader.Load(data.Cohort!, study.Seeds[0]).WithTotals(null);

        // Dealing in the order of the outcomes stratifies the folds.
        var byOutcome = patients.Train.OrderBy(patient => patient.Outcome.Value).ThenBy(patient => patient.Outcome.Time);
        var training = byOutcome.Select((patient, place) => patient with { Fold = place % Folds }).ToList();
        var method = protocol.Plan.Methods[0];
        var weights = RegressionFit.Choose(method, [training], cancellation).Weights;

        var candidates = training.Concat(patients.HeldOut).IntersectBy(tested, patient => patient.PatientId).ToList();
        using var trainer = new LocalTrainer(
            method.Shape, protocol.Task, protocol.Training, method.Optimiser, LearningOptions.Default, bags);
        var scores = TestScores.Predict(protocol, trainer, weights, candidates, cancellation);

        // The private model's figure takes all patients together.
        var scored = scores.Scored;
        return scores with { Scored = new ScoredPatients(scored.Outcome, scored.Scores, scored.Outputs, scored.Time) };
    }

    private StudyProtocol Describe()
    {
        var input = study.Inputs.Bags is { } read ? read with { Standardise = Standardisation.Site } : null;
        if (input is { Kind: BagKind.Tiles })
            input = input with { Pool = AveragedRegression.Pool };

        var joinsBoth = input is not null && !study.Inputs.Clinical.IsEmpty;
        return study with
        {
            Privacy = null,
            Inputs = study.Inputs with { Bags = input, Fusion = joinsBoth ? Fusion.Early : Fusion.None },
            Model = HeadPresets.Create("linear"),
            Strategies = [new LbfgsSpec { Name = ArmNames.OwnModels, ChooseRidge = true, BlendRidge = true }],
            Split = (CrossValidation)study.Split with { Folds = Folds },
        };
    }
}
