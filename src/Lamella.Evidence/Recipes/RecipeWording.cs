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

        /// <summary>Gets whether differential privacy covers all that leaves any hospital, in a training or a validation.</summary>
        public bool IsPrivate => !protocol.Plan.HasExactTotals;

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

        /// <summary>Gets what the study's main hospitals and the readers of its report are told.</summary>
        public RecipeTexts Texts => protocol.GetTexts(site: null);

        /// <summary>Gets what one hospital is told. One that only tests can have the guarantee beside others that lack it.</summary>
        /// <param name="site">Null for any of the study's main hospitals.</param>
        public RecipeTexts GetTexts(SiteId? site) =>
            protocol.Plan.HasGuarantee(site ?? protocol.MainSites.FirstOrDefault())
                ? new GuaranteeTexts(protocol) : new MaskedTexts(protocol);
    }
}
