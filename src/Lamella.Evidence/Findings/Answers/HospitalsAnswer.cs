namespace Lamella.Evidence;

/// <summary>Answers a study's question about its hospitals.</summary>
internal sealed class HospitalsAnswer(ReportView view)
{
    private readonly StudyProtocol protocol = view.Protocol;
    private readonly ImmutableArray<ReportedFigure> figures = view.Findings.Figures;

    public ReportAnswer Read()
    {
        // No page about one cohort shows this answer, but programs expect it in findings.json.
        if (view.IsOneCohort)
            return VerdictText.Decline();
        return protocol.IsEvaluation ? DescribeEachHospital() : CompareWithOwnModels();
    }

    /// <summary>Answers whether training together helps.</summary>
    private ReportAnswer CompareWithOwnModels()
    {
        if (figures.FindAbsence(FigureKind.MinusOwnModels) is { } absence)
            return VerdictText.Decline(absence);

        var difference = view.Figures.OverOwn!;
        var hospitals = new HospitalShare(difference.Hospitals, view);
        var evidence = $"The {view.MetricName} of the {view.Setting.Manner} model minus that of a hospital\u2019s own model is "
            + $"{ReportFormat.DifferenceWithInterval(difference)}, within {hospitals.WithPatients(difference.Patients, protocol)}.";
        if (protocol is { Split: CrossValidation, Task: not RegressionTask })
            evidence += " It compares patients of the same fold.";
        var tallied = view.Findings.Groups[0].Totals.Hospitals;
        if (hospitals.InMean < tallied)
        {
            var others = tallied < hospitals.All ? "The other hospitals that sent totals" : "The other hospitals";
            evidence += $" {others} lack the patients to train and test a model of their own.";
        }

        var reason = VerdictText.Explain(view.Study, difference);
        return VerdictText.Answer(view, difference, [evidence, reason]);
    }

    /// <summary>Says how well a finished model does at each hospital.</summary>
    private ReportAnswer DescribeEachHospital()
    {
        const string Question = "How well does it work at each hospital?";
        var known = protocol.MainSites.Select(site => figures.Find(site)).OfType<ReportedFigure>().ToList();
        if (known.Count == 0)
            return new ReportAnswer(Question, "No hospital has a result of its own.", Sentences: [], VerdictKind.Unknown);

        var range = ReportFormat.Range(known.Min(figure => figure.Value), known.Max(figure => figure.Value));
        var headline = known is [var only]
            ? $"The {view.MetricName} is {ReportFormat.Value(only.Value)} at {view.SiteName(only.Sites!.Value[0])}."
            : $"The {view.MetricName} ranges from {range} over {new HospitalShare(known.Count, view)}.";
        var each = known.Select(figure => $"{view.SiteName(figure.Sites!.Value[0])}: {ReportFormat.ValueWithInterval(figure)}"
            + (figure.Patients == 0 ? "." : $", {ReportFormat.Count(figure.Patients, "patient")}."));
        return new ReportAnswer(Question, headline, [string.Join(' ', each)], VerdictKind.Unknown);
    }
}
