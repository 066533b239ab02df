namespace Lamella.Protocols;

/// <summary>
/// The settings with which drafts train a network on tiles. Penalties limit overfitting, because a small study has too few events for
/// early stopping.
/// </summary>
/// <remarks>
/// The decay rises from 0, because a constant one keeps attention from finding a rare pattern. Plain ReLU units make the worst
/// studies worse. A ridge penalty on clinical weights would weaken a strong predictor. Fusion is late, so no hidden layer sees
/// clinical values.
/// Rounds also average Adam's second moments, because steps that each hospital scaled by itself would not add up to a step for all.
/// The fast bias absorbs each hospital's own rate of events. A slow one scores higher over all patients where tiny hospitals differ in
/// outcome, but predicts no better within hospitals (bench tiny-hospitals).
/// </remarks>
internal static class NetworkRecipe
{
    public const string Name = "network";

    /// <summary>Learning rate of the clinical weights and the last bias.</summary>
    private const double ClinicalRate = 0.1;

    /// <summary>The steps in which these learn alone, so that the slides only add what they lack: two rounds.</summary>
    private const int ClinicalSteps = 16;

    /// <summary>The last weight decay, times the training patients. Like a prior, it matters less as patients are added.</summary>
    private const double DecayOfAll = 3000;

    /// <summary>The penalty on clinical weights, times the training patients.</summary>
    private const double ClinicalPenaltyOfAll = 50;

    /// <summary>Smaller studies get the clinical penalty of this size.</summary>
    private const int MinPatients = 140;

    /// <summary>Smaller studies get the weight decay of this size, since a stronger one makes the predicted risks too cautious.</summary>
    private const int MinPatientsOfDecay = 200;

    /// <summary>Larger studies get the penalties of this size, since the number of steps then limits overfitting.</summary>
    private const int MaxPatients = 1000;

    /// <summary>The number of features for which <see cref="DecayOfAll"/> holds.</summary>
    private const double UsualFeatures = 192;

    /// <summary>Up to this many features need larger weights, and so a higher learning rate.</summary>
    private const int FewFeatures = 122;

    private static readonly (string Head, HeadOptions Options, double Rate, double RateForFew)[] Recipes =
    [
        ("attention", new() { Leaky = true }, 0.01, 0.015),
        ("deepmil", new(), 0.001, 0.005),
        ("chowder", new() { Width = 32, Hidden = [] }, 0.003, 0.015),
        ("weldon", new(), 0.001, 0.005),
        ("meanpool", new(), 0.001, 0.005),
        ("transformer", new() { Width = 64, Heads = 4, Layers = 1, FeedForward = 64 }, 0.001, 0.005),
        ("transmil", new() { Width = 64, Heads = 4, Landmarks = 64 }, 0.001, 0.005),
    ];

    /// <summary>Gets the heads that can be drafted; the first is the default.</summary>
    public static ImmutableArray<string> Heads { get; } = [.. Recipes.Select(r => r.Head)];

    /// <summary>Gets the options of a head as a protocol has them, after a comma; empty for none.</summary>
    public static string OptionsOf(string head)
    {
        if (!Heads.Contains(head))
            return "";

        var options = JsonSerializer.SerializeToElement(Recipes[Heads.IndexOf(head)].Options, JsonSerializerOptions.Web);
        var stated = options.EnumerateObject().Where(key => key.Value.ValueKind != JsonValueKind.Null);
        return string.Concat(stated.Select(key => $", {key.Name}: {key.Value.GetRawText()}"));
    }

    /// <param name="outcome">The scale of a numeric outcome; null for other tasks.</param>
    /// <param name="isFused">Whether the network also reads clinical variables.</param>
    /// <param name="patients">The patients who may train, at all hospitals together.</param>
    public static StudyModel Build(DraftOptions draft, OutcomeScale? outcome, bool isFused, int patients)
    {
        var recipe = Recipes.First(r => draft.Head.Length == 0 || r.Head == draft.Head);
        var size = Math.Clamp(patients, MinPatients, MaxPatients);
        var rate = draft.BagDimension <= FewFeatures ? recipe.RateForFew : recipe.Rate;
        var optimiser = BuildOptimiser(rate, Math.Max(size, MinPatientsOfDecay), draft.BagDimension);
        var model = HeadPresets.Create(recipe.Head, recipe.Options) with
        {
            ClinicalSpeed = Math.Round(ClinicalRate / optimiser.LearningRate, 1),
            ClinicalSteps = ClinicalSteps,
            ClinicalPenalty = isFused ? Math.Round(ClinicalPenaltyOfAll / size, 2) : null,
            OutcomeScale = outcome,
        };
        var training = new TrainingSpec
        {
            Rounds = 24,
            RoundSteps = 8,
            Batch = DraftModels.Batch,
            TilesPerStep = 256,
            Optimiser = optimiser,
        };
        return new StudyModel { Name = Name, Fusion = isFused ? Fusion.Late : Fusion.None, Model = model, Training = training };
    }

    /// <summary>The decay rises, because a strong one at the start would keep attention from finding a rare pattern.</summary>
    private static OptimiserSpec BuildOptimiser(double rate, int patients, int features)
    {
        // AdamW keeps each weight below 1 / decay. Few features need large weights, while further ones mostly repeat each other.
        var width = features / UsualFeatures;
        var decay = DecayOfAll / patients * Math.Min(width, Math.Cbrt(width));
        var wanted = new OptimiserSpec
        {
            Kind = OptimiserKind.AdamW,
            LearningRate = rate,
            WeightDecay = Math.Round(decay, 1),
            RisingDecay = true,
            Schedule = Schedule.Cosine,
            KeepState = true,
        };

        // At a higher rate, a round would forget its first steps, so that a hospital's policy would count only the last batch.
        var forgotten = wanted.MaxDecayedShare + (rate * FedProxSpec.UsualMu);
        var maxRate = rate * PolicyObjections.MaxForgottenShare / forgotten;
        return wanted with { LearningRate = Math.Min(rate, Math.Round(maxRate, 4, MidpointRounding.ToZero)) };
    }
}
