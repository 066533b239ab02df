namespace Lamella.Evidence;

/// <summary>What the texts need to know about a protocol, and the one place that finds those of its recipe (ADR 44).</summary>
internal static class RecipeWording
{
    extension(StudyProtocol protocol)
    {
        public StudySetting Setting =>
            new(IsJoint: protocol.IsEvaluation ? !protocol.IsOwnValidation : protocol.Sites.Length > 1, IsTest: protocol.IsEvaluation)
            {
                IsPooled = protocol.IsPooled,
            };

        /// <summary>Gets whether differential privacy covers all that leaves a hospital.</summary>
        public bool IsPrivate => protocol.Plan.Guarantee is not null;

        /// <summary>Gets whether every patient of the main hospitals is tested, so that their number is known exactly.</summary>
        public bool TestsEveryPatient => protocol.IsEvaluation || protocol.Split is CrossValidation;

        /// <summary>Gets the study that it trains again with further patients; null for none.</summary>
        public string? RetrainedStudy => protocol.IsEvaluation ? null : protocol.Updates;

        /// <summary>Gets a local study as its own computer runs it, where nothing is withheld.</summary>
        public StudyProtocol WithoutWithholding() => protocol with
        {
            Reporting = protocol.Reporting with { MinimumCell = 1 },
            IsOwnValidation = protocol.IsEvaluation && !protocol.IsPooled,
        };

        /// <summary>Gets what hospitals and readers are told. There is no default, which could promise what a recipe lacks.</summary>
        public RecipeTexts Texts => protocol.Plan.Recipe switch
        {
            MaskedRecipe => new MaskedTexts(protocol),
            GuaranteeRecipe => new GuaranteeTexts(protocol),
            var other => throw new NotSupportedException($"The recipe {other.GetType().Name} has no texts."),
        };
    }
}
