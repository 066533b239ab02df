namespace Lamella.Evidence;

/// <summary>Reads the findings of a study with masked totals, which are the same in a simulation and between hospitals.</summary>
internal sealed class TotalsReader(ResultIndex results, TalliedFigures totals) : FindingsReader(results)
{
    protected override bool IsAtChance =>
        TalliedComparer.IsAtChance(Results.Model.Comparisons.Summaries.Where(summary => summary.Strategy == Results.Main), Results.Metric);

    protected override ReportAnswer AnswerTogether(ImmutableArray<ReportedFigure> figures)
    {
        if (figures.FindAbsence(FigureKind.MinusOwnModels) is { } absence)
            return VerdictText.Answer(Protocol, difference: null, [absence]);

        var difference = Results.Model.Comparisons.FindOverOwn()!;
        var hospitals = new HospitalShare(difference.Sites, Protocol);
        var evidence = $"The {Results.MetricName} of the federated model minus that of a hospital\u2019s own model is "
            + $"{ReportFormat.DifferenceWithInterval(difference)}, within {hospitals.WithPatients(difference.N, Protocol)}.";
        var tallied = totals.Tally.Hospitals.Length;
        if (hospitals.InMean < tallied)
        {
            var others = tallied < hospitals.All ? "The other hospitals that sent totals" : "The other hospitals";
            evidence += $" {others} are too small to train and test a model of their own.";
        }

        var reason = VerdictText.Explain(Results.Model.DeclaredProtocol ?? Protocol, difference);
        return VerdictText.Answer(Protocol, difference, [evidence, reason, .. BaselineText.DescribeLeftOut(Results)]);
    }

    protected override IEnumerable<string> ListLimits()
    {
        if (Protocol.Task is SurvivalTask)
            yield return StudyLimits.Ranks;

        var rarest = totals.Overall?.ClassSizes.Min(size => (double?)Math.Min(size.With, size.Without));
        if (rarest < StudyLimits.EnoughEvents)
        {
            yield return $"The smallest outcome group has about {rarest:0} patients; at least {StudyLimits.EnoughEvents} are recommended. "
                + "Small differences may be due to chance.";
        }

        if (Results.Model.Deployment is null)
            yield return StudyLimits.Simulated;
        else
            yield return "Each hospital calculated its part of the totals on its own patients. Nobody outside the hospital can check it.";
        if (MeasuredLimits.OfStrategies(Results) is { } strategies)
            yield return strategies;
    }

    protected override IEnumerable<string> DescribeMethods() =>
        [TallyText.DescribeComparisons(Protocol, Results.MetricName), TallyText.DescribeFigures(Protocol, totals)];
}
