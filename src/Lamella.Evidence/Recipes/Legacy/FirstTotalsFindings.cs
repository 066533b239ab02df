namespace Lamella.Evidence;

/// <summary>The report from the totals of 0.3.0, in which each model stands alone, and external hospitals sign their totals.</summary>
internal class FirstTotalsFindings(StudyProtocol protocol) : RecipeFindings(protocol)
{
    public override IEnumerable<string> DescribeCentring(double? gain) => [];

    public override IReadOnlyList<ModelReport> ShareBaseline(IReadOnlyList<ModelReport> models) => models;

    public override string DescribeChoice(string metric) => $"the model on slides with the best {metric}";

    public override string DescribeAbsentExternal(string shortage, bool hasOverall) => hasOverall
        ? "The hospitals that did not train have no figure together: they have too few patients, or have not sent their totals."
        : "The hospitals that did not train have no figure together, because it needs that of the training hospitals.";
}
