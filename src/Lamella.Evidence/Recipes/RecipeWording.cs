namespace Lamella.Evidence;

/// <summary>The one place that finds the texts of a recipe (ADR 44).</summary>
internal static class RecipeWording
{
    extension(StudyProtocol protocol)
    {
        /// <inheritdoc cref="StudySetting.Of"/>
        public StudySetting Setting => StudySetting.Of(protocol);

        /// <summary>Gets what hospitals and readers are told. There is no default, which could promise what a recipe lacks.</summary>
        public RecipeTexts Texts => protocol.Plan.Recipe switch
        {
            MaskedRecipe => new MaskedTexts(protocol),
            GuaranteeRecipe => new GuaranteeTexts(protocol),
            var other => throw new NotSupportedException($"The recipe {other.GetType().Name} has no texts."),
        };
    }
}
