namespace Lamella.Evidence;

/// <summary>The report from <see cref="PrivateCounts"/>: an AUC and, with enough patients, its curves.</summary>
internal sealed class PrivateCountsFindings(StudyProtocol protocol) : FirstTotalsFindings(protocol)
{
    public override IEnumerable<string> DescribeTest(FigureKind kind) => [GuaranteeFindings.Noisy];

    /// <inheritdoc cref="GuaranteeFindings.SelectSuspicious"/>
    public override double? SelectSuspicious(double? figure, double? lowerLimit) => lowerLimit;

    public override PredictionCurves ReadCurves(TalliedFigures figures)
    {
        var curves = base.ReadCurves(figures);
        if (curves.Absence is not null || figures.Patients >= PrivateCounts.MinForCurves)
            return curves;

        var reason = $"There are no curves: with fewer than {PrivateCounts.MinForCurves} test patients they would be mostly noise.";
        return new TalliedCurves(figures).Empty with { Rates = curves.Rates, CurvesAbsence = reason };
    }

    /// <summary>A hospital that only tests signs its own figures.</summary>
    public override string? FindOmission(FigureKind kind) =>
        kind == FigureKind.Hospital ? null : new GuaranteeFindings(Protocol).FindOmission(kind);

    public override string DescribeNeed(bool isHeldOut) => DescribeNeed(isHeldOut, "the noise of differential privacy");

    public override string DescribeAbsentExternal(string shortage, bool hasOverall) =>
        "With differential privacy, the hospitals that did not train send no totals. Their own figures are under "
        + "\u201CResults at each hospital\u201D.";
}
