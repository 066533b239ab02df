namespace Lamella.Federation;

/// <summary>The purposes of random streams; each purpose has a single use.</summary>
internal static class Purposes
{
    /// <summary>Initial weights; step is the parameter's ordinal. Site is empty, because all sites start with the same weights.</summary>
    public const string InitialWeights = "initial-weights";

    /// <summary>Order of training rows; step is the epoch.</summary>
    public const string Batches = "batches";

    /// <summary>The noise on the sums that describe the variables of a model that is given away.</summary>
    public const string GivenDictionary = "given-dictionary";

    /// <summary>The noise on the sums of its fit; step is the round.</summary>
    public const string GivenFit = "given-fit";

    /// <summary>Dropout masks; step is the training step.</summary>
    public const string Dropout = "dropout";

    /// <summary>Tiles of a patient with more than the maximum; site is the patient's id.</summary>
    public const string Tiles = "tiles";

    /// <summary>Tiles that a training step sees; step is the training step.</summary>
    public const string StepTiles = "step-tiles";

    /// <summary>Split into training and test patients.</summary>
    public const string Split = "split";

    /// <summary>Selection of a limited number of training rows.</summary>
    public const string TrainingLimit = "limit";

    /// <summary>Validation set of early stopping.</summary>
    public const string Validation = "holdout";

    /// <summary>Who stands in for patients who withdrew consent after their sums were asked for.</summary>
    public const string StandIns = "stand-ins";

    /// <summary>Bootstrap replicates; step is the replicate.</summary>
    public const string Bootstrap = "bootstrap";

    /// <summary>Permuted outcomes of the negative control.</summary>
    public const string Permutation = "permutation";

    /// <summary>Synthetic slides and patients.</summary>
    public const string Synthetic = "synthetic";

    /// <summary>Held-out patients, weights and noise of a privacy audit.</summary>
    public const string Audit = "audit";

    /// <summary>The weight of each patient in a perturbed regression.</summary>
    public const string SecretWeights = "secret-weights";

    /// <summary>Noise on the counts of codes.</summary>
    public const string CountNoise = "count-noise";

    /// <summary>The noise on a sum of gradients; step is the round.</summary>
    public const string GradientNoise = "gradient-noise";

    /// <summary>Noise on the number of training patients, under differential privacy.</summary>
    internal const string PatientCountNoise = "patient-count-noise";

    /// <summary>The salt of the hashes of a hospital's own models.</summary>
    internal const string ModelSalt = "model-salt";

    /// <summary>Noise on the cells of a tally.</summary>
    internal const string TallyNoise = "tally-noise";

    /// <summary>Noise on the counts that answer a question.</summary>
    internal const string AnswerNoise = "answer-noise";

    /// <summary>The made-up patients of a rehearsal.</summary>
    internal const string Rehearsal = "rehearsal";

    /// <summary>The fold with which a hospital begins to deal its patients.</summary>
    internal const string FirstFold = "first-fold";

    /// <summary>Noise on the scale of a passport's inputs.</summary>
    internal const string PublishedScale = "published-scale";

    /// <summary>Noise on a hospital's sums for scaling.</summary>
    internal const string ScaleNoise = "scale-noise";
}
