namespace Lamella.Evidence;

/// <summary>Words the answers, warnings, limits and methods of a record. They follow from its facts, and so tell nothing else.</summary>
internal static class Conclusions
{
    public static ReportView Draw(StudyProtocol study, ReportFindings facts)
    {
        var view = new ReportView(study, facts);
        var findings = facts with { Warnings = [.. StudyWarnings.List(view)], Limits = [.. StudyLimits.List(view)] };
        if (!view.HasResults)
            return new ReportView(study, findings);

        var slides = view.Protocol.IsPrivate ? PrivateSlidesAnswer.Read(view) : new SlidesAnswer(view).Read();
        var rival = view.Figures.Rival is { } compared ? new RivalAnswer(view, compared) : null;
        string[] ofRival = view.Figures.Rival?.Difference is null ? [] : [rival!.DescribeMethod()];
        return new ReportView(study, findings with
        {
            Accuracy = CohortText.AddTo(new AccuracyAnswer(view).Read(), view),
            Together = new HospitalsAnswer(view).Read(),
            Elsewhere = ElsewhereAnswer.Read(view),
            Slides = slides ?? SlidesAnswer.ReadUntested(study),
            Rival = rival?.Read(),
            Methods = [.. new StatisticsText(view).Describe(), .. ofRival, .. TissueSection.DescribeMethod(view)],
        });
    }
}
