namespace Lamella.Protocols.Tests;

/// <summary>A key that a new protocol omits gets the value of a draft.</summary>
public sealed class DefaultSettingsTests
{
    private static readonly string[] Protections =
        ["secureAggregation=~", "analyses.version=~", "reporting=~", "inputs.standardise=~", "stain=~"];

    [Theory]
    [InlineData("response.yaml", "analyses.exact=~")]
    [InlineData("response-private.yaml", "analyses=~")]
    [InlineData("slides.yaml", "models.regression.strategy.blendRidge=~")]
    public void A_draft_without_its_protections_is_the_same_study(string sample, string omitted)
    {
        var file = Path.Combine(SharedData.RepositoryRoot, "samples", sample);

        var stripped = ProtocolReader.ReadOrThrow(file, [.. Protections, omitted]);

        Assert.Equal(ProtocolEncoding.EncodeText(ProtocolReader.ReadOrThrow(file)), ProtocolEncoding.EncodeText(stripped));
    }

    [Fact]
    public void A_protocol_written_by_hand_has_masks_and_totals_and_merges_a_rare_grade()
    {
        var study = Read(StudyTexts.Valid);

        Assert.Equal(new SecureAggregationSpec { CommonCode = 30, MergeRareCodes = true }, study.SecureAggregation);
        Assert.Equal(4, study.Analyses!.Version);
        Assert.Equal(5, study.Reporting.MinimumCell);
        Assert.Equal(0.05, study.Reporting.Verdict!.Margin);
        Assert.False(study.IsRetired);
    }

    [Fact]
    public void Survival_gets_the_loss_that_small_hospitals_can_teach()
    {
        var text = StudyTexts.With("{kind: binary, outcome: relapse, positive: yes}", "{kind: survival, time: days, event: er}")
            .Replace("unit: days,", "unit: days, typical: 700, spread: 500,");

        Assert.Equal(new SurvivalTask("days", "er", CoxLoss.Exponential) { TypicalTime = 700 }, Read(text).Task);
    }

    [Fact]
    public void What_a_protocol_states_stays()
    {
        var study = Read(StudyTexts.With("standardise: federated", "standardise: none").Replace("years,", "years, typical: 60, spread: 9,")
            + "\nsecureAggregation: {commonCode: 50, mergeRareCodes: false}\nanalyses: {thresholds: [0.3]}\nreporting: {minimumCell: 8}");

        Assert.Equal(Standardisation.None, study.Inputs.Standardise);
        Assert.Equal(new SecureAggregationSpec { CommonCode = 50, MergeRareCodes = false }, study.SecureAggregation);
        Assert.Equal([0.3], study.Analyses!.Thresholds!.Value);
        Assert.Equal(8, study.Reporting.MinimumCell);
    }

    [Fact]
    public void A_study_that_has_begun_keeps_what_its_omitted_keys_meant()
    {
        var reading = ProtocolReader.Read(StudyTexts.Valid + "\nsecureAggregation: {}\nanalyses: {version: 2}");

        Assert.Equal(new SecureAggregationSpec(), reading.Begun[0].SecureAggregation);
        Assert.Equal((2, 4), (reading.Begun[0].Analyses!.Version!.Value, reading.Protocol!.Analyses!.Version!.Value));
        Assert.Equal(1, reading.Begun[0].Reporting.MinimumCell);
        Assert.Equal(3, Assert.Single(ProtocolReader.Read(StudyTexts.Valid).Begun).Analyses!.Version);
    }

    private static StudyProtocol Read(string text) => ProtocolReader.ParseOrThrow(text, "the test");
}
