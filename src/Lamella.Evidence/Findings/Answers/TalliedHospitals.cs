namespace Lamella.Evidence;

/// <summary>Answers the questions about the hospitals from a study's totals.</summary>
internal sealed class TalliedHospitals(ResultIndex results, TalliedFigures totals, ImmutableArray<ReportedFigure> figures)
{
    private readonly StudyProtocol protocol = results.Protocol;

    /// <summary>Answers whether training together helps.</summary>
    public ReportAnswer CompareWithOwnModels()
    {
        if (figures.FindAbsence(FigureKind.MinusOwnModels) is { } absence)
            return VerdictText.Answer(protocol, difference: null, [absence]);

        var difference = results.Figures.OverOwn!;
        var hospitals = new HospitalShare(difference.Hospitals, protocol);
        var evidence = $"The {results.MetricName} of the federated model minus that of a hospital\u2019s own model is "
            + $"{ReportFormat.DifferenceWithInterval(difference)}, within {hospitals.WithPatients(difference.Patients, protocol)}.";
        if (totals.Plan.Stratified.BesideOwn?.Read(totals.Totals, totals.VarianceFactor) is { } federated)
            evidence += DescribeBothSides(federated.Value, difference.Value!.Value);
        var tallied = totals.Tally.Hospitals.Length;
        if (hospitals.InMean < tallied)
        {
            var others = tallied < hospitals.All ? "The other hospitals that sent totals" : "The other hospitals";
            evidence += $" {others} lack the patients to train and test a model of their own.";
        }

        var reason = VerdictText.Explain(results.Model.DeclaredProtocol ?? protocol, difference);
        return VerdictText.Answer(protocol, difference, [evidence, reason]);
    }

    /// <summary>Says how well a finished model does at each hospital.</summary>
    public ReportAnswer DescribeEachHospital()
    {
        const string Question = "How well does it work at each hospital?";
        var known = protocol.MainSites.Select(site => figures.Find(site)).OfType<ReportedFigure>().ToList();
        if (known.Count == 0)
            return new ReportAnswer(Question, "No hospital has a result of its own.", Sentences: [], VerdictKind.Unknown);

        var range = ReportFormat.Range(known.Min(figure => figure.Value), known.Max(figure => figure.Value));
        var headline = known is [var only]
            ? $"The {results.MetricName} is {ReportFormat.Value(only.Value)} at {results.SiteName(only.Sites!.Value[0])}."
            : $"The {results.MetricName} ranges from {range} over {new HospitalShare(known.Count, protocol)}.";
        var each = known.Select(figure => $"{results.SiteName(figure.Sites!.Value[0])}: {ReportFormat.ValueWithInterval(figure)}"
            + (figure.Patients == 0 ? "." : $", {ReportFormat.Count(figure.Patients, "patient")}."));
        return new ReportAnswer(Question, headline, [string.Join(' ', each)], VerdictKind.Unknown);
    }

    /// <summary>Gives the two figures behind the difference from the own models, after a space. Noise must lift neither above 1.</summary>
    private string DescribeBothSides(double federated, double difference)
    {
        var own = Math.Min(1, federated - difference);
        var basis = protocol.Task is RegressionTask ? "with each model\u2019s whole error" : "among patients of the same hospital and fold";
        return $" That is {ReportFormat.Contrast(own + difference, difference)}, {basis}; larger hospitals weigh more.";
    }
}
