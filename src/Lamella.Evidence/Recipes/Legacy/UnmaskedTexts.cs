namespace Lamella.Evidence;

/// <summary>The texts of the <see cref="SignedFiguresRecipe"/> without secure aggregation.</summary>
internal sealed class UnmaskedTexts(StudyProtocol protocol) : SignedFiguresTexts(protocol)
{
    public override string DescribeExactSums() => "";

    protected override string NameUpdateRecipients() => "the coordinator only";

    public override string DescribeUpdateRetention(DossierSubject subject) => "until the round is recorded, then deleted";

    public override string? FindUse(DossierSubject subject, string statement, string field) => (statement, field) switch
    {
        ("mask-key-offered", _) => FieldUse.NotAsked,
        ("update-submitted", "loss") => StatementTexts.Figure(subject, SiteMetrics.TrainingLoss),
        ("update-submitted", "holdoutLoss" or "holdoutSamples") => StatementTexts.Figure(subject, SiteMetrics.HoldoutLoss),
        _ => base.FindUse(subject, statement, field),
    };

    public override IEnumerable<DossierRetention> ListRecords() => [];

    public override string DescribeExchange(ReportModel report) => Protocol.Setting.DescribeExchange(hasMasks: false);

    public override IEnumerable<string> DescribePrivacy(ReportModel report) => [];
}
