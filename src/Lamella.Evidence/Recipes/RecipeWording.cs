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
            PrivateCountsRecipe => new PrivateCountsTexts(protocol),
            PrivateStepsRecipe => new PrivateStepsTexts(protocol),
            SignedFiguresRecipe => protocol.Plan.Sum.IsMasked ? new SignedFiguresTexts(protocol) : new UnmaskedTexts(protocol),
            FirstTotalsRecipe => new FirstTotalsTexts(protocol),
            MaskedRecipe => new MaskedTexts(protocol),
            GuaranteeRecipe => new GuaranteeTexts(protocol),
            var other => throw new NotSupportedException($"The recipe {other.GetType().Name} has no texts."),
        };
    }
}
