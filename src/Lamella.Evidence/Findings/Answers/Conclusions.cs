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
        return new ReportView(study, NameBuiltInEncoder(view, findings with
        {
            Accuracy = CohortText.AddTo(new AccuracyAnswer(view).Read(), view),
            Together = new HospitalsAnswer(view).Read(),
            Elsewhere = ElsewhereAnswer.Read(view),
            Slides = slides ?? SlidesAnswer.ReadUntested(study),
            Rival = rival?.Read(),
            Methods = [.. new StatisticsText(view).Describe(), .. ofRival, .. TissueSection.DescribeMethod(view)],
        }));
    }

    /// <summary>Adds to the first negative answer that it rests on the built-in encoder.</summary>
    private static ReportFindings NameBuiltInEncoder(ReportView view, ReportFindings findings)
    {
        const string Caveat = "This rests on the built-in encoder, which measures only colour and texture. Another may find more.";
        if (view.Protocol.Inputs.Bags?.Extraction is not { IsBuiltIn: true })
            return findings;
        if (new AccuracyAnswer(view).IsNegative)
            return findings with { Accuracy = AddTo(findings.Accuracy!) };
        if (IsNegative(findings.Slides))
            return findings with { Slides = AddTo(findings.Slides!) };
        return IsNegative(findings.Rival) ? findings with { Rival = AddTo(findings.Rival!) } : findings;

        static bool IsNegative(ReportAnswer? answer) =>
            answer?.Verdict is VerdictKind.NotShown or VerdictKind.NotInferior or VerdictKind.Worse;

        static ReportAnswer AddTo(ReportAnswer answer) => answer with { Headline = $"{answer.Headline} {Caveat}" };
    }
}
