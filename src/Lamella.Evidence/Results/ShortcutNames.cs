namespace Lamella.Evidence;

/// <summary>Names of models that a study is compared with to see whether it reads the tissue or something simpler.</summary>
internal static class ShortcutNames
{
    /// <summary>Predicts the outcome from the hospital alone.</summary>
    public const string Hospital = "hospital-only";

    /// <summary>Predicts the outcome from the number of tiles alone.</summary>
    public const string TileCount = "tile-count-only";

    /// <summary>Predicts the outcome from the clinical variables alone.</summary>
    public const string Clinical = "clinical-only";

    /// <summary>Tells the hospital from the inputs of the model: AUC of one hospital against the others.</summary>
    public const string Signature = "hospital-signature";
}
